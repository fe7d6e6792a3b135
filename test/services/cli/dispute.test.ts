import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { writeManifest } from '@nexus/chain/manifest'
import { roles } from '@nexus/governance/powers/roles'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { suite } from '@nexus/practice/local/suite'
import { ownArtifact } from '@nexus/runtime/create2'
import { expect } from 'chai'
import { type Hex, keccak256, stringToHex } from 'viem'
import { JANUARY, samplePack } from '../aep/fixtures.ts'
import { anchorReport } from './anchor-report.ts'
import { type RecordsWorld, startRecords } from './records.ts'

const DAY = 86_400
const BOND = 500_000_000n
const { governor, holders, deployer, sponsor, operators } = accounts
const [household] = holders
const WHY = ['--reason', 'the station reported 3.5 mm']

describe('a dispute by command', () => {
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
  const balanceOf = ({ address }: Account) =>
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

  it('is for a role alone, until there is a contract for bonds', async () => {
    expect(await w.refused(household, 'dispute', 'open', first, ...WHY)).to.equal('AccessManagedUnauthorized')
    const shown = (await w.look('dispute', 'show', first)).json()
    expect(shown).to.include({ state: 'anchored', canBeDisputed: true, cost: null })
    await w.act(governor, 'dispute', 'open', first, ...WHY)
    expect(await stateOf(first)).to.equal(2)
  })

  it('shows what it would do without a key, and sends nothing', async () => {
    const args = [w.manifest.registry, token.address, BOND, sponsor.address]
    const hash = await w.rpc.walletOf(deployer).deployContract({
      abi: disputeBondAbi,
      bytecode: ownArtifact('DisputeBond').bytecode as Hex,
      args: args as never,
    })
    const { contractAddress } = await w.rpc.client.waitForTransactionReceipt({ hash })
    if (!contractAddress) throw new Error('the contract was not deployed')
    writeManifest(w.manifestFile, { ...w.manifest, disputeBond: contractAddress })
    const role = roles.find(({ name }) => name === 'DISPUTER')
    await w.rpc.send(deployer, {
      address: w.manifest.accessManager,
      abi: accessManagerAbi,
      functionName: 'grantRole',
      args: [role?.id, contractAddress, 0],
    })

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

  it('costs the bond if the evidence was right', async () => {
    await w.act(household, 'dispute', 'open', third, ...WHY)
    await w.act(governor, 'dispute', 'rule', third, '--uphold', ...WHY)
    const before = await Promise.all([household, sponsor].map(balanceOf))
    await w.act(household, 'dispute', 'settle', third)
    expect(await Promise.all([household, sponsor].map(balanceOf))).to.deep.equal([before[0], (before[1] ?? 0n) + BOND])
  })

  it('of a stranger ends after four days, unless an operator holds it', async () => {
    const fourth = keccak256(stringToHex('fourth'))
    await anchorReport(w, { ...report, aepRoot: fourth, sequence: 4 }, { signing: 5 })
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
    await anchorReport(w, { ...report, aepRoot: late, sequence: 5 }, { signing: 5 })
    await w.clock.moveBy(3 * DAY)
    expect(await failing(household, 'open', late, ...WHY)).to.deep.equal([2, 'not-disputable'])
  })

  it('is rewarded once the operators who signed have lost their bonds', async () => {
    const bonds = { address: w.manifest.operatorBonds as Hex, abi: evidenceBondsAbi }
    await w.rpc.send(governor, { ...bonds, functionName: 'declareCulpable', args: [second, keccak256('0x')] })
    await w.act(sponsor, 'operator', 'accuse', second)
    const { effects } = (await w.act(sponsor, 'dispute', 'settle', second)).json()
    expect(effects).to.include({ bondAssets: `${BOND}`, rewardAssets: '250000000' }) // 50 for each of five
    expect(await balanceOf(household)).to.equal(250_000_000n)
    expect(await failing(household, 'settle', second)).to.deep.equal([2, 'no-bond'])
  })

  it('keeps the bond after a timeout, and returns it once the signers are found at fault', async () => {
    const fourth = keccak256(stringToHex('fourth'))
    await w.clock.moveBy(16 * DAY)
    const { state, bondOutcome } = (await w.look('dispute', 'show', fourth)).json()
    expect([state, bondOutcome.kind]).to.deep.equal(['upheld', 'kept'])
    expect(await failing(sponsor, 'settle', fourth)).to.deep.equal([75, 'bond-kept'])
    const bonds = { address: w.manifest.operatorBonds as Hex, abi: evidenceBondsAbi }
    await w.rpc.send(governor, { ...bonds, functionName: 'declareCulpable', args: [fourth, keccak256('0x')] })
    const before = await balanceOf(household)
    expect((await w.act(sponsor, 'dispute', 'settle', fourth)).json().effects).to.include({ isReturned: true })
    expect((await balanceOf(household)) - before).to.equal(BOND)
  })
})
