import type { Readable } from '@nexus/actions/reading'
import { readFinality } from '@nexus/cover/onchain/evidence'
import { anchoredReport } from '@nexus/evidence/onchain/anchored-report'
import { expect } from 'chai'
import { createPublicClient, custom, type Hex } from 'viem'
import { disputesIn } from '../../../../services/payout/src/report/cases.ts'
import { anchorLie, deploy, startCommittee } from '../../../contracts/cover/bonded.ts'
import {
  anchorPack,
  buy,
  CHALLENGE,
  DAY,
  goTo,
  networkHelpers,
  people,
  roles,
  running,
  week,
  whole,
} from '../../../contracts/cover/world.ts'
import { connection } from '../../../contracts/evidence/world.ts'
import { eventually } from '../../../support/process.ts'
import { receives, useKeeper } from './running.ts'

const { time } = networkHelpers
const client = createPublicClient({ transport: custom(connection.provider, { retryCount: 0 }) })

async function disputeLie() {
  const w = await networkHelpers.loadFixture(deploy)
  const { disputer, adjudicator } = await roles()
  await goTo(week(w).to)
  const [lie, copy] = [await anchorLie(w, 1_000n, week(w)), await anchorLie(w, 900n, week(w))]
  const dispute = (aepId: string) => w.registry.connect(disputer).dispute(aepId, aepId)
  await dispute(lie.aepId)
  async function declare() {
    await w.registry.connect(adjudicator).voidDisputed(lie.aepId, lie.aepId)
    await w.bonds.connect(adjudicator).declareCulpable(lie.aepId, lie.aepId)
  }
  // The readers need only these fields.
  const network = { client, manifest: { registry: w.registry.target, deployedAtBlock: 0 } } as unknown as Readable
  return { w, lie, copy, dispute, declare, network }
}

describe('a lie that is disputed and declared a fault', () => {
  const keeper = useKeeper()

  it('costs its signers their bonds an hour later, with only a keeper', async () => {
    const { w, lie, declare } = await disputeLie()
    await declare()
    await keeper.start({
      registry: w.registry.target,
      termsStore: w.store.target,
      coverPools: w.pools.target,
      bonds: w.bonds.target,
    })
    await keeper.settled()
    expect(await w.bonds.isFalse(lie.aepId)).to.equal(false)
    await time.increase(3_600)
    await eventually('the accusation', async () => (await w.bonds.isFalse(lie.aepId)) || undefined)
    expect((await w.bonds.accountOf(2)).lostBonds).to.equal(3n)
  })

  it('has its bonds divided also if a hearing kept them beyond the time for reports', async () => {
    const { w, lie } = await disputeLie()
    await startCommittee(w, 2n)
    const asHearings = w.bonds.connect((await people()).admin)
    await asHearings.keepForHearing(2, true)
    await goTo(Number(await w.bonds.closesAt(2)))
    await keeper.start({
      registry: w.registry.target,
      termsStore: w.store.target,
      coverPools: w.pools.target,
      bonds: w.bonds.target,
    })
    await keeper.settled()
    await asHearings.declareFalse(lie.aepId, lie.aepId)
    await asHearings.keepForHearing(2, false)
    await time.increase(3_600)
    await eventually('the accusation', async () => (await w.bonds.isFalse(lie.aepId)) || undefined)
    await goTo(Number(await w.bonds.closesAt(2)))
    await eventually('the division', async () => (await w.bonds.accountOf(2)).isDivided || undefined)
  })

  it('can be accused although its transaction shows other signatures first', async () => {
    const { w, lie, copy, declare, network } = await disputeLie()
    await declare()
    const { feedId, aepId, receiptsRoot, header } = lie.signed
    const decoy = w.registry.interface.encodeFunctionData('anchor', [
      feedId,
      aepId,
      receiptsRoot,
      header,
      copy.signed.signatures,
    ])
    const request = async (call: { method: string }) => {
      const answer = await connection.provider.request(call)
      return call.method === 'eth_getTransactionByHash' ? { ...answer, input: decoy + answer.input.slice(2) } : answer
    }
    const batched = createPublicClient({ transport: custom({ request }) })
    await w.bonds.accuseCulpable(await anchoredReport(batched, network.manifest, aepId as Hex)) // a hash
    expect((await w.bonds.accountOf(2)).lostBonds).to.equal(3n)
  })

  it('postpones the other pack of its window, which a report does not call false', async () => {
    const { copy, dispute, declare, network } = await disputeLie()
    const held = await readFinality(network, copy.aepId as Hex) // a hash
    expect(held).to.deep.equal({ state: 'anchored', finalAt: (await time.latest()) + 14 * DAY + CHALLENGE })
    await dispute(copy.aepId)
    await declare()
    const disputes = await disputesIn(network, { first: 0n, last: await client.getBlock() })
    expect(disputes.map(({ outcome }) => outcome)).to.deep.equal(['evidence was false', 'voided with its committee'])
  })
})

describe('a pack that is upheld while a finding holds its committee', () => {
  const keeper = useKeeper()

  it('is paid by a keeper when the hold ends, which no event marks', async () => {
    const w = await networkHelpers.loadFixture(deploy)
    const [{ disputer, adjudicator }, { admin, holder }] = [await roles(), await people()]
    const { cover } = await running(w)
    await buy(w, cover, 1_000)
    await goTo(week(w).to)
    const [lie, truth] = [await anchorPack(w, 1_000n, week(w)), await anchorPack(w, 300n, week(w))]
    await w.bonds.connect(admin).applyFinding(lie, lie)
    await w.registry.connect(disputer).dispute(truth, truth)
    await w.registry.connect(adjudicator).rule(truth, true, truth)
    const before = await w.token.balanceOf(holder)
    await keeper.start({ registry: w.registry.target, termsStore: w.store.target, coverPools: w.pools.target })
    const finalAt = Number((await w.registry.anchorOf(truth))[0].finalAt)
    await goTo(finalAt - 60)
    await keeper.settled()
    expect(await w.token.balanceOf(holder)).to.equal(before)
    await goTo(finalAt)
    await receives(w.token, holder.address, before + whole(300))
  })
})
