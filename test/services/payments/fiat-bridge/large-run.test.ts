import { readFileSync, writeFileSync } from 'node:fs'
import { freePorts } from '@nexus/runtime/http/ports'
import { expect } from 'chai'
import { type Service, serviceProcess, until } from '../../../support/process.ts'
import { seller } from '../premiums/seller.ts'
import { DAY, type RunsBridge, startRunsBridge } from './runs-world.ts'

const LINES = Number(process.env['NEXUS_TEST_LINES'] ?? 50_000)

describe(`a run of ${LINES} lines (full)`, () => {
  let w: RunsBridge
  let bridge: Service
  after(async () => {
    await bridge?.kill9()
    await w?.stop()
  })

  it('is paid once by a bridge that is killed on the way, in a few transactions and within 600 MB', async () => {
    w = await startRunsBridge(500)
    const { file, clock } = w.world
    const run = await w.draft(LINES)
    await w.deposit(LINES)
    await run.open()
    const [port] = await freePorts(1)
    writeFileSync(file('config.json'), JSON.stringify({ ...w.config, listen: { port } }))
    const args = ['fiat', 'bridge', '--config', file('config.json')]
    bridge = serviceProcess({
      name: 'bridge',
      url: `http://127.0.0.1:${port}`,
      logFile: file('bridge.log'),
      args,
      crashing: [],
    })
    let peakKilobytes = 0
    async function reach(where: string, count: number): Promise<void> {
      const sql = `SELECT count(*) AS count FROM fiat_orders WHERE ${where}`
      const isReached = async () => Number(w.store().get(sql)?.['count']) >= count || undefined
      await until(isReached, { what: where, withinMs: 1_800_000, everyMs: 1_000 })
      const status = readFileSync(`/proc/${bridge.pid()}/status`, 'utf8')
      peakKilobytes = Math.max(peakKilobytes, Number(/VmHWM:\s*(\d+)/.exec(status)?.[1]))
      console.log(
        `      ${count} with ${where}: ${Math.round(process.uptime())} s, ${Math.round(peakKilobytes / 1_024)} MB`,
      )
    }
    await bridge.start()
    await reach('sent_at IS NOT NULL', LINES / 4)
    await bridge.kill9()
    await bridge.start()
    await reach('is_handed = 1', LINES)
    const sent = w.readSent().match(/\bN[0-9A-F]{19}\b/g) ?? []
    expect([sent.length, new Set(sent).size]).to.deep.equal([LINES, LINES])

    const returned = LINES / 50
    run.answer(Array.from({ length: LINES }, (_, line) => (line % 50 === 0 ? 'Reversed' : 'Completed')))
    await reach('aep_id IS NOT NULL', LINES - returned)
    await clock.moveBy(4 * DAY)
    await reach("state IN ('paid', 'returned')", LINES)
    expect(await run.totals()).to.include({ paid: LINES - returned, returned })
    expect(await w.network.client.getTransactionCount(seller), 'take, return, report, anchor, verdict').to.equal(5)
    expect(peakKilobytes).to.be.below(600 * 1_024)
  })
})
