import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { writeManifest } from '@nexus/chain/manifest'
import { listCommitteeHolds } from '@nexus/governance/disputes/committee-holds'
import { readDisputeReport } from '@nexus/governance/disputes/report'
import { prepareWriteAction } from '@nexus/lib/actions/write-action'
import { sendPrepared } from '@nexus/lib/write'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { suite } from '@nexus/practice/local/suite'
import { expect } from 'chai'
import { type Hex, keccak256, stringToHex } from 'viem'
import { faultKey } from '../../../dapp/src/evidence/fault.ts'
import { readMessages } from '../../dapp/support/messages.ts'
import { confirmAfter } from '../../support/confirming.ts'
import { JANUARY, samplePack } from '../evidence/aep/fixtures.ts'
import { anchorReport } from './anchor-report.ts'
import { type RecordsWorld, startRecords } from './records.ts'

const DAY = 86_400
const BOND = 500_000_000n
const { governor, holders, sponsor, operators } = accounts
const [household] = holders
const WHY = ['--reason', 'the station reported 3.5 mm']

describe('a dispute by command (long)', () => {
  let w: RecordsWorld
  let token: { address: Hex; abi: typeof testStablecoinAbi }
  const { report } = samplePack()
  const [first, second, third] = ['first', 'second', 'third'].map(name => keccak256(stringToHex(name))) as [
    Hex,
    Hex,
    Hex,
  ]
  const stateOf = (aepId: Hex) =>
    w.rpc.client.readContract({
      address: w.manifest.registry,
      abi: evidenceRegistryAbi,
      functionName: 'stateOf',
      args: [aepId],
    })
  const balanceOf = ({ address }: { address: Hex }) =>
    w.rpc.client.readContract({ ...token, functionName: 'balanceOf', args: [address] })
  const failing = async (who: Account, ...args: string[]) => {
    const run = await w.nexus(who, 'dispute', ...args, ...w.on, '--key-env', 'THE_KEY', '--yes', '--json')
    return [run.status, run.error().code]
  }

  before(async () => {
    w = await startRecords({ start: '2011-12-01T00:00:00Z' })
    const [asset] = Object.values(w.manifest.assets) as [Hex]
    token = { address: asset, abi: testStablecoinAbi }
    await suite(w.rpc, w.manifest).announceCommittee(operators.map(({ address }) => keccak256(address)))
    await w.clock.moveTo(JANUARY.to + DAY)
    for (const [n, aepRoot] of [first, second, third].entries())
      await anchorReport(w, { ...report, aepRoot, sequence: n + 1 }, { signing: 5 })
  })
  after(() => w?.stop())

  it('is for a role alone, on an earlier network without a contract for bonds', async () => {
    writeManifest(w.manifestFile, { ...w.manifest, disputeBond: undefined })
    expect(await w.refused(household, 'dispute', 'open', first, ...WHY)).to.equal('AccessManagedUnauthorized')
    const shown = (await w.look('dispute', 'show', first)).json()
    expect(shown).to.include({ state: 'anchored', canBeDisputed: true, cost: null })
    writeManifest(w.manifestFile, w.manifest) // the role needs no bond here either
    await w.act(governor, 'dispute', 'open', first, ...WHY)
    expect(await stateOf(first)).to.equal(2)
  })

  it('shows what it would do without a key, and sends nothing', async () => {
    const looked = await w.nexus(household, 'dispute', 'open', second, ...WHY, ...w.on, '--dry-run', '--json')
    expect(looked.status, looked.stderr).to.equal(0)
    expect(looked.json()).to.deep.include({ sent: false, transactions: [] })
    expect(looked.json().effects).to.include({ aepId: second, bondAssets: `${BOND}` })
    expect(await stateOf(second)).to.equal(1)
  })

  it('is for anybody who pays the bond, and returns it if the evidence is void', async () => {
    expect(await failing(household, 'open', second, ...WHY)).to.deep.equal([2, 'not-held'])
    await w.rpc.send(household, { ...token, functionName: 'mint', args: [household.address, BOND] })
    await w.act(household, 'dispute', 'open', second, ...WHY)
    expect([await stateOf(second), await balanceOf(household)]).to.deep.equal([2, 0n])
    expect(await failing(household, 'open', second, ...WHY)).to.deep.equal([2, 'not-disputable'])
    expect(await failing(household, 'settle', second)).to.deep.equal([75, 'not-decided'])

    expect(await failing(governor, 'rule', second, ...WHY)).to.deep.equal([2, 'usage'])
    await w.act(governor, 'dispute', 'rule', second, '--void', ...WHY)
    expect(await failing(governor, 'rule', second, '--uphold', ...WHY)).to.deep.equal([2, 'not-disputed'])
    // anybody settles, and the bond goes to who paid it
    await w.act(governor, 'dispute', 'settle', second)
    expect([await stateOf(second), await balanceOf(household)]).to.deep.equal([5, BOND])
    expect(await failing(household, 'settle', second)).to.deep.equal([2, 'no-bond'])
  })

  it('costs the bond if the evidence was right, and the commons get it', async () => {
    const commons = { address: w.manifest.commons ?? '0x' }
    await w.act(household, 'dispute', 'open', third, ...WHY)
    await w.act(governor, 'dispute', 'rule', third, '--uphold', ...WHY)
    // the dispute about the first pack of their window still holds it
    expect(await failing(household, 'settle', third)).to.deep.equal([75, 'not-decided'])
    await w.act(governor, 'dispute', 'rule', first, '--uphold', ...WHY)
    await w.clock.moveBy(3 * DAY)
    const before = await Promise.all([household, commons].map(balanceOf))
    await w.act(household, 'dispute', 'settle', third)
    expect(await Promise.all([household, commons].map(balanceOf))).to.deep.equal([before[0], (before[1] ?? 0n) + BOND])
  })

  it('of a stranger ends after four days, unless an operator holds it', async () => {
    const fourth = keccak256(stringToHex('fourth'))
    await anchorReport(w, { ...report, aepRoot: fourth, from: report.from - DAY, sequence: 4 }, { signing: 5 })
    expect(await failing(household, 'hold', fourth, ...WHY)).to.deep.equal([2, 'not-brief'])
    await w.rpc.send(household, { ...token, functionName: 'mint', args: [household.address, BOND] })
    await w.act(household, 'dispute', 'open', fourth, ...WHY)
    const look = async () => (await w.look('dispute', 'show', fourth)).json()
    const { holdAssets, finalAt } = await look()
    expect(holdAssets).to.equal(`${4n * BOND}`)
    expect(await failing(household, 'hold', fourth, ...WHY)).to.deep.equal([2, 'not-held'])
    await w.act(operators[0] as Account, 'dispute', 'hold', fourth, ...WHY)
    const held = await look()
    expect(held).to.include({ state: 'disputed', holdAssets: null })
    expect(Date.parse(held.finalAt) - Date.parse(finalAt)).to.equal(14 * DAY * 1_000)
    expect(await failing(household, 'hold', fourth, ...WHY)).to.deep.equal([2, 'not-brief'])
  })

  it('comes too late once the evidence is final, and needs evidence that exists', async () => {
    const late = keccak256(stringToHex('late'))
    expect(await failing(household, 'open', late, ...WHY)).to.deep.equal([2, 'no-such-evidence'])
    await anchorReport(w, { ...report, aepRoot: late, from: report.from - 2 * DAY, sequence: 5 }, { signing: 5 })
    await w.clock.moveBy(3 * DAY)
    expect(await failing(household, 'open', late, ...WHY)).to.deep.equal([2, 'not-disputable'])
  })

  it('is not made up for by a hearing, and costs no fee, on a network without arbiters', async () => {
    const late = keccak256(stringToHex('late'))
    const before = await balanceOf(sponsor)
    await w.rpc.send(sponsor, { ...token, functionName: 'mint', args: [sponsor.address, 500_000_000n] })
    const refused = await w.nexus(sponsor, 'dispute', 'hear', late, ...w.on, '--key-env', 'THE_KEY', '--yes', '--json')
    expect(refused.error().message).to.include('a panel needs 5 arbiters, and 0 can be drawn')
    expect(await balanceOf(sponsor)).to.equal(before + 500_000_000n)
    const { state, hearing, hearable } = (await w.look('dispute', 'show', late)).json()
    expect([state, hearing, hearable]).to.deep.equal(['final', null, undefined])
  })

  it('gains time by an operator’s hold on its committee, until the institutions dismiss it', async () => {
    const [held, operator] = [keccak256(stringToHex('held')), operators[6] as Account]
    const listHolds = async () =>
      listCommitteeHolds({ client: w.rpc.client, manifest: w.manifest }, await w.clock.nowSeconds())
    await anchorReport(w, { ...report, aepRoot: held, from: report.from - 3 * DAY, sequence: 6 }, { signing: 5 })
    expect(await w.refused(household, 'dispute', 'hold', held, '--committee', ...WHY)).to.equal('Bonds_NotPosted')
    await w.act(operator, 'dispute', 'hold', held, '--committee', ...WHY)
    await w.clock.moveBy(3 * DAY)
    expect(await stateOf(held)).to.equal(1)
    expect((await listHolds()).map(hold => hold.operator)).to.deep.equal([operator.address])
    await w.act(governor, 'dispute', 'rule', held, '--dismiss-hold', operator.address, ...WHY)
    expect(await listHolds()).to.deep.equal([])
    await w.clock.moveBy(3 * DAY)
    expect(await stateOf(held)).to.equal(3)
  })

  it('is checked again after its confirmation, so that nothing is approved for evidence that is disputed by then', async () => {
    const [aepId, late] = [keccak256(stringToHex('raced')), accounts.keeper]
    await anchorReport(w, { ...report, aepRoot: aepId, from: report.from - 4 * DAY, sequence: 7 }, { signing: 5 })
    await w.rpc.send(late, { ...token, functionName: 'mint', args: [late.address, BOND] })
    const countSent = () => w.rpc.client.getTransactionCount({ address: late.address })
    const before = await countSent()
    const sender = { manifest: w.manifest, account: late.address }
    const args = { aepId, reason: 'It rained' }
    const { calls } = await prepareWriteAction(w.rpc.client, { ...sender, actionName: 'dispute.open', args })

    const { status, stderr } = await confirmAfter(
      ['dispute', 'open', aepId, ...WHY, ...w.on, '--key-env', 'KEY'],
      { KEY: late.privateKey },
      () => w.act(governor, 'dispute', 'open', aepId, ...WHY),
    )
    expect(status, stderr).to.equal(2)
    expect(stderr).to.include('not-disputable')

    const refused = await sendPrepared(w.rpc.client, { ...sender, calls }).catch(error => error)
    expect([refused.code, await countSent()]).to.deep.equal(['not-disputable', before])
    await w.act(governor, 'dispute', 'rule', aepId, '--void', ...WHY)
  })

  it('is rewarded once the operators who signed have lost their bonds', async () => {
    await w.clock.moveBy(10 * DAY) // until the fourth dispute has timed out
    await w.act(governor, 'dispute', 'rule', second, '--fault', ...WHY)
    await w.act(sponsor, 'operator', 'accuse', second)
    const { effects } = (await w.act(sponsor, 'dispute', 'settle', second)).json()
    expect(effects).to.include({ bondAssets: `${BOND}`, rewardAssets: '250000000' }) // 50 for each of five
    expect(await balanceOf(household)).to.equal(250_000_000n)
    expect(await failing(household, 'settle', second)).to.deep.equal([2, 'no-bond'])
  })

  it('keeps the bond after a timeout, and returns it once the signers are found at fault', async () => {
    const fourth = keccak256(stringToHex('fourth'))
    const { state, bondOutcome } = (await w.look('dispute', 'show', fourth)).json()
    expect([state, bondOutcome.kind]).to.deep.equal(['upheld', 'kept'])
    expect(await failing(sponsor, 'settle', fourth)).to.deep.equal([75, 'bond-kept'])
    await w.act(governor, 'dispute', 'rule', fourth, '--fault', ...WHY)
    async function readFaultText(): Promise<string> {
      const found = await readDisputeReport({ client: w.rpc.client, manifest: w.manifest }, fourth)
      return readMessages('evidence/words', 'en')[faultKey(found)]
    }
    expect(await readFaultText()).to.include('A keeper takes their bonds')
    const before = await balanceOf(household)
    expect((await w.act(sponsor, 'dispute', 'settle', fourth)).json().effects).to.include({ isReturned: true })
    expect((await balanceOf(household)) - before).to.equal(BOND)
    await w.clock.moveBy(800 * DAY)
    expect(await readFaultText(), 'once they are free').to.include('no bond is left to take')
  })
})
