import { writeFileSync } from 'node:fs'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { operatorBondsAbi } from '@nexus/chain/abi/OperatorBonds'
import { policyBookAbi } from '@nexus/chain/abi/PolicyBook'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { requirePolicyBook } from '@nexus/chain/frozen'
import { zipPack } from '@nexus/evidence/aep/zip'
import { feedIdOf } from '@nexus/kit/feed'
import { accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { type Hex, keccak256, stringToHex, zeroHash } from 'viem'
import { type Suite, suite as suiteOf } from '../../support/frozen/suite.ts'
import { buildInput, JANUARY, samplePack } from '../evidence/aep/fixtures.ts'
import { anchorReport } from './anchor-report.ts'
import { type RecordsWorld, startRecords } from './records.ts'

const DAY = 86_400
const COVER = 400_000_000n // 400
const { operators, governor, keeper, holders, depositors } = accounts
const [household] = holders

describe('a household that false evidence cost its payout', () => {
  let w: RecordsWorld
  let suite: Suite
  let policyId: bigint
  const pack = samplePack()
  const registry = () => ({ address: w.manifest.registry, abi: evidenceRegistryAbi })
  const bonds = () => ({ address: w.manifest.operatorBonds as Hex, abi: operatorBondsAbi }) as const

  before(async () => {
    w = await startRecords({ hasFirstBonds: true })
    suite = suiteOf(w.rpc, w.manifest)
    await suite.announceCommittee(operators.map(({ address }) => keccak256(address)))
    await suite.deposit(depositors[0], 10n ** 12n)
    const { feed } = buildInput()
    const cover = {
      ...{ name: 'January rain', feed, feedId: feedIdOf(feed), from: '2012-01-01', to: '2012-01-04' },
      ...{ coverAssets: COVER, premiumAssets: 10n ** 7n, boundAt: '2011-11-01', waitingDays: 30 },
      ...{ trigger: '3.5 mm or more', unit: 'mm', expectedPaid: COVER },
      knots: [{ x: '35', below: '0', at: `${10n ** 18n}`, above: `${10n ** 18n}` }],
    }
    policyId = await suite.bind(cover as unknown as Parameters<Suite['bind']>[0], household)
    await w.clock.moveTo(JANUARY.to + DAY)
  })
  after(() => w?.stop())

  /** Anchors what five of the seven operators say of January. */
  const anchor = (aepRoot: Hex, value: bigint, sequence: number) =>
    anchorReport(w, { ...pack.report, aepRoot, value, sequence }, { signing: 5 })
  const claim = () =>
    w.nexus(household, 'operator', 'claim', `${policyId}`, ...w.on, '--key-env', 'THE_KEY', '--yes', '--json')

  it('gets nothing when five of seven operators say that no rain fell, and nobody disputes it', async () => {
    await anchor(pack.aepId, 0n, 1)
    await w.clock.moveBy(3 * DAY)
    const book = { address: requirePolicyBook(w.manifest), abi: policyBookAbi }
    await w.rpc.send(keeper, { ...book, functionName: 'lapse', args: [policyId, pack.aepId] })
    const early = await claim()
    expect([early.status, early.error().code]).to.deep.equal([2, 'no-loss'])
  })

  it('accuses them with the pack that they signed, which says 3.5 mm', async () => {
    writeFileSync(w.file('pack.zip'), zipPack(pack.files))
    const accused = await w.act(household, 'operator', 'accuse', pack.aepId, '--pack', w.file('pack.zip'))
    expect(accused.json().effects).to.include({ signers: 5 })
    const version = await w.rpc.client.readContract({ ...bonds(), functionName: 'committeeOf', args: [1] })
    const { missing } = await w.rpc.client.readContract({ ...bonds(), functionName: 'committee', args: [version] })
    expect(missing).to.equal(5)
  })

  it('is paid from their bonds once a ruling upheld the true evidence', async () => {
    const id = await w.rpc.client.readContract({ ...bonds(), functionName: 'committeeOf', args: [1] })
    const token = { address: suite.asset, abi: testStablecoinAbi } as const
    for (const operator of operators.slice(0, 5)) {
      await w.rpc.send(operator, { ...token, functionName: 'mint', args: [operator.address, 10n ** 10n] })
      await w.rpc.send(operator, { ...token, functionName: 'approve', args: [bonds().address, 10n ** 10n] })
      await w.rpc.send(operator, { ...bonds(), functionName: 'post', args: [id, operator.address] })
    }
    const truth = keccak256(stringToHex('the same readings, in a pack of their own'))
    await anchor(truth, 35n, 2)
    await w.rpc.send(governor, { ...registry(), functionName: 'dispute', args: [truth, zeroHash] })
    await w.rpc.send(governor, { ...registry(), functionName: 'rule', args: [truth, true, zeroHash] })

    const reported = await claim()
    expect([reported.status, reported.json().sent], reported.stderr).to.deep.equal([0, true])
    const waiting = await claim()
    expect([waiting.status, waiting.error().code]).to.deep.equal([75, 'not-divided'])
    await w.clock.moveTo(Date.parse(waiting.error().details.closesAt) / 1_000)
    const balance = () => w.rpc.client.readContract({ ...token, functionName: 'balanceOf', args: [household.address] })
    const before = await balance()
    const paid = await claim()
    expect(paid.status, paid.stderr).to.equal(0)
    expect((await balance()) - before).to.equal(COVER)
    const again = await claim()
    expect([again.status, again.error().code]).to.deep.equal([2, 'already-paid'])
  })
})
