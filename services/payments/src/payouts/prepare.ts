import { setImmediate as nextTurn } from 'node:timers/promises'
import { hasFunction } from '@nexus/actions/has-function'
import { scaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import { DAY } from '@nexus/kit/time'
import type { Store } from '@nexus/runtime/database/sqlite'
import { getAbiItem, type Hex, toFunctionSignature } from 'viem'
import { carryHits } from '../people/sanctions/earlier-hits.ts'
import { recordDayRate, requireRate } from '../policies/local-currency/day-rate.ts'
import { eachOrder, listPending } from '../store/batches.ts'
import { recordLeftOut } from '../store/left-out.ts'
import { ordersAt } from '../store/onchain/contract.ts'
import { draftPayouts } from './draft.ts'
import { followOrders, type PayoutDeps } from './follow.ts'
import type { OwedPayout, PayoutTerms } from './owed.ts'
import { dropBatch, recordBatch } from './record.ts'
import { hasBlockedSource } from './runs/group-checks.ts'
import { withLines } from './runs/lines.ts'
import { findPendingRun, findRun, isRunPending, recordRun } from './runs/record.ts'
import { requireRuns } from './runs/view.ts'

export type { OwedPayout, PayoutTerms }

/** The people with an order that is not on chain yet, by their ID there. @param ignored batches whose runs do not count */
export const findOrdered = (store: Store, state: 'imported' | 'sent', ignored: readonly number[] = []): Set<Hex> =>
  new Set(
    listPending(store, state)
      .values()
      .flatMap(number => eachOrder(store, number, ignored.includes(number) ? 'single' : 'all'))
      .filter(one => one.isPending)
      .map(one => one.recipient.id),
  )

/** The approved batches whose run the token keeps off the chain. A new run may overtake them: the contract then refuses theirs (INV-RUN-5). */
export async function listBlockedBatches({ store, network }: PayoutDeps): Promise<number[]> {
  const blocked: number[] = []
  for (const number of listPending(store, 'sent')) {
    const draft = isRunPending(store, number) && findRun(store, number)
    if (draft && (await hasBlockedSource(network, await requireRuns(network), draft))) blocked.push(number)
  }
  return blocked
}

export interface Preparation {
  /** The day's rate: units of the currency for one token, such as `129.50`. Money with a published rate needs none. */
  rate?: string | undefined
  /** Pays no more than the tokens are worth at that rate. The rest stays owed. */
  todaysValue?: boolean | undefined
  /** Also orders for people whose last order to the same number was returned. */
  retry?: boolean | undefined
  by: string
  at: string
}

/** Drafts an order for everybody who is owed money, in place of a batch that waits. @returns its import @throws NexusError `bad-rate`, `nobody-to-pay` */
export async function preparePayouts(
  deps: PayoutDeps,
  terms: PayoutTerms,
  { rate, todaysValue, retry = false, by, at }: Preparation,
): Promise<number> {
  const { store, vault, network } = deps
  const { template, asset } = terms
  const rateWad = rate === undefined ? 0n : scaleDecimal(requireRate(rate), 18)
  await followOrders({ ...deps, terms }, at, template)
  const blocked = await listBlockedBatches(deps)
  const ordered = findOrdered(store, 'sent', blocked)
  const pendingRun = findPendingRun(store, blocked)
  const drafted = await draftPayouts(deps, {
    ...terms,
    admits: ({ id, held }) => held === null && !ordered.has(id),
    explain: ({ id }) => (ordered.has(id) ? 'an approved order has yet to reach the chain' : undefined),
    runWaits: pendingRun === undefined ? undefined : `The money of groups waits until import ${pendingRun} is on chain`,
    rateWad,
    todaysValue,
    retry,
    sendSeconds: 7 * DAY,
    answerSeconds: 21 * DAY,
  })
  const { address: contract, abi } = ordersAt(network.manifest)
  const signsOnce =
    drafted.orders.length === 0 ||
    (await hasFunction(network, contract, toFunctionSignature(getAbiItem({ abi, name: 'openBatch' }))))
  // Hashes the lines before the book is locked, and lets pages be served in between.
  for (const { line } of withLines([], drafted.listed)) if (line && line.number % 500 === 0) await nextTurn()
  return store.atomically(() => {
    const approvedSince = findOrdered(store, 'sent', blocked)
    const single = drafted.orders.filter(({ recipient }) => !approvedSince.has(recipient.id))
    const listed = findPendingRun(store, blocked) === undefined ? drafted.listed : undefined
    const orders = withLines(single, listed)
    if (single.length === 0 && !listed) {
      const why =
        drafted.refusedBefore > 0
          ? `: ${drafted.refusedBefore} were refused before. Correct their numbers, or try the same ones again`
          : ''
      const reasons = [...(drafted.leftOwed ?? []), ...(drafted.rounding ? [drafted.rounding] : [])]
      throw inputError('nobody-to-pay', [`nobody can get an order now${why}`, ...reasons].join('. '))
    }
    for (const number of listPending(store, 'imported')) dropBatch(store, number)
    const number = recordBatch(store, vault, {
      orders,
      template,
      by,
      at,
      chainId: network.manifest.chainId,
      contract,
      asset,
      signsOnce,
      rounding: drafted.rounding,
      leftOwed: drafted.leftOwed,
    })
    if (listed) recordRun(store, number, listed.draft)
    recordLeftOut(store, number, drafted.leftOut)
    recordDayRate(store, eachOrder(store, number), rate)
    carryHits(store, number)
    return number
  })
}
