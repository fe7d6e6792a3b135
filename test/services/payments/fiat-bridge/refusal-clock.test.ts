import { writeFileSync } from 'node:fs'
import { servePawaPay } from '@nexus/practice/sandbox/pawapay'
import type { Agenda } from '@nexus/runtime/service/agenda'
import { expect } from 'chai'
import { createReportClock } from '../../../../services/payments/src/bridge/report-clock.ts'
import { eventually } from '../../../support/process.ts'
import { DAY, type RunsBridge, startRunsBridge } from './runs-world.ts'

describe("the wait for a refusal's confirmation", () => {
  it("follows only a development chain's clock, and goes on while that chain is idle", () => {
    let machineMs = 5_000_000
    const [local, real] = [31_337, 8_453].map(chainId => createReportClock(chainId, () => machineMs))
    for (const seconds of [1_000, 2_000, 2_000]) {
      for (const clock of [local, real]) clock?.see(seconds)
      machineMs += 1_000
    }
    expect([local?.nowMs(), real?.nowMs()]).to.deep.equal([2_002_000, 5_003_000])
  })

  describe('at a running bridge (long)', () => {
    let w: RunsBridge
    let pawapay: Awaited<ReturnType<typeof servePawaPay>>
    before(async () => {
      w = await startRunsBridge()
      pawapay = await servePawaPay('secret', 0, undefined, { balance: '0' })
      const { file } = w.world
      writeFileSync(file('token'), 'secret', { mode: 0o600 })
      writeFileSync(file('pawapay.json'), JSON.stringify({ url: pawapay.url, tokenFile: 'token', pawapay: {} }))
      Object.assign(w.config.payments, { template: 'pawapay', connection: file('pawapay.json') })
      await w.deposit(10)
    })
    after(() => Promise.all([w?.stop(), pawapay?.close()]))

    it('is a deadline of the agenda, at which the line goes back', async () => {
      const url = await w.startBridge()
      const run = await w.draft(1)
      await run.open()
      await run.handed(0)
      const deadline = await eventually('an agenda without pending work', async () => {
        const { pending, deadlines } = (await (await fetch(`${url}/agenda`, { method: 'POST' })).json()) as Agenda
        return pending.length === 0 ? Math.min(...deadlines) : undefined
      })
      expect(deadline - (await w.world.clock.nowSeconds())).to.be.within(1, DAY / 24)
      expect((await run.totals()).returned).to.equal(0)
      await w.world.clock.moveTo(deadline)
      await eventually('the return', async () => (await run.totals()).returned === 1 || undefined)
    })
  })
})
