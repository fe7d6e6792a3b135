import { assetAt } from '@nexus/actions/asset'
import { inputError } from '@nexus/kit/errors'
import { addFinding, type Finding } from '../formats/finding.ts'
import type { Template } from '../formats/template.ts'
import { OPEN_HIT, withPayees } from '../people/register/payees.ts'
import { recordDayRate } from '../policies/local-currency/day-rate.ts'
import { listOfferRates } from '../policies/local-currency/offer-rates.ts'
import { type DraftOrder, eachOrder, listPending } from '../store/batches.ts'
import { attempt } from '../store/ledger.ts'
import { type PayoutDeps, readChanges } from './follow.ts'
import type { OrderFile } from './order-file.ts'
import { dropBatch, recordBatch } from './record.ts'
import { type Review, reviewImport } from './review/review.ts'
import { type ListedRun, withLines } from './runs/lines.ts'
import { checkPromises } from './runs/promises.ts'
import { requireRuns } from './runs/view.ts'
import { readRunWarnings } from './runs/warnings.ts'
import { checkOrders } from './single-orders/check.ts'

interface ReviewedFile extends Pick<OrderFile, 'chainId' | 'contract'> {
  orders: readonly DraftOrder[]
  listed?: ListedRun | undefined
  dayRate?: string | undefined
}

const OTHER_PAYEE = 'Order again, because the person has another name or number in the register'

/**
 * Reviews the orders of a file as the desk reviews a batch. Earlier orders on chain count for the rules. It leaves the ledger as it is.
 * @throws NexusError `mixed-orders`
 */
export async function reviewOrderFile(
  deps: PayoutDeps,
  { chainId, contract, orders: single, listed, dayRate }: ReviewedFile,
  at: string,
  template?: Template,
): Promise<Review> {
  const { store, vault, network } = deps
  const orders = withLines(single, listed)
  const [first] = orders
  const terms = [...single.map(({ order }) => order), ...(listed ? [listed.draft.run] : [])]
  if (!first || new Set(terms.map(({ asset, currency }) => `${asset} ${currency}`.toLowerCase())).size > 1)
    throw inputError('mixed-orders', 'the orders of a file must have one token and one currency: sign them again')
  if (listed && new Set(terms.map(({ provider }) => provider.toLowerCase())).size > 1)
    throw inputError('mixed-orders', 'the run and the orders of a file must have one provider: sign them again')
  // This pass comes first, so that the lines are hashed before the book is locked.
  const findings: Finding[] = []
  const orderProblems = listOfferRates(store).length > 0 ? await checkOrders(store, network, single) : []
  const view = listed && (await requireRuns(network))
  const lineProblems = view && (await checkPromises(deps, view, listed.draft, orders))
  let row = 0
  let waiting = 0
  for await (const [{ order, line }, person] of withPayees(store, vault, orders)) {
    const problem = line ? lineProblems?.get(line.number) : orderProblems[row]
    row++
    if (person?.hasOpenHit) waiting++
    addFinding(findings, 'register', person?.held ?? (line && person?.payee !== order.payee ? OTHER_PAYEE : null), row)
    addFinding(findings, 'rate', problem && `Order again, because ${problem}`, row)
  }
  const catchUp = await readChanges({ ...deps, terms: first.recipient }, at, template)
  const asset = await assetAt(network, first.order.asset)
  const review = attempt(store, true, () => {
    const unread = catchUp()
    for (const number of listPending(store, 'imported')) dropBatch(store, number)
    const replacing = Iterator.from(orders).map(one => {
      // The same order can wait in an approved batch, whose payment has its ID.
      store.run('DELETE FROM payments WHERE id IN (SELECT paymentId FROM payout_orders WHERE orderId = ?)', one.orderId)
      return one
    })
    const number = recordBatch(store, vault, {
      chainId,
      contract,
      orders: replacing,
      template,
      asset,
      signsOnce: false,
      leftOwed: unread,
      by: '',
      at,
    })
    if (dayRate) recordDayRate(store, eachOrder(store, number), dayRate)
    return reviewImport(store, number, at)
  })
  review.findings.push(...findings)
  if (view) review.warnings.push(...(await readRunWarnings(view, listed)))
  if (waiting > 0) review.warnings.push(`For ${waiting} of these people, ${OPEN_HIT}`)
  return review
}
