import { readFileSync, writeFileSync } from 'node:fs'
import type { Manifest } from '@nexus/chain/manifest'
import { createList } from '@nexus/cover/terms/distribution/list'
import { listLostBonds } from '@nexus/governance/lost-bonds'
import { expect } from 'chai'
import { createPublicClient, custom, encodeFunctionData, getAddress, zeroHash } from 'viem'
import { lower } from '../../../../services/payout/src/keeper/jobs/tokens.ts'
import { DAY, ethers, goTo, HOUR, hash, whole } from '../../../contracts/cover/world.ts'
import { connection } from '../../../contracts/evidence/world.ts'
import {
  afterDrought,
  answer,
  approver,
  type Draft,
  draft,
  initiator,
  investor,
  loadFixture,
  newRoot,
  officers,
  open,
  opened,
  provider,
  recipientIdOf,
  seller,
  sourceOf,
  time,
} from '../../../contracts/payments/runs/world.ts'
import { dutiesIn, planDuty } from '../../../support/duties.ts'
import { listText } from '../../../support/list-text.ts'
import { eventually } from '../../../support/process.ts'
import { receives, useKeeper } from './running.ts'

const client = createPublicClient({ transport: custom(connection.provider, { retryCount: 0 }), cacheTime: 0 })

async function suite() {
  const w = await loadFixture(afterDrought)
  const addresses = {
    registry: w.registry.target,
    termsStore: w.store.target,
    payoutRuns: w.runs.target,
    fiatOrders: (await ethers.deployContract('FiatOrders', [w.registry, w.commons])).target,
    distributions: (await ethers.deployContract('DistributionFactory', [w.commons])).target,
  }
  const manifest = {
    ...addresses,
    chainId: 31_337,
    deployedAtBlock: 0,
    accessManager: w.evidence.authority.target,
    pools: {},
    assets: { USD: w.token.target },
    contracts: { CoverPools: w.pools.target, CoverProducts: w.products.target },
    officers: { ...officers, provider: seller.address },
  } as unknown as Manifest // each target is an address
  return { ...w, chain: { ...addresses, coverPools: w.pools.target }, reader: { client, manifest } }
}

describe('payout runs that wait (long)', () => {
  const keeper = useKeeper()
  let w: Awaited<ReturnType<typeof suite>>
  beforeEach(async () => {
    w = await loadFixture(suite)
  })
  const returns = ({ runId }: Draft, units: number) =>
    eventually(
      `returns of ${units}`,
      async () => (await w.runs.owedOf(recipientIdOf(runId), w.token)) === whole(units) || undefined,
    )

  it('have a keeper that collects for their group, returns them, takes a bond and collects a debt', async () => {
    await keeper.start(w.chain)
    await receives(w.token, w.group.account, whole(1_000))
    const untaken = await opened(w, w.group, whole(1_000))
    await goTo(untaken.run.sendBy)
    await returns(untaken, 1_000)

    const one = await opened(w, untaken.runId, whole(1_000))
    await w.asProvider.take(one.run)
    await answer(w, one, { paid: whole(900) })
    await keeper.settled()
    await goTo(one.run.answerBy)
    const lost = await eventually('the lost bond', async () => (await listLostBonds(w.reader))[0])
    expect(lost).to.include({ account: provider.address, assets: whole(100), about: one.runId })
    await time.increase(30 * DAY)
    await returns(one, 100)

    await time.increase(60 * DAY)
    await w.runs.releaseBond(one.run)
    await w.asProvider.withdraw(w.token, whole(10_800))
    await answer(w, one, { paid: whole(850), returned: whole(150) })
    await keeper.settled()
    await time.increase(HOUR)
    expect((await keeper.alarm('provider-in-debt')).message).to.include('50 USD')
    await w.runs.connect(investor).deposit(w.token, provider, whole(50))
    await time.increase(HOUR)
    await returns(one, 150)
    await keeper.noAlarm('provider-in-debt')
  })

  it("have a keeper that tells of a list's money and of one refused line, and not of what rounding leaves", async () => {
    const id = hash('a list')
    const recipientId = lower(recipientIdOf(id))
    const account = lower(await w.runs.accountOf(recipientId))
    const households = [{ account, weight: 1n, salt: zeroHash }]
    const list = createList(lower(await w.token.getAddress()), (await time.latest()) + 400 * DAY, households)
    const fiat = {
      initiator: lower(initiator.address),
      approver: lower(approver.address),
      recipients: [{ account, recipientId }],
    }
    writeFileSync(keeper.file('lists', 'list.json'), listText({ ...list, fiat }))
    await w.token.mint(account, whole(5_000))
    await keeper.start(w.chain)
    const [, file = ''] = /--due (\S+json)/.exec((await keeper.alarm('orders-due')).message) ?? []
    expect(JSON.parse(readFileSync(file, 'utf8'))).to.deep.include({
      contract: lower(await w.runs.getAddress()),
      owed: [{ recipientId, assets: '5000000000' }],
    })
    const one = await draft(w, [await sourceOf(w, id, whole(4_996))], { count: 1_000 })
    await open(w, one)
    await keeper.noAlarm('orders-due')
    await w.asProvider.take(one.run)
    await w.asProvider.giveBack(one.run, newRoot(whole(5)), 0, 0)
    expect((await keeper.alarm('orders-due')).message).to.include('5 USD wait')
    await open(w, await draft(w, [await sourceOf(w, id, whole(4)), await sourceOf(w, one.runId, whole(1))]))
    await keeper.noAlarm('orders-due')
  })

  it('are duties of their officers, and of their provider on its last day', async () => {
    const dutiesOf = (who: typeof provider) => dutiesIn(w.reader, getAddress(who.address), /^payments\./)
    const tasksOf = async (who: typeof provider) => (await dutiesOf(who)).map(({ text }) => text)
    await w.pools.collect(w.group.coverId, w.group.account, w.group.account)
    expect(await tasksOf(initiator)).to.deep.equal(['Sign payments of 1000 USD on the payments desk'])
    const untaken = await opened(w, w.group, whole(1_000) - 50_000n)
    expect(await tasksOf(initiator)).to.deep.equal([])
    await goTo(untaken.run.sendBy)
    expect(await tasksOf(approver)).to.deep.equal(['Take back orders that the provider has abandoned: 1'])
    await w.runs.abandon(untaken.run)
    expect(`${await tasksOf(approver)}`).to.match(/^Approve payments of 999.95 USD/)

    const { run } = await opened(w, untaken.runId, untaken.run.assets)
    await w.asProvider.take(run)
    expect(await tasksOf(provider)).to.deep.equal([])
    await goTo(run.answerBy - DAY)
    const [duty = expect.fail('no duty')] = await dutiesOf(provider)
    expect(duty).to.include({ kind: 'payments.report', deadline: run.answerBy })
    for (const call of (await planDuty(w.reader, getAddress(provider.address), duty, { paid: '999.95 USD' })).calls)
      await provider.sendTransaction({ to: call.address, data: encodeFunctionData(call) })
    expect([await tasksOf(provider), await tasksOf(initiator)]).to.deep.equal([[], []])
  })
})
