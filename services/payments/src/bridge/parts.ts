import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { fiatOrdersAbi } from '@nexus/chain/abi/FiatOrders'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { connectChain } from '@nexus/runtime/chain/chain'
import { createRegistry } from '@nexus/runtime/evidence-registry/registry'
import { httpTransport } from '@nexus/runtime/http/transport'
import type { openKey } from '@nexus/runtime/keys/keystore'
import type { Call } from '@nexus/runtime/sender/calls'
import { createRetries } from '@nexus/runtime/sender/retries'
import { createSender } from '@nexus/runtime/sender/sender'
import { createSubmit } from '@nexus/runtime/sender/submit'
import type { Clock } from '@nexus/runtime/service/clock'
import type { Frame } from '@nexus/runtime/service/frame'
import type { Log } from '@nexus/runtime/service/log'
import type { Hex } from 'viem'
import type { BridgeConfig } from '../formats/config/bridge.ts'
import type { Template } from '../formats/template.ts'
import { paysVouchers, readTemplate } from '../formats/template.ts'
import { openScreening } from '../people/sanctions/screening.ts'
import { mayStart } from '../policies/premiums/buy.ts'
import { ledgerHistory } from '../store/history.ts'
import { requireFirstAccount } from '../store/onchain/former-accounts.ts'
import { orderOfPayment, withReturnedOrders } from '../store/orders.ts'
import { railView } from '../store/transfers.ts'
import { voucherRail } from '../transfers/cash/rail.ts'
import { openDelivery } from '../transfers/rail/delivery.ts'
import { fileRail } from '../transfers/rail/files.ts'
import { reportDecisions, reportUnreadable } from './alarms.ts'
import { bookRail } from './book/rail.ts'
import { guardBook } from './payees/bridge.ts'
import { openWitness } from './payees/witness.ts'
import { createReportClock } from './report-clock.ts'
import { createScreen } from './screen.ts'
import { openStores, type Stores } from './stores.ts'

type Keeper = Pick<Frame, 'keep'>

interface Deps {
  account: Awaited<ReturnType<typeof openKey>>['account']
  clock: Clock
  log: Log
}

function openRail({ keep }: Keeper, config: BridgeConfig, { store, vault, terms }: Stores, template: Template) {
  const { folder } = config.payments
  const accountOf = (payment: string) => {
    const known = orderOfPayment(store, payment)
    return known && vault.get(known.order.payee)?.to
  }
  const exchange = { template, purpose: config.purpose, folder, accountOf }
  const watched = { ...exchange, onDecisions: reportDecisions, onUnreadable: reportUnreadable }
  if (!terms) {
    const rail = paysVouchers(template) ? voucherRail(store, watched) : fileRail(store, watched)
    return { rail, history: ledgerHistory(store), witness: undefined }
  }
  const witness = keep('answers', openWitness(railView(store), exchange))
  const rail = witness.guardRail(bookRail(store, vault, terms, { ...watched, beforeFile: witness.expect }))
  return { rail, history: witness.history, witness }
}

export function openParts(
  { keep, life }: Keeper & Partial<Frame>,
  config: BridgeConfig,
  { account, clock, log }: Deps,
) {
  const { chainId, fiatOrders, payoutRuns, fromBlock } = config.chain
  const template = readTemplate(config.payments.template)
  const { formerAccounts } = config
  const address = requireFirstAccount(config, account.address)
  const stores = openStores({ keep }, config, { address, template, clock, log })
  const { own, store, vault, calls, seals } = stores
  const chain = connectChain(config.chain, undefined, { log, signal: life?.signal })
  const provider = account.address.toLowerCase() as Hex // still hex
  const registry = createRegistry(chain, store, { address: config.chain.registry, fromBlock, log })
  const { rail, history, witness } = openRail({ keep }, config, stores, template)
  const screening = template.screening === undefined ? undefined : keep('screening', openScreening(template.screening))
  const screen = screening && createScreen(store, screening, () => clock.nowMs())
  const reportClock = createReportClock(chainId)
  const delivery = keep(
    'delivery',
    openDelivery(config.payments, log, undefined, withReturnedOrders(history, store), reportClock.nowMs),
  )
  const signing = { client: chain.client, chainId, contract: fiatOrders }
  const guard =
    witness &&
    guardBook({
      store,
      own,
      vault,
      witness,
      chain: signing,
      payoutRuns,
      officers: config.premiums,
      provider,
      formerAccounts,
      log,
    })
  const errors = [...fiatOrdersAbi, ...payoutRunsAbi, ...evidenceRegistryAbi, ...coverPoolsAbi]
  const sender = createSender({
    chain,
    account,
    calls,
    clock,
    log,
    config: config.transactions,
    errors,
    mayStart(key) {
      if (!mayStart({ store, calls, clock, seals, replica: stores.replica }, key)) return false
      guard?.anchorPurchase(key)
      return true
    },
  })
  const queue = createSubmit(
    sender,
    createRetries(clock, config.retryMs, () => false),
  )
  /** Each call is made once. The book shows it later, when it is permanent. */
  const submit = (call: Call) => {
    const last = sender.get(call.key)
    if (last?.state !== 'confirmed' || !last.success) queue(call)
  }
  const isUnderWay = (key: string) => ['queued', 'sent', 'mined'].includes(sender.get(key)?.state ?? '')
  const transport = keep('transport', httpTransport(config.tls))
  return {
    ...stores,
    config,
    account,
    provider,
    clock,
    log,
    template,
    chain,
    registry,
    rail,
    witness,
    screen,
    delivery,
    reportClock,
    guard,
    sender,
    submit,
    isUnderWay,
    transport,
  }
}
export type Parts = ReturnType<typeof openParts>
