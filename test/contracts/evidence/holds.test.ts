import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { anchorStateOf } from '@nexus/chain/states'
import { replayAnchors } from '@nexus/runtime/anchor-replay'
import { expect } from 'chai'
import { createPublicClient, custom, type Hex } from 'viem'
import { randomOf } from '../cover/random.ts'
import {
  anchor,
  CHALLENGE,
  connection,
  DAY,
  deploy,
  ethers,
  hash,
  keyHashesOf,
  networkHelpers,
  type Report,
  roles,
  State,
} from './world.ts'

const { time } = networkHelpers
const WHY = hash('two other gauges disagree')

/** The admin stands in for the bonds. */
async function deployRegistry() {
  const w = await deploy(4)
  const { disputer, adjudicator, curator } = await roles()
  let sequence = 0
  return {
    ...w,
    disputes: w.registry.connect(disputer),
    rulings: w.registry.connect(adjudicator),
    async add(change: Partial<Report> = {}) {
      const configVersion = Number(await w.registry.currentConfigVersion())
      const report = { ...w.report, configVersion, sequence: ++sequence, aepRoot: hash(`pack ${sequence}`), ...change }
      await anchor(w, report)
      return report.aepRoot
    },
    async announce() {
      const activeFrom = (await time.latest()) + CHALLENGE + 1
      await w.registry.connect(curator).announceConfiguration(w.operators, keyHashesOf(w.operators), 3, activeFrom)
      return activeFrom
    },
    states: (...aepIds: string[]) => Promise.all(aepIds.map(aepId => w.registry.stateOf(aepId))),
    finalAt: async (aepId: string) => Number((await w.registry.anchorOf(aepId))[0].finalAt),
  }
}

describe('Holds on evidence', () => {
  let w: Awaited<ReturnType<typeof deployRegistry>>
  beforeEach(async () => {
    w = await networkHelpers.loadFixture(deployRegistry)
  })

  it('INV-EV-22: one dispute holds earlier and later copies, but no final pack, other window or successor’s pack', async () => {
    const final = await w.add()
    await time.increase(CHALLENGE)
    const [before, disputed, otherWindow] = [await w.add(), await w.add(), await w.add({ from: 1 })]
    await w.disputes.dispute(disputed, WHY)
    const endsAt = (await time.latest()) + 14 * DAY
    const after = await w.add()
    await time.increaseTo(await w.announce())
    expect((await w.registry.latestOf(w.report.feedId))[1]).to.equal(State.anchored)
    const successors = await w.add()
    await time.increaseTo(endsAt + CHALLENGE - 1)
    expect(await w.states(before, after, disputed)).to.deep.equal([State.anchored, State.anchored, State.upheld])
    expect(await w.states(final, otherWindow, successors)).to.deep.equal([State.final, State.final, State.final])
    await time.increase(1)
    expect(await w.states(before, after)).to.deep.equal([State.final, State.final])
  })

  it('leaves a whole challenge window to dispute a lie after the true pack beside it is upheld', async () => {
    const [truth, lie] = [await w.add(), await w.add({ value: 0n })]
    await w.disputes.dispute(truth, WHY)
    await time.increase(5 * DAY)
    await w.rulings.rule(truth, true, WHY)
    expect(await w.finalAt(lie)).to.equal((await time.latest()) + CHALLENGE)
    await w.disputes.dispute(lie, WHY)
    expect(await w.states(truth, lie)).to.deep.equal([State.upheld, State.disputed])
  })

  it('does not let a friend’s brief dispute carry a copy out of the hold', async () => {
    const [lie, copy] = [await w.add(), await w.add()]
    await w.disputes.disputeBriefly(copy, WHY)
    await w.disputes.dispute(lie, WHY)
    await time.increase(13 * DAY)
    await w.rulings.rule(lie, false, WHY)
    await w.disputes.holdDispute(copy, WHY)
    expect(await w.finalAt(copy)).to.equal((await time.latest()) + 14 * DAY)
  })

  it('INV-EV-23: a brief dispute does not shorten the challenge window', async () => {
    const registry = await ethers.deployContract('EvidenceRegistry', [w.authority, 7 * DAY])
    await registry.announceConfiguration(w.operators, keyHashesOf(w.operators), 3, 0)
    await anchor({ ...w, registry, domain: { ...w.domain, verifyingContract: await registry.getAddress() } }, w.report)
    const [aepId, finalAt] = [w.report.aepRoot, (await time.latest()) + 7 * DAY]
    await registry.disputeBriefly(aepId, WHY)
    await time.increaseTo(finalAt - 1)
    expect(await registry.stateOf(aepId)).to.equal(State.disputed)
    await time.increase(1)
    expect(await registry.stateOf(aepId)).to.equal(State.upheld)
  })

  it('INV-EV-26: no report uses up the sequences of its feed', async () => {
    await expect(w.add({ sequence: 2 ** 32 - 1 })).to.be.revertedWithCustomError(w.registry, 'Evidence_SequenceTooHigh')
    const highest = (await time.latest()) + 60
    await time.setNextBlockTimestamp(highest)
    await w.add({ sequence: highest })
    expect(await w.states(await w.add({ sequence: highest + 1 }))).to.deep.equal([State.anchored])
  })

  it('lets no stranger hold, release or void', async () => {
    const { stranger } = await roles()
    const [registry, aepId] = [w.registry.connect(stranger), await w.add()]
    for (const call of [
      () => registry.markFalse(aepId),
      () => registry.discredit(1),
      () => registry.holdCommittee(1, stranger),
      () => registry.liftHold(1, stranger),
    ])
      await expect(call()).to.be.revertedWithCustomError(registry, 'AccessManagedUnauthorized')
  })

  async function replay() {
    const client = createPublicClient({ transport: custom(connection.provider) })
    const address = w.registry.target as Hex // it was deployed, not attached by a name
    const events = await client.getContractEvents({ address, abi: evidenceRegistryAbi, fromBlock: 0n, strict: true })
    const blockTime = async (blockNumber: bigint) => Number((await client.getBlock({ blockNumber })).timestamp)
    return replayAnchors(events, { challengeSeconds: CHALLENGE, now: await time.latest(), blockTime })
  }

  // The contract finds a pack's holds when it is asked; the replay moves each open pack at each event.
  for (const seed of [1, 2, 3, 4])
    it(`INV-EV-2, -4: agrees with the replay of its events, and moves no time that has passed, seed ${seed}${seed > 1 ? ' (long)' : ''}`, async () => {
      const random = randomOf(seed)
      const packs = [await w.add()]
      const recent = () => packs.at(-1 - random(Math.min(4, packs.length))) ?? ''
      const holder = async () => [await w.registry.currentConfigVersion(), w.operators[random(3)] ?? ''] as const
      const add = async () => packs.push(await w.add({ from: random(2) }))
      const actions = [
        add,
        add,
        () => time.increase(1 + random(2 * DAY)),
        () => time.increase(1 + random(9 * DAY)),
        () => time.increase(1 + random(9 * DAY)),
        () => w.disputes.dispute(recent(), WHY),
        () => w.disputes.disputeBriefly(recent(), WHY),
        () => w.disputes.disputeBriefly(recent(), WHY),
        () => w.disputes.holdDispute(recent(), WHY),
        () => w.rulings.rule(recent(), random(2) === 0, WHY),
        async () => w.registry.holdCommittee(...(await holder())),
        async () => w.registry.liftHold(...(await holder())),
        async () => {
          if (random(3) !== 0) return
          await time.increaseTo(await w.announce())
          await w.registry.markFalse(recent())
          await add()
        },
      ]
      const ended = new Map<string, number>()
      for (let step = 1; step <= 120; step++) {
        const last = packs.length
        await actions[random(actions.length)]?.().catch((error: Error) => expect(error.message).to.include('Evidence_'))
        if (step % 8 !== 0 && last === packs.length) continue
        for (const [aepId, { state, finalAt, voidedAt }] of await replay()) {
          const [found, number] = await w.registry.anchorOf(aepId)
          expect([anchorStateOf(Number(number)), Number(found.finalAt)], `step ${step}`).to.deep.equal([state, finalAt])
          if (state === 'void') expect((await w.registry.timeline(aepId)).voidedAt).to.equal(voidedAt)
          expect(ended.get(aepId) ?? finalAt).to.equal(finalAt)
          if (number >= State.final) ended.set(aepId, finalAt)
        }
      }
      expect(ended.size).to.be.above(4)
    })
})
