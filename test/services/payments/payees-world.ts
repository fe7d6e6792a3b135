import { mintTokens } from '@nexus/lib/testing'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { erc20Abi, type Hex } from 'viem'
import { writeContract } from 'viem/actions'
import { guardBook } from '../../../services/payments/src/bridge/payees/bridge.ts'
import { type OrderCallName, type PayDeps, payOrders } from '../../../services/payments/src/bridge/single-orders/pay.ts'
import { recipientIdOf } from '../../../services/payments/src/formats/orders/order.ts'
import { bookVault } from '../../../services/payments/src/people/vault/book-vault.ts'
import { openBook } from '../../../services/payments/src/people/vault/set-up-book.ts'
import { listPending } from '../../../services/payments/src/store/batches.ts'
import { openLedger } from '../../../services/payments/src/store/ledger.ts'
import { readOrders } from '../../../services/payments/src/store/onchain/chain.ts'
import { ordersAt } from '../../../services/payments/src/store/onchain/contract.ts'
import { signingChain } from '../../../services/payments/src/store/onchain/signature.ts'
import { addOrder, applyEvent, type OpenedOrder, orderOf } from '../../../services/payments/src/store/orders.ts'
import { railOf } from '../../../services/payments/src/transfers/rail/files.ts'
import type { Transfer } from '../../../services/payments/src/transfers/rail/rail.ts'
import { openDesk, type TestBrowser } from './desk-world.ts'
import type { startPayouts } from './payouts-world.ts'
import { programme } from './programme-world.ts'

export type Chain = Awaited<ReturnType<typeof startPayouts>>

export async function depositBonds({ client, manifest, terms }: Chain): Promise<void> {
  const [assets, asset, orders] = [10n ** 12n, terms.asset.address, ordersAt(manifest)]
  const from = { account: terms.provider, chain: null }
  await mintTokens(client, { manifest, to: terms.provider, assets })
  await writeContract(client, {
    ...from,
    address: asset,
    abi: erc20Abi,
    functionName: 'approve',
    args: [orders.address, assets],
  })
  await writeContract(client, { ...from, ...orders, functionName: 'deposit', args: [asset, terms.provider, assets] })
}

/** A book with Ann and Ben, its desk, and a bridge's passes over it. The rail only notes what it gets. */
export async function openPayees(w: Chain, dollars: number, terms = w.terms) {
  const p = w.newProgramme(true, terms)
  const store = openBook({ vault: p.own.files, book: `${p.folder}/book` })
  const vault = bookVault(store, p.own.files)
  await p.register(['1,Ann Moraa,0712345021', '2,Ben Kiptoo,0712345022'], dollars)
  programme(store).rate('1 USD = 129.50 KES', new Date().toISOString().slice(0, 10))
  const desk = openDesk(store, p.settings)
  const [officer, approver] = [await desk.logIn('Olive', 'officer'), await desk.logIn('Peter', 'approver')]
  const chain = signingChain(w.network)
  const own = openLedger(null)
  const startGuard = () =>
    guardBook({ store, own, vault, chain, officers: terms, provider: terms.provider, log: silentLog })
  let guard = startGuard()
  await guard.beginPass()
  const newest = (person = '1') => vault.entries(person).at(-1) ?? expect.fail(person)
  const account = (person = '1') => recipientIdOf({ ...terms, id: vault.recipientKey(person) })
  const transfers: Transfer[] = []

  async function pass(screen?: PayDeps['screen'], more: Partial<PayDeps> = {}): Promise<void> {
    const since = Math.floor(Date.now() / 1_000)
    for (const { orderId, order } of (await readOrders(w.network)).values()) {
      const row = store.get<{ paymentId: string }>('SELECT paymentId FROM payout_orders WHERE orderId = ?', orderId)
      if (row && !orderOf(store, orderId)) addOrder(store, { orderId, order, since, ...row })
    }
    const calls: [OrderCallName, OpenedOrder][] = []
    await guard.beginPass()
    await payOrders({
      ...guard,
      ...more,
      store,
      vault,
      screen,
      rail: {
        name: railOf(terms.template),
        currency: 'KES',
        check: () => null,
        refresh: () => 0,
        ask: () => ({ kind: 'unknown' }),
        send: async some => void transfers.push(...some),
      },
      accepts: [{ asset: terms.asset.address, decimals: 6, rate: '130' }],
      nowSeconds: () => since,
      call: (step, known) => calls.push([step, known]),
      log: silentLog,
    })
    for (const [functionName, { orderId, order }] of calls) {
      await writeContract(w.client, {
        ...ordersAt(w.manifest),
        functionName,
        args: [order],
        account: terms.provider,
        chain: null,
      })
      applyEvent(store, functionName === 'markSent' ? 'OrderSent' : 'OrderReturned', orderId, since)
    }
  }

  /** What a page asks of the wallet. */
  async function readRequest(browser: TestBrowser, page: string) {
    const { body } = await browser.get(page)
    const path = /data-requests="(.*?)\/requests"/.exec(body)?.[1] ?? expect.fail(body)
    const [signer, typed]: [Hex, string] = (await browser.get(`${path}/requests`)).json().requests[0].params
    return { path, signer, typed }
  }

  async function prepare(): Promise<number> {
    await desk.background.run()
    const { body } = await officer.post('/payouts', { rate: '129.50' })
    const number = listPending(store, 'imported')[0] ?? expect.fail(body)
    await w.useWallet(officer, number, 'sign')
    return number
  }

  return {
    ...p,
    store,
    bridgeStore: own,
    vault,
    chain,
    desk,
    officer,
    approver,
    newest,
    account,
    pass,
    prepare,
    readRequest,
    guard: () => guard,
    restart() {
      guard = startGuard()
    },
    edit: async (step: string, fields = {}, person = '1') =>
      (await officer.post(`/payees/${newest(person).payee}/${step}`, fields)).body,
    async sign(browser = approver, page = '/payee-changes', other?: Hex) {
      const { path, signer, typed } = await readRequest(browser, page)
      const signatures = `${await w.wallet.request({ method: 'eth_signTypedData_v4', params: [other ?? signer, typed] })}`
      return (await browser.post(`${path}/sign`, { signatures })).body
    },
    async order(): Promise<void> {
      await w.useWallet(approver, await prepare(), 'approve')
      await desk.background.run()
    },
    /** The last digits of the numbers that the rail has got since. */
    async pay(screen?: PayDeps['screen'], more?: Partial<PayDeps>): Promise<string[]> {
      await pass(screen, more)
      await pass(screen, more)
      return transfers
        .splice(0)
        .map(({ payee }) => payee.to.slice(-2))
        .sort()
    },
    async verdict(payee = newest().payee, person = '1') {
      await guard.beginPass()
      return guard.checkPayee({ recipientId: account(person), payee }).kind
    },
    async close() {
      await desk.server.close()
      store.close()
      own.close()
    },
  }
}
