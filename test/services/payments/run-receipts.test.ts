import { createHash } from 'node:crypto'
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { blobPath } from '@nexus/cover/runs/stores'
import { type FaultyEndpoint, passOnTo, startFaultyEndpoint } from '@nexus/practice/sandbox/faulty-endpoint'
import { askForLogs } from '@nexus/runtime/events/logs'
import { expect } from 'chai'
import { toHex } from 'viem'
import { buildReturns } from '../../../services/cover/src/runs/formats.ts'
import { readLine } from '../../../services/cover/src/runs/one-line.ts'
import { lineCodeOf } from '../../../services/payments/src/payouts/line-receipt.ts'
import { requireRuns } from '../../../services/payments/src/payouts/runs/view.ts'
import { extendIndex } from '../../../services/runtime/src/event-index/build.ts'
import { EVENT_INDEX_PATH } from '../../../services/runtime/src/event-index/format.ts'
import { nexus } from '../../support/nexus.ts'
import { staticHost } from '../../support/static-host.ts'
import { startRunOrders } from './run-orders-world.ts'

/** A run pays Ann and Cara 2,000 KES each. The second line is reversed, and the last verdict says so without changing a total. */
describe('a payment that was returned after it was confirmed (long)', function () {
  this.bail(true)
  let w: Awaited<ReturnType<typeof startRunOrders>>
  let host: Awaited<ReturnType<typeof staticHost>>
  let endpoint: FaultyEndpoint
  let code: string
  let verdictBlock: number
  let shown: string
  let isLossy = false
  const chain = (method: string, params: unknown) => passOnTo(w.rpcUrl)(method, params as unknown[])
  const mine = (blocks: number) => chain('hardhat_mine', [toHex(blocks)])
  const orderOptions = () => `--template pawapay --approver ${w.terms.approver} --provider ${w.terms.provider}`
  const newHome = () => mkdtempSync(w.file('home-'))
  const run = (home: string, line: string) =>
    nexus(`${line} --rpc ${endpoint.url} --manifest published.json`.split(' '), {
      cwd: w.programme.folder,
      env: { HOME: home },
    })
  function publish(name: string, content: string | Uint8Array): void {
    const file = path.join(w.file('published'), name)
    mkdirSync(path.dirname(file), { recursive: true })
    writeFileSync(file, content)
  }

  before(async () => {
    w = await startRunOrders(['ben,Ben Kiptoo,0712345022'])
    mkdirSync(w.file('published'))
    host = await staticHost(w.file('published'))
    writeFileSync(
      w.file('published.json'),
      JSON.stringify({ ...w.manifest, publicStores: [host.url, ...w.stores.urls] }),
    )
    endpoint = await startFaultyEndpoint(async (method, params) => {
      const answer = await chain(method, params)
      if (method !== 'eth_getLogs' || !isLossy) return answer
      return (answer as { blockNumber: string }[]).filter(({ blockNumber }) => Number(blockNumber) !== verdictBlock)
    })
    await w.rates.fix({ cover: w.maize, rate: '125' }, w.terms.asset)
    for (const [n, person] of ['ann', 'cara'].entries()) {
      await w.addBuyer(person, `+25471234503${n}`)
      await w.sellInGroup(person, w.maize, 6_000, '125')
    }
    await w.measure(w.maize, '0', 0)
    await w.fiat(`order ${orderOptions()} --out first.json --key-env OFFICER`)
    await w.fiat('approve first.json --key-env MANAGER --yes')
    await w.pay()
    const record = await w.lastRun()
    const returns = buildReturns(record.runId, record.lines.slice(1))
    await w.lists.publish(returns)
    await w.send(w.runs, 'giveBack', [record.run, returns.root, returns.root.total, 0n], w.terms.provider)
    await w.judge(record, number => (number === 1 ? 'returned' : 'paid'), {
      async beforeFinal({ aepId, listNodes }) {
        // Members store the nodes of each pack that they sign.
        for (const node of listNodes()) publish(blobPath(`0x${createHash('sha256').update(node).digest('hex')}`), node)
        const { stdout, stderr } = await run(newHome(), `dispute show ${aepId}`)
        shown = stdout + stderr
        await mine(3_000)
      },
    })
    verdictBlock = Number(await chain('eth_blockNumber', []))
    await mine(3_000)
    code = lineCodeOf(await readLine(await requireRuns(w.network), await w.lastRun(), 1))
  })
  after(async () => {
    await Promise.all([endpoint?.close(), host?.close()])
    await w?.stop()
  })

  it('shows its verdict as a run: provider, totals and the line that changes', async () => {
    expect(shown).to.contain(`the payout run ${(await w.lastRun()).runId}`)
    expect(shown.toLowerCase()).to.contain(w.terms.provider.toLowerCase())
    expect(shown).to.match(/32 \w+ in 2 lines.*16 \w+ paid, 16 \w+ returned.*paid to returned: line 1 \(16 \w+\)/s)
  })

  it('has no receipt and no order while the endpoint leaves the verdict out, and is returned afterwards', async () => {
    const home = newHome()
    const order = () => w.fiat(`order ${orderOptions()} --retry --out again.json --key-env OFFICER`, endpoint.url)
    isLossy = true
    const refused = await run(home, `fiat receipt ${code}`)
    expect([refused.status, refused.stdout]).to.deep.equal([75, ''])
    for (const text of [refused.stderr, await order()]) expect(text).to.contain('leaves out a step of the payout run')
    isLossy = false
    expect((await run(home, `fiat receipt ${code}`)).stdout).to.contain(`${code}: returned`)
    expect(await order()).to.contain('2,000 KES')
  })

  it('is returned although another command has cached the gap', async () => {
    const home = newHome()
    isLossy = true
    expect((await run(home, 'list pools')).status).to.equal(0)
    isLossy = false
    expect((await run(home, `fiat receipt ${code}`)).stdout).to.contain(`${code}: returned`)
  })

  it('is returned although an index leaves the verdict out', async () => {
    const head = (await chain('eth_getBlockByNumber', ['latest', false])) as { number: string; hash: string }
    const anchor = { number: Number(head.number), hash: head.hash }
    const honest = await extendIndex(
      (filter, blocks) => askForLogs(chain, filter, blocks),
      w.manifest,
      undefined,
      anchor,
    )
    const events = honest.events.map(one => ({
      ...one,
      blocks: (one.blocks ?? []).filter(block => block !== verdictBlock),
      subjects: null,
    }))
    publish(EVENT_INDEX_PATH, JSON.stringify({ ...honest, events }))
    endpoint.fault = { kind: 'few-blocks', most: 500 }
    const { stdout, stderr } = await run(newHome(), `fiat receipt ${code}`)
    expect(stderr).to.contain('the contracts show that it leaves out a step of a payout run')
    expect(stdout).to.contain(`${code}: returned`)
  })
})
