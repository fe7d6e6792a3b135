import { writeFileSync } from 'node:fs'
import { expect } from 'chai'
import { isMarked } from '../../../services/cover/src/runs/rule.ts'
import { railHex } from '../../../services/payments/src/formats/orders/order.ts'
import { chooseRail } from '../../../services/payments/src/payouts/runs/mark.ts'
import { commits, layRelease, skipWithout } from '../../releases/checkout.ts'
import { DAY, type RunsBridge, startRunsBridge } from '../../services/payments/fiat-bridge/runs-world.ts'
import { eventually, type Service, serviceProcess } from '../../support/process.ts'

describe("a payment committee whose quorum needs the sixth release's member (deep)", () => {
  let w: RunsBridge
  let old: Service
  before(async function () {
    skipWithout(this, commits.v6)
    w = await startRunsBridge(100, { isMarked: true })
    const { file } = w.world
    const [url = ''] = w.urls
    layRelease(commits.v6, file('sixth'))
    await w.stopMember()
    const config = {
      ...w.firstConfig,
      turnMs: undefined,
      databaseFile: file('old.db'),
      listen: { port: Number(new URL(url).port) },
    }
    writeFileSync(file('old.json'), JSON.stringify(config))
    old = serviceProcess({ name: 'the old member', url, logFile: file('old.log'), args: [], crashing: [] })
    await old.start({ entry: [file('sixth/services/cli/src/main.ts'), 'fiat', 'member', '--config', file('old.json')] })
    await w.deposit(10)
    await w.startBridge()
  })
  after(async () => {
    await old?.kill9()
    await w?.stop()
  })

  it('gets no run marked, still confirms payments, and decides a return once that member is upgraded', async () => {
    const [run, emptyView] = [await w.draft(2), await w.reader.read()]
    const wouldMark = async (view = emptyView) =>
      isMarked({ rail: await chooseRail(w.network, view, run.run, railHex('spreadsheet')) })
    expect(await wouldMark()).to.equal(false)

    // As if an upgraded member had made up the quorum, and were down now.
    await run.open()
    expect(await wouldMark(await w.reader.read())).to.equal(true)
    await run.handed(0, 1)
    run.answer({ 0: 'Completed' })
    await run.anchored(0)
    run.answer({ 1: 'Reversed' })
    await eventually('the return', async () => (await run.totals()).returned === 1 || undefined)
    await w.world.clock.moveBy(4 * DAY)
    await run.reaches('paid sent')

    await old.kill9()
    await w.restartMember({ databaseFile: w.world.file('old.db') })
    expect(await wouldMark()).to.equal(true)
    await eventually('the verdict', async () => {
      await w.world.clock.moveBy(DAY / 8)
      return run.rows()[1]?.state === 'returned' || undefined
    })
    expect(await run.totals()).to.deep.equal({ paid: 1, returned: 1, held: 1 })
  })
})
