/** A selling bridge with the real pools, PayoutRuns and the operators' list stores. */
import { cpSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { deposit, fundSubsidy, openPool } from '@nexus/lib/actions'
import { readBridgeConfig } from '@nexus/payments/formats/config/bridge'
import { connectSales } from '@nexus/payments/policies/premiums/client'
import { accounts } from '@nexus/practice/local/accounts'
import { seconds, USD } from '@nexus/practice/local/scenario'
import { suite } from '@nexus/practice/local/suite'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { httpTransport } from '@nexus/runtime/http/transport'
import { systemClock } from '@nexus/runtime/service/clock'
import { createLog, silentLog } from '@nexus/runtime/service/log'
import { type Hex, keccak256, parseEther, toHex } from 'viem'
import { MEMBERS } from '../../../../services/cover/src/runs/formats.ts'
import { loadList, recordsOf } from '../../../../services/cover/src/runs/list.ts'
import { readLists } from '../../../../services/cover/src/runs/stores.ts'
import { type Running, startBridge } from '../../../../services/payments/src/bridge/bridge.ts'
import { recipientKeys } from '../../../../services/payments/src/people/vault/entry.ts'
import type { SalesRequest } from '../../../../services/payments/src/policies/premiums/sales-request.ts'
import { startListStores } from '../../../support/list-stores.ts'
import { eventually } from '../../../support/process.ts'
import { startRecords } from '../../cli/records.ts'
import { droughtTerms, poolHelpers } from '../../lib/pool-fixtures.ts'
import { forkChain } from './relays.ts'
import { openSeller, poolsOn, rival, seller } from './seller.ts'

/** Of each offer. */
export const CAPACITY = 100_000n * USD
export const phoneOf = (member: number) => `2547${100_000 + member}50`

/** Each offer costs 5 %. A sponsor pays 60 % of the last one's premium. */
export async function startGroupWorld(offerCount: number) {
  const world = await startRecords({ start: '2017-12-01T00:00:00Z' })
  const { manifest, rpc } = world
  const { operators } = accounts
  const pools = poolsOn(rpc, world)
  await pools.mint(rival.address, 20n * CAPACITY)
  await pools.mint(seller.address, CAPACITY)
  await suite(rpc, manifest).announceCommittee(operators.map(({ address }) => keccak256(address)))
  const day = (n: number) => new Date(Date.UTC(2018, 1, 1 + n)).toISOString().slice(0, 10)
  const offers = Array.from({ length: offerCount }, (_, n) => ({
    terms: droughtTerms(day(n), day(n + 10)),
    premiumPercent: 5,
    cancelFeePercent: 0,
    maxPercent: 10,
    reportDays: 30,
    ...(n === offerCount - 1 && { sponsor: { account: rival.address, percent: 60 } }),
  }))
  const client = poolHelpers(world).clientFor(rival)
  const pool = { sources: { kisumu: null }, asset: 'nxUSD', startsAt: seconds('2018-01-01'), complaintBond: 0n, offers }
  const { poolId, coverIds } = await openPool(client, { manifest, allowUnmeasured: true, pool })
  await deposit(client, { manifest, poolId, assets: 10n * CAPACITY })
  await fundSubsidy(client, { manifest, coverId: coverIds.at(-1) ?? '0x', seller: seller.address, assets: CAPACITY })
  await pools.approve()
  await world.clock.moveTo(seconds('2018-01-02'))
  const stores = await startListStores(
    manifest,
    operators.map(({ privateKey }) => privateKey),
    [seller.address],
  )
  return { ...world, coverIds, stores, stop: () => stores.close().then(world.stop) }
}
export type GroupWorld = Awaited<ReturnType<typeof startGroupWorld>>

let sellers = 0

/** On its own copy of the chain, at 125 KES a token. @param more settings of `premiums` */
export async function openGroupSeller(world: GroupWorld, more: object = {}) {
  const { manifest, stores } = world
  const fork = await forkChain(world)
  await fork.request('hardhat_setBalance', seller.address, toHex(parseEther('10')))
  await fork.request('evm_mine') // a copy makes no call in the block at which it began
  const offers = world.coverIds.map(cover => ({ cover, name: 'Maize', rate: '125' }))
  const shop = await openSeller(world, {
    name: `seller-${++sellers}`,
    rpcUrl: fork.url,
    offers,
    listStores: stores.urls,
    shop: {},
    more,
  })
  const transport = httpTransport()
  const lists = readLists({ publicStores: stores.urls })
  let bridge: Running | undefined
  const client = () => connectSales(transport, `${bridge?.url}`, shop.file('sales.token'))

  /** In this process. @param edit changes its configuration for this start */
  async function start(edit = (_: Record<'chain' | 'premiums', Record<string, unknown>>) => {}, clock = systemClock) {
    const config = JSON.parse(readFileSync(shop.file('bridge.json'), 'utf8'))
    edit(config)
    shop.write('edited.json', config)
    const log = process.env['DEBUG'] ? createLog('bridge', 'warn') : silentLog
    bridge = await startBridge(readBridgeConfig(shop.file('edited.json')), { clock, log })
  }
  async function stop(): Promise<void> {
    await bridge?.stop()
    bridge = undefined
  }

  /** By the chain's events and the operators' lists. */
  async function batches() {
    const runs = { address: manifest.payoutRuns ?? '0x', abi: payoutRunsAbi } as const
    const events = await fork.rpc.client.getContractEvents({
      ...runs,
      eventName: 'Enrolled',
      fromBlock: 0n,
      strict: true,
    })
    return Promise.all(
      events.map(async ({ args: { coverId, members } }) => {
        const leaves = [...recordsOf(MEMBERS, await loadList(lists, members.hash))]
        return leaves.map(({ member, assets }) => ({ member, coverId, coverAssets: assets }))
      }),
    )
  }

  async function post(route: string, body: object) {
    const request = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }
    // On a busy machine the server closes the connection before it answers. The ticket makes a repetition safe.
    return (
      await eventually(`an answer of /shop/${route}`, () => fetch(`${bridge?.url}/shop/${route}`, request))
    ).json()
  }
  const ticketOf = (member: number) => toHex(member, { size: 16 })

  return {
    fork,
    shop,
    start,
    stop,
    client,
    batches,
    async readLeaves() {
      const leaves = Map.groupBy((await batches()).flat(), ({ member }) => member)
      const keyOf = recipientKeys(shop.file('.nexus/payees.key'))
      return (person: string) => leaves.get(keyOf(person)) ?? []
    },
    /** An officer sells each member this sum. */
    sell(cover: Hex, members: readonly number[], shillings: number, request: Partial<SalesRequest> = {}) {
      const buyers = members.map(n => ({
        person: `F-${n}`,
        phone: `+${phoneOf(n)}`,
        sumAmount: BigInt(shillings * 100),
      }))
      // A row whose lookup fails starts no sale, and the officer is told to repeat the request.
      return eventually('an outcome for each row', async () => {
        const outcomes = await client().start({ cover, buyers, consent: 'forms', by: 'Olive', ...request })
        for (const one of outcomes) if (one.kind === 'unknown') throw new Error(one.problem)
        return outcomes
      })
    },
    /** She insures 1,000 KES on the web. */
    order: (cover: Hex, member: number) =>
      post('orders', {
        cover,
        phone: `+${phoneOf(member)}`,
        sumAmount: '100000',
        priceAmount: '5000',
        language: 'en',
        ticket: ticketOf(member),
      }),
    status: (member: number) => post('status', { ticket: ticketOf(member) }),
    reach: (state: 'covered' | 'refunded' | 'unclear', count: number) =>
      eventually(`${count} sales to be ${state}`, async () => {
        const { sales } = await client().summary()
        if (sales[state] !== count) throw new Error(`there are ${JSON.stringify(sales)}`)
        return true
      }),
    textTo: (member: number, part: string) =>
      eventually(
        `the text "${part}"`,
        async () => shop.texts().find(({ to, text }) => to === `+${phoneOf(member)}` && text.includes(part))?.text,
      ),
    /** Of the whole disk, so the journal knows no more than the book. @returns the function that restores it */
    async backUp() {
      const backup = `${shop.file('.')}-backup`
      await stop()
      cpSync(shop.file('.'), backup, { recursive: true })
      await start()
      return async ({ keepsJournal = false } = {}) => {
        await stop()
        const journal = '.nexus/payees.key.journal'
        if (keepsJournal) cpSync(shop.file(journal), `${backup}/${journal}`, { recursive: true })
        for (const name of readdirSync(shop.file('.'))) rmSync(shop.file(name), { recursive: true })
        cpSync(backup, shop.file('.'), { recursive: true })
        await start()
      }
    },
    async close(): Promise<void> {
      await stop()
      await shop.close()
      await fork.close()
      transport.close()
      for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
    },
  }
}
export type GroupSeller = Awaited<ReturnType<typeof openGroupSeller>>
