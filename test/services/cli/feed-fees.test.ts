import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { feedIdOf } from '@nexus/kit/feed'
import { accounts } from '@nexus/practice/local/accounts'
import type { ScenarioFeed } from '@nexus/practice/local/scenario'
import { type Suite, suite as suiteOf } from '@nexus/practice/local/suite'
import { expect } from 'chai'
import { type Hex, keccak256 } from 'viem'
import { buildInput, samplePack } from '../evidence/aep/fixtures.ts'
import { anchorReport } from './anchor-report.ts'
import { type RecordsWorld, startRecords } from './records.ts'

const DAY = 86_400
const { operators, sponsor } = accounts

describe('fees for the operators of a feed, by command', () => {
  let w: RecordsWorld
  let suite: Suite
  const pack = samplePack()
  const { feed } = buildInput()
  const feedId = feedIdOf(feed)
  const token = () => ({ address: suite.asset, abi: testStablecoinAbi }) as const
  const balanceOf = (account: Hex) =>
    w.rpc.client.readContract({ ...token(), functionName: 'balanceOf', args: [account] })
  const sending = () => [...w.on, '--key-env', 'THE_KEY', '--yes', '--json']

  before(async () => {
    w = await startRecords()
    suite = suiteOf(w.rpc, w.manifest)
    await suite.announceCommittee(operators.map(({ address }) => keccak256(address)))
    await suite.publishFeed({ feed } as ScenarioFeed)
    await w.rpc.send(sponsor, { ...token(), functionName: 'mint', args: [sponsor.address, 1_000_000_000n] })
  })
  after(() => w?.stop())

  it('are paid in by a sponsor, and listed', async () => {
    const unclear = await w.nexus(sponsor, 'feed', 'fund', feedId, '--amount', '50 nxUSD', ...sending())
    expect([unclear.status, unclear.error().code]).to.deep.equal([2, 'usage'])
    const terms = ['--fee', '70 nxUSD', '--days', '28', '--amount', '100 nxUSD']
    await w.act(sponsor, 'feed', 'fund', feedId, ...terms)
    await w.act(sponsor, 'feed', 'fund', '1', '--amount', '50 nxUSD')
    const { budgets } = (await w.look('feed', 'fees', feedId)).json()
    expect(budgets).to.have.length(1)
    expect(budgets[0]).to.deep.include({ budget: '1', sponsor: sponsor.address, feeAssets: '70000000' })
    expect(budgets[0]).to.deep.include({ assets: '150000000', endsAt: null, periodSeconds: 28 * DAY })
    expect(await w.read('feed', 'fees')).to.match(/left +150 nxUSD, enough for 2 windows/)
  })

  it('reach a quorum of signers once the evidence is final, less the share of the commons', async () => {
    await w.clock.moveTo(pack.report.to + DAY)
    await anchorReport(w, pack.report, { signing: 5 })
    const early = await w.nexus(sponsor, 'feed', 'pay', pack.aepId, ...sending())
    expect([early.status, early.error().details.reason], early.stderr).to.deep.equal([75, 'Fees_NotFinal'])
    await w.clock.moveBy(3 * DAY)
    await w.act(accounts.keeper, 'feed', 'pay', pack.aepId)
    const again = await w.nexus(sponsor, 'feed', 'pay', pack.aepId, ...sending())
    expect(again.error().details.reason, again.stderr).to.equal('Fees_AlreadyPaid')

    const [first, , , , , idle] = operators as [(typeof operators)[0], 0, 0, 0, 0, (typeof operators)[0]]
    const before = await balanceOf(first.address)
    await w.act(accounts.keeper, 'feed', 'collect', '--operator', first.address)
    expect((await balanceOf(first.address)) - before, '70 less a tenth, by five').to.equal(12_600_000n)
    const none = await w.nexus(idle, 'feed', 'collect', ...sending())
    expect([none.status, none.error().code], none.stderr).to.deep.equal([2, 'nothing-due'])
  })

  it('that were not spent go back to the sponsor, after notice', async () => {
    const { effects } = (await w.act(sponsor, 'feed', 'end-budget', '1')).json()
    const early = await w.nexus(sponsor, 'feed', 'end-budget', '1', ...sending())
    expect([early.status, early.error().code]).to.deep.equal([75, 'not-free'])
    await w.clock.moveTo(Date.parse(effects.freeAt) / 1_000 + DAY)
    const before = await balanceOf(sponsor.address)
    await w.act(accounts.keeper, 'feed', 'end-budget', '1')
    expect((await balanceOf(sponsor.address)) - before).to.equal(80_000_000n)
  })
})
