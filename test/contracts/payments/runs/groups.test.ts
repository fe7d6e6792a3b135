import { buildMembers, MEMBERS } from '@nexus/cover/runs/formats'
import { proveRecord } from '@nexus/cover/runs/list'
import { expect } from 'chai'
import { toHex } from 'viem'
import { memoryLists } from '../../../support/memory-lists.ts'
import { DAY, goTo, measure, people, whole, ZeroAddress } from '../../cover/world.ts'
import {
  approver,
  enrolmentOf,
  initiator,
  loadFixture,
  newRoot,
  onSale,
  opened,
  sell,
  seller,
  stranger,
  time,
} from './world.ts'

describe('Group covers', () => {
  let w: Awaited<ReturnType<typeof onSale>>
  beforeEach(async () => {
    w = await loadFixture(onSale)
  })
  const refuses = (call: Promise<unknown>, error: string) => expect(call).to.be.revertedWithCustomError(w.runs, error)
  const enrol = (assets: bigint, by = seller) =>
    w.runs.connect(by).enrol(initiator, approver, w.group.coverId, newRoot(assets))
  const addCover = (assets: bigint) => w.pools.connect(stranger).buy(w.group.coverId, assets, w.group.account)

  it('buy and enrol in one transaction, with the subsidy of the seller', async () => {
    const [members, before] = [newRoot(whole(2_000), 20), await w.token.balanceOf(seller)]
    const { groupId, coverId } = w.subsidised
    await expect(sell(w, w.subsidised, members))
      .to.emit(w.runs, 'Enrolled')
      .withArgs(groupId, coverId, seller, initiator, approver, Object.values(members))
    expect(before - (await w.token.balanceOf(seller))).to.equal(whole(100))
    expect([...(await w.runs.groupOf(w.subsidised))]).to.deep.equal([whole(2_000), whole(2_000), 0n, 0n])
    expect(await w.runs.isEnrolled(groupId, members)).to.equal(true)
    expect(await w.runs.isEnrolled(groupId, { ...members, total: 1n })).to.equal(false)
  })

  it('prove each member of a list that the services built, and no other sum, person or group', async () => {
    const members = Array.from({ length: 1_029 }, (_, n) => ({ member: toHex(n, { size: 32 }), assets: whole(n + 1) }))
    const list = buildMembers(toHex(7, { size: 32 }), members)
    await sell(w, w.group, list.root)
    for (const n of [0, 5, 1_023, 1_024, 1_028]) {
      const { record, proof } = await proveRecord(memoryLists(list), MEMBERS, list.root, n)
      const given = { ...proof, siblings: [...proof.siblings] }
      expect(await w.runs.insuredOf(w.group.groupId, record.member, record.assets, given)).to.equal(whole(n + 1))
      expect(await w.runs.insuredOf(w.group.groupId, record.member, record.assets + 1n, given)).to.equal(0n)
      expect(await w.runs.insuredOf(w.group.groupId, w.group.id, record.assets, given)).to.equal(0n)
      expect(await w.runs.insuredOf(w.subsidised.groupId, record.member, record.assets, given)).to.equal(0n)
    }
  })

  it('INV-RUN-2: buy nothing for a repeated batch, or for more members than cover', async () => {
    const members = newRoot(whole(100))
    await sell(w, w.group, members)
    await refuses(sell(w, w.group, members), 'Runs_AlreadyEnrolled')
    await refuses(sell(w, w.group, { ...members, total: 1n }), 'Runs_AlreadyEnrolled')
    await refuses(sell(w, w.group, newRoot(whole(100) + 1n), whole(100)), 'Runs_MoreMembersThanCover')
    await refuses(enrol(1n), 'Runs_MoreMembersThanCover')
    await refuses(enrol(0n), 'Runs_EmptyList')
    expect(await w.pools.balanceOf(w.group.account, w.group.coverId)).to.equal(whole(100))
  })

  it('INV-RUN-2: take members until the last second of the sale, and none afterwards', async () => {
    await addCover(whole(100))
    await time.setNextBlockTimestamp(w.startsAt + 9 * DAY - 1)
    await enrol(1n)
    await refuses(enrol(1n), 'Runs_EnrolmentEnded')
  })

  it('take no members once the manager has ended the pool', async () => {
    await addCover(whole(100))
    await w.pools.connect((await people()).manager).end(w.poolId)
    await refuses(enrol(1n), 'Runs_EnrolmentEnded')
  })

  it("let nobody enrol in the seller's name, or for officers who could never pay", async () => {
    const { coverId } = w.group
    await addCover(whole(100))
    await refuses(enrol(1n, stranger), 'Runs_MoreMembersThanCover')
    await refuses(
      w.runs.onERC1155Received(seller, seller, coverId, 0, enrolmentOf(newRoot(1n))),
      'Runs_TransferRefused',
    )
    for (const second of [initiator, ZeroAddress])
      await refuses(w.runs.enrol(initiator, second, coverId, newRoot(1n)), 'Runs_NotTwoOfficers')
  })

  it('refuse cover that is sent to the contract itself, where it would be lost', async () => {
    const pools = w.pools.connect(seller)
    await pools.buy(w.group.coverId, 5n, seller)
    await refuses(
      pools.safeTransferFrom(seller, w.runs, w.group.coverId, 5n, enrolmentOf(newRoot(5n))),
      'Runs_TransferRefused',
    )
  })

  it('INV-RUN-3: cannot be moved by their seller, nor diluted with cover that has paid elsewhere', async () => {
    const { coverId, account } = w.group
    const pools = w.pools.connect(seller)
    await sell(w, w.group, newRoot(whole(100)))
    await pools.buy(coverId, whole(900), seller)
    await expect(pools.safeTransferFrom(account, seller, coverId, 1n, '0x')).to.be.revertedWithCustomError(
      pools,
      'ERC1155MissingApprovalForAll',
    )
    await measure(w, coverId, 500n)
    await expect(pools.safeTransferFrom(seller, account, coverId, whole(900), '0x')).to.be.revertedWithCustomError(
      pools,
      'ERC1155InvalidReceiver',
    )
  })

  it('INV-RUN-3: give the seller the share of cover without members, once, and leave the members theirs', async () => {
    await sell(w, w.group, newRoot(whole(300)))
    await addCover(whole(100))
    await w.token.mint(w.group.account, whole(4))
    await refuses(w.runs.releaseSurplus(w.group), 'Runs_NoSurplus') // it can still get members
    await measure(w, w.group.coverId, 500n)
    await w.runs.releaseSurplus(w.group)
    await refuses(w.runs.releaseSurplus(w.group), 'Runs_NoSurplus')
    await opened(w, w.group, whole(153))
    await w.pools.connect(stranger).compensate(w.group.coverId, whole(40))
    await w.runs.releaseSurplus(w.group)
    expect(await w.runs.balanceOf(w.token, seller)).to.equal(whole(61))
    expect(await w.runs.owedOf(w.group.groupId, w.token)).to.equal(whole(30))
  })

  it('have no surplus without cover', async () => {
    await goTo(w.startsAt + 9 * DAY)
    await refuses(w.runs.releaseSurplus(w.group), 'Runs_NoSurplus')
  })
})
