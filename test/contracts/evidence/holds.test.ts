import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { anchorStateOf } from '@nexus/chain/states'
import { replayAnchors } from '@nexus/runtime/evidence-registry/anchor-replay'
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

  describe('INV-EV-28: upholding ends a dispute, and no hold', () => {
    const holder = () => w.operators[0] ?? ''

    it('so a copy waits for the dispute on its lie, and is not ruled on twice', async () => {
      const [lie, copy] = [await w.add(), await w.add()]
      await w.disputes.disputeBriefly(copy, WHY)
      await w.disputes.dispute(lie, WHY)
      const timeoutAt = (await time.latest()) + 14 * DAY
      await expect(w.rulings.rule(copy, true, WHY))
        .to.emit(w.registry, 'AepStillHeld')
        .withArgs(copy, timeoutAt + CHALLENGE)
      for (const again of [() => w.rulings.rule(copy, true, WHY), () => w.rulings.extendDispute(copy, WHY)])
        await expect(again()).to.be.revertedWithCustomError(w.registry, 'Evidence_NotDisputed')
      await w.registry.voidAndHold(copy, holder(), WHY)
      await w.registry.liftHold(1, holder())
      expect(await w.finalAt(lie), 'the copy left the hold once').to.equal(timeoutAt)
    })

    it('so voiding the lie leaves a challenge window in which its upheld copy falls with the committee', async () => {
      const [lie, copy] = [await w.add(), await w.add()]
      for (const aepId of [lie, copy]) await w.disputes.dispute(aepId, WHY)
      await w.rulings.rule(copy, true, WHY)
      await w.rulings.rule(lie, false, WHY)
      await time.increase(CHALLENGE - 60)
      await w.registry.markFalse(lie)
      expect(await w.states(copy)).to.deep.equal([State.void])
    })

    it('also one on the window that an ended hold on the committee has carried it into', async () => {
      const [pack, copy] = [await w.add(), await w.add()]
      await w.disputes.dispute(pack, WHY)
      await time.increase(DAY)
      await w.registry.holdCommittee(1, holder())
      await time.increase(14 * DAY)
      await w.disputes.dispute(copy, WHY)
      const finalAt = (await time.latest()) + 14 * DAY + CHALLENGE
      await time.increase(3 * DAY)
      await w.rulings.rule(pack, true, WHY)
      expect([await w.finalAt(pack), (await replay()).get(pack as Hex)?.finalAt]).to.deep.equal([finalAt, finalAt])
    })

    it('and a pack without other holds is final at once', async () => {
      const pack = await w.add()
      await w.disputes.dispute(pack, WHY)
      await expect(w.rulings.rule(pack, true, WHY)).not.to.emit(w.registry, 'AepStillHeld')
      await w.registry.holdCommittee(1, holder())
      expect(await w.states(pack)).to.deep.equal([State.upheld])
    })

    for (const [order, state] of [
      ['before', State.disputed],
      ['after', State.upheld],
    ] as const)
      it(`also if the hold comes just ${order} the ruling, in its block`, async () => {
        const pack = await w.add()
        await w.disputes.dispute(pack, WHY)
        const gas = { gasLimit: 500_000 }
        const steps = [() => w.registry.holdCommittee(1, holder(), gas), () => w.registry.rule(pack, true, WHY, gas)]
        await w.authority.grantRole(12, (await ethers.getSigners())[0] ?? '', 0) // one sender, so that nonces give the order
        await ethers.provider.send('evm_setAutomine', [false])
        for (const step of order === 'before' ? steps : steps.reverse()) await step()
        await ethers.provider.send('evm_setAutomine', [true])
        await networkHelpers.mine()
        expect(await w.states(pack)).to.deep.equal([state])
        expect((await replay()).get(pack as Hex)?.state).to.equal(anchorStateOf(Number(state)))
      })
  })

  it('INV-ST-27: ends a chain of disputes on copies 180 days after their anchors', async () => {
    const copies = []
    for (let n = 0; n < 14; n++) copies.push(await w.add())
    const last = copies.pop() ?? ''
    for (const copy of copies) {
      await w.disputes.dispute(copy, WHY)
      await time.increase(14 * DAY)
    }
    expect(await w.states(last)).to.deep.equal([State.anchored])
    await expect(w.disputes.dispute(last, WHY)).to.be.revertedWithCustomError(w.registry, 'Evidence_TooOld')
    expect(await w.registry.contestedUntil(1)).to.equal(await w.finalAt(last))
  })

  it('INV-EV-4: applies a hold on a closed committee once that is opened again', async () => {
    await w.registry.setClosed(1, true)
    await time.increase(3 * DAY)
    await w.registry.holdCommittee(1, w.operators[0] ?? '')
    const finalAt = (await time.latest()) + 14 * DAY + CHALLENGE
    await w.registry.setClosed(1, false)
    expect(await w.finalAt(await w.add())).to.equal(finalAt)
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
      () => registry.voidAndHold(aepId, stranger, WHY),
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
        () => w.rulings.rule(recent(), true, WHY),
        async () => (random(3) === 0 ? w.registry.voidAndHold(recent(), w.registry, WHY) : undefined),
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
          const { anchoredAt, configVersion } = await w.registry.timeline(aepId)
          const bound = Math.max(Number(anchoredAt) + CHALLENGE, Number(await w.registry.contestedUntil(configVersion)))
          expect(finalAt, 'INV-ST-27').to.be.at.most(bound)
          if (number >= State.final) ended.set(aepId, finalAt)
        }
      }
      expect(ended.size).to.be.above(4)
    })
})
