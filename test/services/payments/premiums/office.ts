/** A seller in this process: its book, journal, routes and loops, with pawaPay's sandbox. A model stands for the pools; premiums.test.ts has the real ones. */

import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { WAD } from '@nexus/kit/bigint'
import { formula } from '@nexus/kit/formula'
import { accounts } from '@nexus/practice/local/accounts'
import { servePawaPay } from '@nexus/practice/sandbox/pawapay'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { createServer } from '@nexus/runtime/http/server'
import { httpTransport } from '@nexus/runtime/http/transport'
import { systemClock } from '@nexus/runtime/service/clock'
import { createLog, silentLog } from '@nexus/runtime/service/log'
import { createMetrics } from '@nexus/runtime/service/metrics'
import { concat, decodeFunctionData, type Hex, maxUint256, pad, toHex, zeroAddress, zeroHash } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { readTemplate } from '../../../../services/payments/src/formats/template.ts'
import { openReplica } from '../../../../services/payments/src/people/replica/replica.ts'
import { bookVault } from '../../../../services/payments/src/people/vault/book-vault.ts'
import { openBook } from '../../../../services/payments/src/people/vault/set-up-book.ts'
import { createVaultKey } from '../../../../services/payments/src/people/vault/vault.ts'
import { completePolicies } from '../../../../services/payments/src/policies/complete.ts'
import { openBridgeJournal } from '../../../../services/payments/src/policies/journal.ts'
import { createPublisher } from '../../../../services/payments/src/policies/local-currency/publish.ts'
import { admitSales } from '../../../../services/payments/src/policies/premiums/admit.ts'
import { buyCovers, mayStart } from '../../../../services/payments/src/policies/premiums/buy.ts'
import { connectSales } from '../../../../services/payments/src/policies/premiums/client.ts'
import type { SellerDeps } from '../../../../services/payments/src/policies/premiums/deps.ts'
import { followMoney } from '../../../../services/payments/src/policies/premiums/money.ts'
import { createPurchaseFollower } from '../../../../services/payments/src/policies/premiums/purchases.ts'
import { createQueue, serveSales } from '../../../../services/payments/src/policies/premiums/routes.ts'
import { openSeals } from '../../../../services/payments/src/policies/seals.ts'
import { type ListRequest, readSaleList, sellList } from '../../../../services/payments/src/policies/sell-list.ts'
import { openStorage } from '../../../../services/payments/src/store/journal/storage.ts'
import { openLedger } from '../../../../services/payments/src/store/ledger.ts'
import { openPremiums } from '../../../../services/payments/src/transfers/connections/capabilities.ts'
import { readConnection } from '../../../../services/payments/src/transfers/connections/connection.ts'

export const [EAST, WEST] = [toHex(1, { size: 32 }), toHex(2, { size: 32 })]
const TOKEN = 'a token of the test'

/** Two places. A cover costs 10 %, of which a sponsor pays half. @param raw any transaction of the seller */
function modelPools(raw: Hex) {
  const held = new Map<string, bigint>()
  const balanceOf = (holder: string, cover: bigint) => held.get(`${holder.toLowerCase()} ${cover}`) ?? 0n
  const sent = new Map<string, { data: Hex; state: string; success?: boolean }>()
  const state = { sale: 'open', losesNext: false, onCheck: async (): Promise<unknown> => undefined }
  const read = async (coverId: Hex) => ({
    coverId,
    sale: state.sale,
    untrustedDocument: { name: 'Maize', parts: [], place: { name: coverId === EAST ? 'East' : 'West' } },
    pool: { poolId: zeroHash, readAt: 0, asset: { address: zeroAddress, symbol: 'USD', decimals: 6 } },
    parts: [
      {
        fallbacks: [],
        windowStartsAt: 20_000,
        windowEndsAt: 30_000,
        formula: formula('up', 0, [{ x: 90n, below: 0n, at: WAD, above: WAD }]),
      },
    ],
    basket: null,
    maxPayoutWad: WAD,
    premiumPpm: 100_000,
    subsidy: { bps: 5_000 },
    capacityAssets: 10n ** 15n,
    saleEndsAt: 10_000,
    windowStartsAt: 20_000,
    windowEndsAt: 30_000,
  })
  const views: Record<string, (...args: never[]) => unknown> = {
    multicall: (calls: Hex[]) => calls.map(call => pad(`0x${call.slice(-40)}`)),
    allowance: () => maxUint256,
    balanceOf: (holder: Hex, cover?: bigint) => (cover ? balanceOf(holder, cover) : maxUint256),
    balanceOfBatch: (holders: Hex[], [cover = 0n]: bigint[]) => holders.map(holder => balanceOf(holder, cover)),
  }
  const client = {
    readContract: async ({ functionName, args }: { functionName: string; args: never[] }) =>
      views[functionName]?.(...args),
    getBlock: async () => ({ number: 9n, hash: zeroHash, timestamp: 0n, baseFeePerGas: 1n }),
    // The probe of gas costs, as a chain under Prague's rules answers it.
    request: async () => concat([2_107, 22_108, 32_030, 52_030].map(gas => toHex(gas, { size: 32 }))),
    getBalance: async () => maxUint256,
    estimateMaxPriorityFeePerGas: async () => 1n,
    getTransactionCount: async () => 1,
    getTransactionReceipt: async ({ hash }: { hash: string }) =>
      sent.get(hash)?.success ? { status: 'success' } : null,
  }
  const parts = {
    offers: {
      read,
      recent: read,
      listPool: () => Promise.all([EAST, WEST].map(read)),
      check: () => state.onCheck().then(() => []),
    },
    network: { client, manifest: { chainId: 31_337, fiatOrders: zeroAddress, contracts: { CoverPools: zeroAddress } } },
    chain: { client, config: { chainId: 31_337, confirmations: 1 } },
    sender: {
      submit: ({ key, data }: { key: string; data: Hex }) =>
        sent.get(key)?.state === 'queued' || sent.set(key, { data, state: 'queued' }),
    },
    calls: {
      get: (key: string) => sent.get(key),
      attemptsOf: (key: string) => (sent.get(key)?.state === 'mined' ? [{ nonce: 0, hash: key, raw }] : []),
    },
  }
  function mine(deps: SellerDeps): void {
    for (const [key, call] of sent) {
      if (call.state !== 'queued') continue
      call.state = mayStart(deps, key) ? 'mined' : 'dropped'
      call.success = call.state === 'mined' && !state.losesNext
      state.losesNext = false
      const { functionName, args } = decodeFunctionData({ abi: coverPoolsAbi, data: call.data })
      if (!call.success || functionName !== 'buyMany') continue
      const [cover, sums, holders] = args
      for (const [n, holder] of holders.entries())
        held.set(`${holder.toLowerCase()} ${cover}`, balanceOf(holder, cover) + (sums[n] ?? 0n))
    }
  }
  /** Each holder's cover in shillings, at 125 a token, from the smallest. */
  const covers = (cover: Hex = EAST) =>
    [...held]
      .flatMap(([key, assets]) => (key.endsWith(` ${BigInt(cover)}`) ? Number(assets) / 8_000 : []))
      .sort((a, b) => a - b)
  return { parts, state, mine, covers }
}

/**
 * @param databaseUrl in place of a book in SQLite
 * @param hasReplica without one, only the journal guards a restore
 */
export async function openOffice(databaseUrl?: string, { hasReplica = false, country = 'KE' } = {}) {
  const template = readTemplate(`pawapay:${country}`)
  const market = { country, currency: template.currency }
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-policies-'))
  const file = (name: string) => path.join(folder, name)
  const pawapay = await servePawaPay(TOKEN, 0, undefined, { country })
  writeFileSync(file('token'), TOKEN, { mode: 0o600 })
  writeFileSync(file('pawapay.json'), JSON.stringify({ url: pawapay.url, tokenFile: 'token', pawapay: {} }))
  const vault = { folder: file('vault'), keyFile: file('key') }
  createVaultKey(vault.keyFile)
  const transport = httpTransport()
  const account = privateKeyToAccount(accounts.providers.phones.privateKey)
  const pools = modelPools(await account.signTransaction({ chainId: 31_337, maxFeePerGas: 1n }))
  const own = openLedger(null)
  let nowMs = Date.UTC(2027, 1, 1)
  const clock = { ...systemClock, nowMs: () => nowMs++ }

  async function start() {
    const store = openBridgeJournal(
      openBook({ vault, book: databaseUrl ?? file('book') }),
      { vault },
      'secret',
      silentLog,
    )
    const buyers = bookVault(store, vault)
    const replica = hasReplica
      ? openReplica({ store, vault: buyers, log: silentLog }, databaseUrl ?? file('book'))
      : undefined
    const common = { ...market, store, clock, log: silentLog }
    const deps = {
      ...common,
      ...pools.parts,
      account: account.address,
      seals: openSeals(own, store),
      buyers,
      replica,
      provider: openPremiums(readConnection(file('pawapay.json')), template, {
        transport,
        clock: clock.nowMs,
      }),
      rates: createPublisher({ ...common, account, chainId: 31_337, copies: openStorage(file('rates'), 'rates') }),
      transactions: { mostGweiPerGas: 500 },
      config: {
        offers: [{ pool: zeroHash, rate: '125' }],
        initiator: accounts.officer.address,
        approver: accounts.manager.address,
        sms: { seller: 'Shamba', ask: '0800 720 600', language: 'en' },
        maxSubsidised: '10000',
        confirmMs: 1,
        requestMs: 1e9,
        buyMs: 1e9,
        lateMs: 1e9,
      },
    } as unknown as SellerDeps // the model has what selling uses of a chain
    const server = createServer(createLog('seller', 'error'), createMetrics('test'), {
      mostBodyBytes: 4_096,
      requestTimeoutMs: 300_000,
      mostConnections: 8,
      readiness: () => ({ ready: true }),
    })
    serveSales(server, deps, TOKEN, createQueue(), () => {})
    const url = await server.listen({ host: '127.0.0.1', port: 0 })
    const client = connectSales(transport, url, file('token'))
    return { deps, store, replica, url, client, stop: () => server.close().then(store.close) }
  }

  async function copyBook(from: string, to: string): Promise<void> {
    await office.stop()
    rmSync(file(to), { recursive: true, force: true })
    cpSync(file(from), file(to), { recursive: true })
    Object.assign(office, await start())
  }

  const office = {
    ...(await start()),
    pawapay,
    template,
    own,
    file,
    pools,
    vault,
    tokenFile: file('token'),
    backUp: () => copyBook('book', 'backup'),
    restore: () => copyBook('backup', 'book'),
    loseJournal: () => rmSync(file('key.journal'), { recursive: true }),
    sell(
      rows: readonly string[],
      more: Partial<ListRequest> = {},
      header = 'id,name,national id,phone,district,amount',
    ) {
      const request = { consent: 'forms', by: 'Olive', cooperative: 'hill', ...more }
      const bytes = Buffer.from([header, ...rows].join('\n'))
      const list = readSaleList(vault.folder, bytes, market, {
        cooperative: request.cooperative,
        columns: header.startsWith('id') ? { person: 'id' } : {},
      })
      return sellList(office.client, list, request)
    },
    /** Asks the phones, and hears the provider. It buys nothing. */
    async collect(passes = 3): Promise<void> {
      for (const cover of [EAST, WEST]) await admitSales(office.deps, cover)
      for (let n = 0; n < passes; n++) {
        nowMs += 7 * 3_600_000
        await followMoney(office.deps)
      }
      nowMs += 1_000
    },
    async settle(): Promise<void> {
      await office.collect()
      for (const cover of [EAST, WEST]) await buyCovers(office.deps, cover)
      pools.mine(office.deps)
      await createPurchaseFollower(office.deps)()
      await office.collect()
      await completePolicies(office.deps)
    },
    /** What a phone paid (positive) and got back, in shillings, by pawaPay's books. */
    moves: (phone: string) =>
      pawapay.wallet.entries.filter(one => one.phone === `254${phone.slice(1)}`).map(({ cents }) => cents / 100),
    async close(): Promise<void> {
      await Promise.all([office.stop(), pawapay.close()])
      transport.close()
      own.close()
      for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
      rmSync(folder, { recursive: true })
    },
  }
  return office
}
export type Office = Awaited<ReturnType<typeof openOffice>>
