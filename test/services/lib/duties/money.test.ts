import { fiatOrdersAbi } from '@nexus/chain/abi/FiatOrders'
import type { Manifest } from '@nexus/chain/manifest'
import { createList } from '@nexus/cover/terms/distribution/list'
import { DAY } from '@nexus/kit/time'
import { buyCover, collect, openPool, settleCover } from '@nexus/lib/actions'
import { anchorReading, deployNexus, getTokenBalance, mintTokens } from '@nexus/lib/testing'
import {
  currencyHex,
  type Order,
  orderIdOf,
  orderTypedData,
  railHex,
  recipientIdOf,
} from '@nexus/payments/formats/orders/order'
import { depositCalls } from '@nexus/payments/store/onchain/contract'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { seconds, USD } from '@nexus/practice/local/scenario'
import { expect } from 'chai'
import { type Address, createClient, type Hex, http, keccak256, stringify, toHex, zeroHash } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { toSender } from '../../../../services/actions/src/sender.ts'
import { planHouseholdPayouts } from '../../../../services/cover/src/onchain/distribution/claims.ts'
import { dutiesIn, planDuty } from '../../../support/duties.ts'
import { listText } from '../../../support/list-text.ts'
import { type RecordsWorld, startRecords } from '../../cli/records.ts'
import { droughtTerms } from '../pool-fixtures.ts'

const { governor, keeper, sponsor: provider, underwriter: cooperative } = accounts
const [investor] = accounts.depositors
const [initiator, approver, farmer] = accounts.holders

describe('the duties of holders, officers and providers (long)', () => {
  const recipient = { initiator: initiator.address, approver: approver.address, id: keccak256('0x01') }
  const households = [1n, 3n].map(weight => ({ account: toHex(0xa0n + weight, { size: 20 }), weight, salt: zeroHash }))
  let world: RecordsWorld
  let manifest: Manifest
  let token: Hex
  let coverId: Hex
  let list: ReturnType<typeof createList>
  let inbox: Address

  const clientFor = (who: Account) =>
    createClient({
      transport: http(world.chain.url),
      pollingInterval: 20,
      account: privateKeyToAccount(who.privateKey),
    })
  const chain = () => ({ client: world.rpc.client, manifest })
  const orders = () => ({ address: manifest.fiatOrders ?? '0x', abi: fiatOrdersAbi }) as const
  const balance = (account: Address) => getTokenBalance(clientFor(keeper), { manifest, owner: account })
  const dutiesOf = (who: Account) => dutiesIn(chain(), who.address, /^(holder|payments)\./)
  const tasksOf = async (who: Account) => (await dutiesOf(who)).map(({ text }) => text)

  async function act(who: Account, kind: string, input: Record<string, string> = {}): Promise<void> {
    const duty = (await dutiesOf(who)).find(one => one.kind === kind) ?? expect.fail(`no duty ${kind}`)
    for (const call of (await planDuty(chain(), who.address, duty, input)).calls) await world.rpc.send(who, call)
  }

  async function order(replaces: Hex = zeroHash): Promise<Order> {
    const sendBy = (await world.clock.nowSeconds()) + DAY
    const made = {
      recipientId: recipientIdOf(recipient),
      asset: token,
      assets: 100n * USD,
      amount: 1_300_000n,
      currency: currencyHex('KES'),
      rail: railHex('mobile'),
      provider: provider.address,
      payee: keccak256('0x02'),
      sendBy,
      answerBy: sendBy + 3 * DAY,
      replaces,
    }
    const { chainId } = manifest
    const contract = orders().address
    const signature = await privateKeyToAccount(initiator.privateKey).signTypedData(
      orderTypedData(chainId, contract, made),
    )
    const signed = { orderId: orderIdOf(chainId, contract, made), recipient, order: made, signature }
    await act(approver, 'payments.order', { orders: stringify({ chainId, contract, orders: [signed] }) })
    return made
  }

  before(async () => {
    world = await startRecords({ start: '2017-12-01T00:00:00Z' })
    ;({ manifest, token } = await deployNexus(clientFor(governor)))
    const officers = { provider: provider.address, initiator: initiator.address, approver: approver.address }
    manifest = { ...manifest, officers }
    for (const { address } of [investor, provider, cooperative, farmer, keeper])
      await mintTokens(clientFor(governor), { manifest, to: address, assets: 9_000n * USD })
    const offers = [{ terms: droughtTerms('2018-02-01', '2018-02-11'), premiumPercent: 5 }]
    const pool = {
      sources: { kisumu: null },
      asset: 'nxUSD',
      startsAt: '2018-01-01',
      complaintBond: 100n * USD,
      offers,
    }
    const { coverIds } = await openPool(clientFor(keeper), { manifest, pool, allowUnmeasured: true })
    coverId = coverIds[0] ?? '0x'
    const unfunded = await dutiesOf(keeper)
    expect(unfunded.map(({ kind, deadline }) => [kind, deadline])).to.deep.equal([
      ['holder.fundPool', seconds('2018-01-01')],
    ])
    const planned = await planDuty(chain(), investor.address, unfunded[0] ?? expect.fail(), { amount: '4000 nxUSD' })
    for (const call of planned.calls) await world.rpc.send(investor, call)
    expect(await dutiesOf(keeper), 'once the pool has capital').to.deep.equal([])
    await world.clock.moveTo(seconds('2018-01-02'))
    inbox = await world.rpc.client.readContract({
      ...orders(),
      functionName: 'accountOf',
      args: [recipientIdOf(recipient)],
    })
    list = createList(token, seconds('2020-01-01'), households)
    const purchase = { manifest, coverId, sumInsuredAssets: 200n * USD, allowUnmeasured: true }
    await buyCover(clientFor(farmer), purchase)
    await buyCover(clientFor(provider), { ...purchase, holder: inbox })
    const { holder } = await buyCover(clientFor(cooperative), { ...purchase, households: JSON.parse(listText(list)) })
    expect([await tasksOf(farmer), await tasksOf(initiator), await tasksOf(cooperative)]).to.deep.equal([[], [], []])

    // 10 mm pay half of each sum insured.
    await anchorReading(clientFor(keeper), { manifest, coverId, value: '10' })
    await settleCover(clientFor(keeper), { manifest, coverId })
    for (const owner of [inbox, holder]) await collect(clientFor(keeper), { manifest, coverId, owner })
  })
  after(() => world?.stop())

  it('tell a holder of her payout until she has it', async () => {
    expect(await dutiesOf(farmer)).to.have.length(1)
    expect((await dutiesOf(farmer))[0]).to.include({
      text: 'Collect 100 nxUSD',
      deadline: null,
      page: `#/cover/${coverId}`,
    })
    expect((await dutiesOf(farmer))[0]?.row[0]).to.equal(
      'Collect 100 nxUSD from the cover “Rain in the driest 10 days”',
    )
    const before = await balance(farmer.address)
    await act(farmer, 'holder.collect')
    expect((await balance(farmer.address)) - before).to.equal(100n * USD)
    expect(await tasksOf(farmer)).to.deep.equal([])
  })

  it('name the pool whose capital a depositor can collect', async () => {
    const [duty] = await dutiesOf(investor)
    expect(duty?.row[0]).to.match(/^Collect [\d,.]+ nxUSD from the pool “Rain in the driest 10 days”$/)
  })

  it('tell the buyer of a list when the claims of its households end', async () => {
    const sender = toSender({ chain: chain(), account: keeper.address })
    const { calls } = await planHouseholdPayouts(sender, list.terms, [
      { terms: list.terms, first: 0, entries: [], proof: [] },
    ])
    for (const call of calls.slice(0, -1)) await world.rpc.send(keeper, call) // opens it, and pays nobody
    const [duty] = await dutiesOf(cooperative)
    expect(duty).to.include({ text: 'Pay 100 nxUSD to the households of your list', deadline: seconds('2020-01-01') })
    await act(cooperative, 'holder.payHouseholds', { list: listText(list) })
    expect(await Promise.all(households.map(({ account }) => balance(account)))).to.deep.equal([25n * USD, 75n * USD])
    expect(await tasksOf(cooperative)).to.deep.equal([])
  })

  it('tell both officers of money without an order, also after the provider has left one lying', async () => {
    const waiting = [/^Sign orders for 100 nxUSD .*: 1$/, /^Approve orders for 100 nxUSD, .*: 1$/]
    for (const [n, officer] of [initiator, approver].entries())
      expect(`${await tasksOf(officer)}`).to.match(waiting[n] ?? /$^/)
    expect((await dutiesOf(approver))[0]?.row).to.deep.equal([
      'Approve payments of 100 nxUSD',
      'Nobody is paid until both officers have signed. People who wait: 1',
    ])
    const first = await order()
    expect(await tasksOf(initiator)).to.deep.equal([])
    await world.clock.moveTo(first.sendBy)
    expect(await tasksOf(approver)).to.deep.equal(['Take back orders that the provider has abandoned: 1'])
    expect((await dutiesOf(approver))[0]?.row).to.deep.equal([
      `Take back the payments that ${provider.address} has abandoned`,
      'Until then, 100 nxUSD stays in escrow, and the people are not paid.',
    ])
    await act(initiator, 'payments.recover')
    expect(`${await tasksOf(initiator)}`).to.match(waiting[0] ?? /$^/)
  })

  it('warn a provider a day before its silence costs the bond', async () => {
    const taken = await order()
    for (const call of depositCalls(manifest, provider.address, token, 100n * USD)) await world.rpc.send(provider, call)
    await world.rpc.send(provider, { ...orders(), functionName: 'markSent', args: [taken] })
    expect(await tasksOf(provider)).to.deep.equal([])
    await world.clock.moveTo(taken.answerBy - DAY)
    expect((await dutiesOf(provider))[0]).to.include({ kind: 'payments.answer', deadline: taken.answerBy })
    expect((await dutiesOf(provider))[0]?.row).to.deep.equal([
      'Say whether you have paid an order of 100 nxUSD',
      'Without your answer, your bond of 100 nxUSD goes to the commons.',
    ])
    await act(provider, 'payments.answer', { outcome: 'paid' })
    expect([await tasksOf(provider), await tasksOf(initiator)]).to.deep.equal([[], []])
  })
})
