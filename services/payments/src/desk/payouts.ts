import { inputError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import { followOrders } from '../payouts/follow.ts'
import { type OwedPayout, type PayoutTerms, readOwedPayouts } from '../payouts/owed.ts'
import { listBlockedBatches } from '../payouts/prepare.ts'
import { relayOrders, sharePayees } from '../payouts/relay.ts'
import { shareChecks } from '../people/register/checks.ts'
import { shareExclusions, syncRegister } from '../people/register/sync.ts'
import { recordAccepts } from '../policies/local-currency/rate-rule.ts'
import { listPending } from '../store/batches.ts'
import { IS_TRANSFERRED } from '../store/transfers.ts'
import { readConfirmedSequence } from './escrow.ts'
import type { Settings } from './settings.ts'

/** What the last round found on chain. Without `found`, nothing is known. */
export interface ChainContact {
  found?: { terms: PayoutTerms; owed: OwedPayout[]; blockedBatches?: number[] }
  confirmedSequence?: number | undefined
  problems: string[]
}

/** @throws NexusError `no-such-page` */
export async function connectPayouts(store: Store, { payouts }: Settings) {
  if (!payouts) throw inputError('no-such-page', 'this desk follows no chain: add "payouts" to its configuration')
  const vault = payouts.openVault()
  await syncRegister(store, vault)
  const connected = await payouts.connect()
  const accepts = payouts.readAccepts?.()
  if (accepts) recordAccepts(store, connected.terms.provider, accepts)
  return { store, vault, ...connected }
}

/** Those that the book's own bridge has handed over do not count: it keeps their state. */
export const hasOrdersUnderWay = (store: Store): boolean =>
  store.get(
    `SELECT id FROM payments JOIN payout_orders ON paymentId = id WHERE state = 'sent' AND NOT ${IS_TRANSFERRED} LIMIT 1`,
  ) !== undefined

/** One round: follows the orders, sends the approved ones, and looks for new payouts if somebody may see them. A step that fails stops no other. */
export async function followPayouts(
  store: Store,
  settings: Settings,
  at: string,
  explain: (error: unknown) => string,
  isWatched = true,
): Promise<ChainContact> {
  const problems: string[] = []
  const note = (error: unknown) => void problems.push(explain(error))
  try {
    const deps = await connectPayouts(store, settings)
    const { terms, account } = deps
    problems.push(...(await followOrders(deps, at, terms.template)))
    await shareChecks(store, deps.vault).catch(note)
    await shareExclusions(store, deps.vault).catch(note)
    const theirs = settings.payouts?.openProviderVault?.()
    if (theirs) await sharePayees(deps, terms.provider, theirs).catch(note)
    if (account && listPending(store, 'sent').length > 0) {
      await relayOrders(deps, account).then(refusals => problems.push(...refusals), note)
      await followOrders(deps, at, terms.template)
    }
    const confirmedSequence = await readConfirmedSequence(store, deps.network).catch(note)
    if (!isWatched) return { confirmedSequence, problems }
    const { owed, notes } = await readOwedPayouts(deps, terms)
    return {
      confirmedSequence,
      found: { terms, owed, blockedBatches: await listBlockedBatches(deps) },
      problems: [...problems, ...notes],
    }
  } catch (error) {
    note(error)
    return { problems }
  }
}
