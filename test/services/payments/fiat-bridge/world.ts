import path from 'node:path'
import type { Hex } from '@nexus/kit/canonical'
import { bridgeMigrations } from '@nexus/payments/bridge/migrations'
import { type OrderCallName, type PayDeps, payOrders } from '@nexus/payments/bridge/single-orders/pay'
import { currencyHex, type Order, railHex } from '@nexus/payments/formats/orders/order'
import { paysVouchers, type Template } from '@nexus/payments/formats/template'
import { openVault } from '@nexus/payments/people/vault/vault'
import { addOrder, applyEvent, orderOfPayment } from '@nexus/payments/store/orders'
import { openStore, type Store } from '@nexus/runtime/database/sqlite'
import { silentLog } from '@nexus/runtime/service/log'
import { reportDecisions, reportUnreadable } from '../../../../services/payments/src/bridge/alarms.ts'
import { voucherRail } from '../../../../services/payments/src/transfers/cash/rail.ts'
import { fileRail } from '../../../../services/payments/src/transfers/rail/files.ts'
import { settings } from '../iso20022/bank-world.ts'

export const NOW = 1_800_000_000
const asset: Hex = `0x${'a5'.repeat(20)}`
export const bankFolder = (folder: string): string => path.join(folder, 'bank')
export const word = (n: number): Hex => `0x${n.toString(16).padStart(64, '0')}`

/** An order of a token with six decimals, worth 100 cents. */
export const orderOf = (n: number, payee: Hex, over: Partial<Order> = {}): Order => ({
  recipientId: word(n),
  asset,
  assets: BigInt(n + 100) * 10_000n,
  amount: BigInt(n + 100),
  currency: currencyHex('EUR'),
  rail: railHex('iso20022'),
  provider: asset,
  payee,
  sendBy: NOW + 86_400,
  answerBy: NOW + 30 * 86_400,
  replaces: word(0),
  ...over,
})

/** A bridge without a chain: what it has the contract called for takes effect after each pass. */
export function openWorld(
  folder: string,
  template: Template = settings,
  store: Store = openStore(path.join(folder, 'bridge.db'), bridgeMigrations),
) {
  const vault = openVault(path.join(folder, 'payees'), path.join(folder, 'key'))
  const accountOf = (payment: string) => vault.get(orderOfPayment(store, payment)?.order.payee ?? '0x')?.to
  const openRail = paysVouchers(template) ? voucherRail : fileRail
  const rail = openRail(store, {
    onDecisions: reportDecisions,
    onUnreadable: reportUnreadable,
    template,
    purpose: 'flood',
    folder: bankFolder(folder),
    accountOf,
  })
  const calls: string[] = []
  const options: Partial<Pick<PayDeps, 'screen' | 'fresh' | 'isCalled' | 'bondSeconds'>> = {}
  const events = {
    markSent: 'OrderSent',
    reportPaid: 'PaymentReported',
    giveBack: 'OrderReturned',
    releaseBond: 'BondReleased',
  }
  return {
    store,
    vault,
    rail,
    calls,
    options,
    add: (n: number, order: Order) =>
      addOrder(store, { orderId: word(n), paymentId: `N${`${n}`.padStart(19, '0')}`, order, since: NOW }),
    async work(): Promise<void> {
      const made: [OrderCallName, Hex][] = []
      await payOrders({
        store,
        vault,
        rail,
        log: silentLog,
        nowSeconds: () => NOW,
        ...options,
        accepts: [{ asset, decimals: 6, rate: '1' }],
        call: (step, { orderId }) => made.push([step, orderId]),
      })
      store.atomically(() => {
        for (const [step, orderId] of made) applyEvent(store, events[step], orderId, NOW)
      })
      calls.push(...made.map(([step, orderId]) => `${step} ${Number(orderId)}`))
    },
    close: () => store.close(),
  }
}
