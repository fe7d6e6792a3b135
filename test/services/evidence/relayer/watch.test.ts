import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import { anchoredReport } from '@nexus/evidence/onchain/anchored-report'
import { disputesSchema } from '@nexus/evidence/relayer/config'
import { examine } from '@nexus/evidence/relayer/operator/doctor/doctor'
import { scopeConfigSchema } from '@nexus/evidence/scope/config'
import { roleId } from '@nexus/governance/powers/roles'
import { accounts } from '@nexus/practice/local/accounts'
import { ownArtifact } from '@nexus/runtime/chain/create2'
import { expect } from 'chai'
import { type Hex, zeroHash } from 'viem'
import { releaseNamed } from '../../../releases/releases.ts'
import { startCluster } from './support/cluster.ts'
import { startNetwork } from './support/village.ts'
import { BOND, startWatching, type Watching } from './support/watching.ts'

const { deployer, sponsor } = accounts

async function anchorCopies(w: Watching): Promise<Hex[]> {
  const copies: Hex[] = []
  for (let n = 0; n < 7; n++) copies.push(await w.anchor({ value: 31n }))
  return copies
}

describe('a relayer with the contracts, configuration and database of the fourth release (long)', () => {
  let w: Watching
  after(() => w?.stop())

  it('disputes all seven copies of a lie, and not the truth among them', async () => {
    w = await startWatching(await startNetwork(releaseNamed('v4')))
    await w.fund(8)
    const all = [await w.anchor({ value: 315n }), ...(await anchorCopies(w))]
    await w.pass()
    expect(await w.states(...all)).to.deep.equal(['anchored', ...Array(7).fill('disputed')])
  })
})

describe('a relayer that watches anchors with no setting for it (INV-REL-19) (long)', () => {
  let w: Watching
  let contract: Hex
  const deployDisputes = async () => {
    const hash = await w.rpc.walletOf(deployer).deployContract({
      abi: disputeBondAbi,
      bytecode: ownArtifact('DisputeBond').bytecode,
      args: [w.manifest.registry, w.asset, BOND, sponsor.address],
    })
    return (await w.rpc.client.waitForTransactionReceipt({ hash })).contractAddress ?? '0x'
  }
  const access = () => ({ address: w.manifest.accessManager, abi: accessManagerAbi })
  const grant = (to: Hex) =>
    w.rpc.send(deployer, { ...access(), functionName: 'grantRole', args: [roleId('DISPUTER'), to, 0] })
  const revoke = (from: Hex) =>
    w.rpc.send(deployer, { ...access(), functionName: 'revokeRole', args: [roleId('DISPUTER'), from] })
  const doctor = async () => (await examine(w.config)).find(({ check }) => check === 'disputes')

  before(async () => {
    w = await startWatching(await startCluster('watch'))
    contract = w.manifest.disputeBond ?? '0x'
  })
  beforeEach(() => w.reset())
  after(() => w?.stop())

  it('says what it lacks, beforehand and as an alarm, and disputes the first anchor of a feed once it has it', async () => {
    await revoke(contract)
    expect((await doctor())?.found).to.contain('authorises no dispute contract')
    const lie = await w.anchor({ value: 31n })
    await w.pass()
    expect(w.alarms()['false-evidence']).to.contain('own source gives 31.5, the anchored report says 3.1')
    expect(w.alarms()['cannot-dispute']).to.contain('authorises no dispute contract')

    contract = await deployDisputes()
    await grant(contract)
    await w.pass()
    expect(w.alarms()['cannot-dispute']).to.match(/a bond of 500 .* has 0\. Send tokens/)
    expect(await doctor()).to.include({ state: 'bad' })

    await w.fund(1)
    expect(await doctor()).to.include({ state: 'good' })
    await w.pass()
    expect([await w.states(lie), Object.keys(w.alarms())]).to.deep.equal([['disputed'], ['false-evidence']])

    await w.rule(lie, 'void')
    await w.pass()
    expect([await w.bondsLeft(), w.alarms()]).to.deep.equal([1, {}])
  })

  it("approves nothing to a contract without the role, and needs no pools in a first release's configuration", async () => {
    const impostor = await deployDisputes()
    const { coverPools: _, ...chain } = w.config.chain
    await w.restart({ chain, disputes: { contract: impostor, maxOpen: 3, confirmMs: 1, checkMs: 1 } })
    await w.fund(1)
    const lie = await w.anchor({ value: 31n })
    await w.pass()
    const token = { address: w.asset, abi: testStablecoinAbi } as const
    const allowance = await w.rpc.client.readContract({
      ...token,
      functionName: 'allowance',
      args: [w.operator, impostor],
    })
    expect([await w.states(lie), allowance]).to.deep.equal([['disputed'], 0n])
  })

  it('holds seven copies of a lie with one bond, and disputes the next if a ruling upholds one', async () => {
    await w.fund(7)
    const [first = '0x', ...others] = await anchorCopies(w)
    await w.pass()
    await w.clock.moveBy(2 * w.challengeSeconds)
    await w.pass()
    expect(await w.states(first, ...others)).to.deep.equal(['disputed', ...Array(6).fill('anchored')])
    await w.rule(first, 'upheld')
    await w.pass()
    await w.clock.moveBy(2 * w.challengeSeconds)
    expect(await w.states(...others)).to.deep.equal(['disputed', ...Array(5).fill('anchored')])
  })

  it('spends its only bond on the lie that pays, although another came first', async () => {
    await w.fund(1)
    const [decoy, lie] = [await w.anchor({ day: 0, value: 31n }), await w.anchor({ value: 31n })]
    await w.pass()
    expect(await w.states(decoy, lie)).to.deep.equal(['anchored', 'disputed'])
    expect(w.alarms()['cannot-dispute']).to.contain(decoy)
  })

  it('tries again after the chain has refused its dispute', async () => {
    await w.fund(1)
    const lie = await w.anchor({ value: 31n })
    await w.pass(1) // the approval
    await w.pass(1, () => revoke(contract))
    await grant(contract)
    await w.pass(1)
    expect(w.alarms()['cannot-dispute']).to.contain('the chain refuses its transaction')
    expect(await w.states(lie)).to.deep.equal(['disputed'])
  })

  it('remembers across a restart what it confirmed before a revision, and disputes the old value if it comes again', async () => {
    await w.fund(2)
    const first = await w.anchor({ value: 315n })
    await w.pass(1)
    w.source.rain = '30.0'
    await w.restart()
    const replay = await w.anchor({ value: 315n })
    await w.pass()
    expect(await w.states(first, replay)).to.deep.equal(['anchored', 'disputed'])
  })

  for (const [what, isShown, awaySeconds, state] of [
    [
      'leaves provisional evidence to people if the source may have been revised while it was away',
      true,
      7_200,
      'anchored',
    ],
    ['disputes provisional evidence that the source contradicted from the start', true, 60, 'disputed'],
    ['disputes provisional evidence whose pack is hidden', false, 7_200, 'disputed'],
  ] as const)
    it(what, async () => {
      const early = await w.anchor({ value: 300n, isProvisional: true, isShown })
      await w.clock.moveBy(awaySeconds)
      await w.pass(1)
      await w.clock.moveBy(7_200)
      await w.restart()
      await w.fund(1)
      await w.pass(isShown ? 3 : 13) // a pack has ten minutes to arrive
      expect(await w.states(early)).to.deep.equal([state])
      expect(w.alarms()).to.have.keys(state === 'anchored' ? 'evidence-not-checked' : 'false-evidence')
    })

  for (const [what, source, state] of [
    ['risks no bond on a file that ends before the window', { rain: null }, 'anchored'],
    ['risks no bond on a source that fails', { isDown: true }, 'anchored'],
    [
      'disputes a value that a live source still lacks after half of the challenge window',
      { rain: null, isLive: true },
      'disputed',
    ],
  ] as const)
    it(what, async () => {
      Object.assign(w.source, source)
      await w.fund(1)
      const aepId = await w.anchor({ value: 315n })
      await w.clock.moveBy(w.challengeSeconds / 4)
      await w.pass()
      expect([await w.states(aepId), Object.keys(w.alarms())]).to.deep.equal([['anchored'], ['evidence-not-checked']])
      await w.clock.moveBy(w.challengeSeconds / 4)
      await w.pass()
      expect(await w.states(aepId)).to.deep.equal([state])
    })

  for (const [licence, state] of [
    ['proprietary', 'disputed'],
    ['none', 'anchored'],
    ['CC0-1.0', 'anchored'],
  ] as const)
    it(`finds a true value of level 3 ${state} in the end, if its own licence is ${licence}`, async () => {
      w.source.licence = licence
      await w.fund(2)
      const packs = [await w.anchor({ day: 0, eql: 3 }), await w.anchor({ value: 315n, eql: 3 })]
      await w.pass()
      expect(await w.states(...packs)).to.deep.equal(['anchored', 'anchored'])
      await w.clock.moveBy(w.challengeSeconds / 2)
      await w.pass()
      expect(await w.states(...packs), 'no cover pays on the first').to.deep.equal(['anchored', state])
    })

  it('does not dispute because a live source was wrong for a moment', async () => {
    Object.assign(w.source, { rain: '3.1', isLive: true })
    await w.fund(1)
    const truth = await w.anchor({ value: 315n })
    await w.pass()
    w.source.rain = '31.5'
    await w.pass(12)
    expect([await w.states(truth), w.alarms()]).to.deep.equal([['anchored'], {}])
  })

  it('reads no source for a feed that it does not serve', async () => {
    await w.restart({ sources: {} })
    await w.anchor({ value: 31n })
    await w.pass(1)
    expect([w.source.requests, w.alarms()]).to.deep.equal([0, {}])
  })

  it('holds its committee as the last resort, and then disputes one lie so that there can be a ruling', async () => {
    const lies = [await w.anchor({ value: 31n }), await w.anchor({ day: 0, value: 31n })]
    await w.pass()
    expect(await w.holds(), 'people have time to send tokens').to.deep.equal([])
    await w.clock.moveBy(w.challengeSeconds / 2)
    await w.pass()
    await w.clock.moveBy(2 * w.challengeSeconds)
    expect(await w.states(...lies)).to.deep.equal(['anchored', 'anchored'])
    await w.fund(2)
    await w.pass(4)
    expect(await w.states(...lies)).to.have.members(['disputed', 'anchored'])
  })

  it('reports a lie that became final while it was away', async () => {
    await w.anchor({ value: 31n })
    await w.clock.moveBy(w.challengeSeconds)
    await w.pass(1)
    expect(w.alarms()['false-evidence']).to.contain('It is final already')
  })

  describe('of a repeating feed with a tolerance of 0.5', () => {
    /** The source says 0.0 for days 0 and 2, on which no cover is sold. */
    const UNSOLD = { day: 2, isShown: true }
    const outcome = async (...aepIds: Hex[]) => [...(await w.states(...aepIds)), ...Object.keys(w.alarms())].join(' ')
    /** With less than half of the challenge window left, it acts at once. */
    async function returnLate() {
      await w.clock.moveBy(Math.round(0.6 * w.challengeSeconds))
      await w.pass(5)
    }
    async function agree(dueAfterDays = 0, cadence = {}) {
      const repeat = { feed: w.village.feed, period: 'day', firstDay: '1970-01-01', dueAfterDays, tolerance: '0.5' }
      const scope = scopeConfigSchema.parse({ repeats: { 'village-rain': { ...repeat, ...cadence } } })
      await w.restart({ scope, disputes: disputesSchema.parse({ confirmMs: 90_000 }) })
      w.source.isLive = true
    }
    // An operator holds its committee once, and a test above has used that hold.
    before(async () => {
      await w.stop()
      w = await startWatching(await startCluster('watch'))
    })
    beforeEach(() => agree())

    it('lets revisions within it pass without a bond, a hold or an alarm, also when more follow', async () => {
      const revised = [await w.anchor({ ...UNSOLD, value: 5n }), await w.anchor({ ...UNSOLD, day: 0, value: -1n })]
      await returnLate()
      w.source.rain = null
      await w.pass()
      expect([await outcome(...revised), await w.holds()]).to.deep.equal(['anchored anchored', []])
    })

    it('raises an alarm and does no more if the source has dropped the period', async () => {
      await w.fund(1)
      const aepId = await w.anchor({ ...UNSOLD, value: 315n })
      w.source.rain = null
      await returnLate()
      expect(await outcome(aepId)).to.equal('anchored evidence-not-checked')
      expect(w.alarms()['evidence-not-checked']).to.match(/feed village-rain has no value .* will not dispute/)
    })

    it('takes no window for dropped that is no period of the feed', async () => {
      await w.fund(1)
      const lie = await w.anchor({ ...UNSOLD, day: 5, seconds: 2 * 86_400, value: 315n })
      await returnLate()
      expect(await w.states(lie)).to.deep.equal(['disputed'])
    })

    it('disputes a true value of a window that is no period, unless a cover is sold on it', async () => {
      await agree(0, { period: 'week' })
      await w.fund(2)
      const [unsold, sold] = [await w.anchor({ ...UNSOLD, value: 0n }), await w.anchor({ day: 1, value: 315n })]
      await w.pass(5)
      expect(await outcome(unsold, sold)).to.equal('disputed anchored false-evidence')
      expect(w.alarms()['false-evidence']).to.contain('its window is no week of the feed, and no cover is sold on it')
    })

    it('risks no bond on such a window while it cannot see the sales, and goes on when it can', async () => {
      await agree(0, { period: 'week' })
      await w.fund(2)
      w.source.areCoversDown = true
      const [unsold, sold] = [await w.anchor({ ...UNSOLD, value: 0n }), await w.anchor({ day: 1, value: 315n })]
      await w.clock.moveBy(Math.round(0.8 * w.challengeSeconds))
      await w.pass(5)
      expect(await outcome(unsold, sold)).to.equal('anchored anchored evidence-not-checked')
      w.source.areCoversDown = false
      await w.pass(12)
      expect(await outcome(unsold, sold)).to.equal('disputed anchored false-evidence')
    })

    it('accepts a true period from before the first day, as of a feed that was added again', async () => {
      await agree(0, { firstDay: '2999-01-01' })
      await w.fund(1)
      const truth = await w.anchor({ ...UNSOLD, value: 0n })
      await w.pass(5)
      expect(await outcome(truth)).to.equal('anchored')
    })

    it('takes no period for dropped that the source is still to publish', async () => {
      await agree(9_000)
      await w.fund(1)
      const lie = await w.anchor({ ...UNSOLD, day: 3, value: 315n })
      await returnLate()
      expect(await w.states(lie)).to.deep.equal(['disputed'])
    })

    it('applies it to no sold cover because the covers cannot be read: it raises an alarm, and disputes at last', async () => {
      await w.fund(1)
      const lie = await w.anchor({ day: 1, isShown: true, value: 314n })
      w.source.areCoversDown = true
      await returnLate()
      expect(await outcome(lie)).to.equal('anchored evidence-not-checked')
      await w.clock.moveBy(Math.round(0.2 * w.challengeSeconds))
      await w.pass()
      expect(await outcome(lie)).to.equal('disputed false-evidence')
    })

    const attacks = {
      'go one step beyond it': { ...UNSOLD, value: 6n },
      'go beyond it, and call the value provisional': { ...UNSOLD, value: 6n, isProvisional: true },
      'stay within it, and hide their pack': { day: 2, value: 1n },
      'stay within it, and claim a higher level': { ...UNSOLD, value: 1n, eql: 4 },
      'sign the true value with a higher level': { ...UNSOLD, value: 0n, eql: 4 },
      'stay within it in the window of a sold cover': { day: 1, isShown: true, value: 314n },
    }
    for (const [attack, report] of Object.entries(attacks))
      it(`disputes, however late, liars who ${attack}`, async () => {
        await w.fund(1)
        const lie = await w.anchor(report)
        await returnLate()
        expect(await outcome(lie)).to.equal('disputed false-evidence')
      })

    it('disputes the smallest difference if it has read within an hour of the anchor', async () => {
      await w.fund(1)
      const lie = await w.anchor({ ...UNSOLD, value: 1n })
      await w.pass(5)
      expect(await outcome(lie)).to.equal('disputed false-evidence')
    })

    it('remembers a lie beyond it when the source drops the period, and holds the committee without a bond', async () => {
      await w.anchor({ ...UNSOLD, value: 6n })
      await w.clock.moveBy(7_200)
      await w.pass(1)
      w.source.rain = null
      await returnLate()
      expect(await w.holds()).to.have.length(1)
    })

    // It comes late, because it closes the cover.
    it('risks no bond on a window that is no period, if its cover has closed', async () => {
      await w.clock.moveBy(400 * 86_400)
      const listed = { address: w.manifest.registry, abi: windowRegistryAbi, eventName: 'PackListed' } as const
      const packs = (await w.rpc.client.getContractEvents({ ...listed, fromBlock: 0n }))
        .map(({ args }) => args)
        .filter(({ from, to }) => from === w.village.from && to === from + 86_400)
      const pools = { address: w.config.chain.coverPools, abi: coverPoolsAbi } as const
      await w.rpc.send(accounts.keeper, { ...pools, functionName: 'settle', args: [w.village.coverId, packs] })
      await w.village.pools.closed(w.village.coverId, 1_000)
      await agree(0, { period: 'week' })
      await w.fund(2)
      const [unsold, sold] = [await w.anchor({ ...UNSOLD, value: 0n }), await w.anchor({ day: 1, value: 315n })]
      await w.pass(5)
      expect(await w.states(unsold, sold)).to.deep.equal(['disputed', 'anchored'])
    })

    // The last test, because it closes the committee.
    it('has the signers of a lie beyond it slashed, although no cover is sold', async () => {
      await w.fund(1)
      const lie = await w.anchor({ ...UNSOLD, value: 6n })
      await returnLate()
      await w.rule(lie, 'void')
      const bonds = { address: w.manifest.operatorBonds ?? '0x', abi: evidenceBondsAbi } as const
      await w.rpc.send(accounts.governor, { ...bonds, functionName: 'declareCulpable', args: [lie, zeroHash] })
      const report = await anchoredReport(w.rpc.client, w.manifest, lie)
      await w.rpc.send(accounts.keeper, { ...bonds, functionName: 'accuseCulpable', args: [report] })
      const slashed = await w.rpc.client.getContractEvents({ ...bonds, eventName: 'BondSlashed', fromBlock: 0n })
      const signers = accounts.operators.slice(0, 5).map(({ address }) => address)
      expect(slashed.map(({ args }) => args.operator)).to.have.members(signers)
    })
  })
})
