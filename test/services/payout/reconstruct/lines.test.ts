import { cpSync } from 'node:fs'
import path from 'node:path'
import { writeManifest } from '@nexus/chain/manifest'
import { readReceiptCode, receiptCodeOf } from '@nexus/payments/formats/orders/receipt-code'
import { readPeople } from '@nexus/payout/report/delivery'
import { makeReport } from '@nexus/payout/report/report'
import { runLayout } from '@nexus/practice/local/layout'
import { expect } from 'chai'
import { openSuite } from '../../../../dapp/src/chain/open.ts'
import { readConfig } from '../../../../dapp/src/config.ts'
import { readReceipt } from '../../../../dapp/src/receipt/read.ts'
import { payoutBehind } from '../../../../dapp/src/receipt/reason.ts'
import { nexus } from '../../../support/nexus.ts'
import { audit } from './auditor.ts'
import { type GroupSeason, playGroupSeason } from './group-season.ts'

const PERIOD = { from: '2011-01-01', to: '2013-01-01' }

describe("a line's receipt code", () => {
  it('has its block and number, and leaves the codes of single orders as they were', () => {
    const orderId = `0x${'ab'.repeat(27)}0000000421` as const
    expect(receiptCodeOf(33n, orderId)).to.equal('1100000111')
    expect(receiptCodeOf(33n, orderId, 1_055)).to.equal('11000111U10Z')
    expect(readReceiptCode('https://x.example/#/r/iloo-o111 u1oz')).to.deep.equal({
      code: '11000111U10Z',
      blockNumber: 33n,
      line: 1_055,
    })
    for (const text of ['11000111U', '11000111U1U1', 'U1', '11000111'])
      expect(readReceiptCode(text), text).to.equal(null)
  })
})

describe('a stranger who follows payout runs (long)', () => {
  let season: GroupSeason
  const file = (name: string) => path.join(season.store.folder, name)
  const run = (...args: string[]) => nexus([...args, '--rpc', season.rpcUrl, '--manifest', file('manifest.json')])

  before(async () => {
    season = await playGroupSeason({ isDurable: true })
    await writeManifest(file('manifest.json'), season.manifest)
  })
  afterEach(() => season.store.hidden.clear())
  after(() => season?.stop())

  /** By both programs, which must agree. @returns her share in dollars: sum, of total, of received, her part, earlier, owed */
  async function derive({ runId, code }: GroupSeason['first'], line: number) {
    const both = await Promise.all([
      run('reconstruct', code(line), '--json'),
      audit(`${runId}:${line}`, season.rpcUrl, season.store.url, '--runs', `${season.manifest.payoutRuns}`, '--json'),
    ])
    const [ours, theirs] = both.map(({ stdout, stderr }) => JSON.parse(stdout || expect.fail(stderr)))
    const [share, theirShare] = [ours, theirs].map(one =>
      ['sum', 'total', 'received', 'entitled', 'earlier', 'owed'].map(name => one.line.share[`${name}Assets`] / 1e6),
    )
    expect([theirShare, both[1].status]).to.deep.equal([share, both[0].status])
    return { share, status: both[0].status, payouts: [ours.payoutTx, theirs.payoutTx] }
  }

  async function report() {
    const { figures, tables } = await makeReport(season, {
      audience: 'donor',
      period: PERIOD,
      pools: [season.pool],
      pages: null,
    })
    return {
      ...Object.fromEntries(figures.map(({ id, value }) => [id, value])),
      holders: tables.covers[0]?.['holders'],
    }
  }

  it('counts members and confirmed lines, each person once', async () => {
    // Every later verdict repeats a return.
    season.store.hidden.add(season.lists.refusal)
    expect(await report()).to.include({
      holders: 5,
      paid: '330',
      'paid to people': '130',
      'in accounts': '200',
      people: '4',
      orders: '4',
    })
    const { recipients } = await readPeople(season)
    expect(recipients.map(({ state }) => state).sort()).to.deep.equal(['paid', 'paid', 'paid', 'returned'])
  })

  it('says "unknown" for what needs an unread list, and calls no report wrong for it', async () => {
    await run('report', 'donor', '--from', PERIOD.from, '--to', PERIOD.to, '--out', file('report'))
    expect((await run('report', 'verify', file('report'))).stdout).to.include('figures follow from the chain')
    season.store.hidden.add(season.lists.topUp).add(season.lists.reversal)
    const unknown = ['holders', 'paid to people', 'in accounts', 'people', 'orders', 'time by bank'].map(id => [
      id,
      'unknown',
    ])
    expect(await report()).to.include({ ...Object.fromEntries(unknown), paid: '330' })
    expect((await readPeople(season)).unreadRuns).to.deep.equal([season.first.runId])
    for (const args of [
      ['report', 'verify', file('report')],
      ['pool', 'audit'],
      ['fiat', 'receipt', season.first.code(2)],
    ])
      expect((await run(...args)).status, args[0]).to.equal(75)
  })

  it('gives each person her receipt', async () => {
    for (const [line, state] of ['paid', 'returned', 'returned', 'paid'].entries())
      expect((await run('fiat', 'receipt', season.first.code(line))).stdout)
        .to.include(`: ${state}`)
        .and.include(`${line} of run`)
    expect((await run('fiat', 'receipt', season.second.code(1))).stdout).to.include('3,750 KES for 30 nxUSD')
    expect((await run('fiat', 'receipt', season.first.code(0).replace(/0$/, '1'))).stderr).to.include('typing errors')
  })

  it("gives the receipt's page the payment that replaced hers, and the payout behind it", async () => {
    const { rpcUrl, manifest, first, second } = season
    const suite = await openSuite(readConfig({ rpcUrls: [rpcUrl], manifest }))
    const receipt = (await readReceipt(suite, first.code(1))) ?? expect.fail()
    expect(receipt).to.include({ state: 'returned', replacedBy: second.code(1) })
    expect(await payoutBehind(suite, receipt, receipt.all)).to.include({ tx: first.tx })
  })

  it('reads the lists of a practice run that has ended from its folder (deep)', async () => {
    const ended = runLayout(file('ended'))
    cpSync(file('lists'), path.join(ended.operator(1).store, 'lists'), { recursive: true })
    cpSync(file('chain.jsonl'), ended.journal)
    cpSync(file('manifest.json'), ended.manifest)
    season.store.hidden.add(season.second.run.lines)
    const { status, stderr } = await nexus(['fiat', 'receipt', season.second.code(0), '--dir', ended.root])
    expect(status, stderr).to.equal(0)
  })

  it('derives a line from her leaves and earlier lines, and checks the evidence', async () => {
    const { first, second } = season
    expect(await derive(second, 0)).to.deep.equal({
      share: [120, 300, 225, 90, 50, 40],
      status: 0,
      payouts: [first.tx, first.tx],
    })
  })

  it("derives a repeated payment without another batch's list, and a share of a list (deep)", async () => {
    const { first, second, store, lists, listPayout } = season
    expect(await derive(first, 3)).to.deep.equal({
      share: [1, 3, 30, 10, 0, 10],
      status: 0,
      payouts: [listPayout, undefined],
    })
    const { stdout } = await run('reconstruct', `${second.runId}:1`, '--store', store.folder)
    expect(stdout).to.match(
      /is insured for 40 nxUSD of her group's 300 nxUSD.*✓ index.*\nthe steps in tokens hold; her amount in KES is NOT checked/s,
    )
    expect(await derive(second, 1)).to.deep.include({ share: [40, 300, 225, 30, 0, 30], status: 0 })
    store.hidden.add(lists.topUp)
    expect((await run('reconstruct', second.code(1))).stdout).to.match(/✓ share .*30 nxUSD was owed\n {2}\? run /)
  })

  it("names a line that takes another member's money", async () => {
    expect((await run('pool', 'audit')).stdout).to.match(
      /a group of 3 members, insured for 240 nxUSD.*: 0 wrong payments/s,
    )
    const wrong = await season.order(['Baraka', 60])
    expect(await derive(wrong, 0)).to.deep.include({ share: [40, 300, 225, 30, 30, 0], status: 3 })
    await season.confirm(wrong)
    const { status, stdout } = await run('pool', 'audit')
    expect(stdout).to.match(/WRONG +line 0 pays.*: 1 wrong payments/s)
    expect(status).to.equal(3)
  })

  it("counts a marked run's replaced verdict, and not its provider's return", async () => {
    season.markRuns()
    const [paid, refused] = [await season.order(['Esi', 3]), await season.order(['Esi', 5])]
    await season.onRuns('giveBack', paid.run, paid.list.root, 0n, 0n)
    season.store.hidden.add(await season.confirm(refused, 'returned'))
    await season.confirm(refused, 'returned')
    expect((await derive(await season.order(['Esi', 17]), 0)).share).to.deep.equal([2, 3, 30, 20, 3, 17])
  })
})
