/** The two signatures of a batch. They come from the officers' own wallets, and are only checked and kept here. */

import { withChainErrors } from '@nexus/actions/reading'
import { listConfirmedAgain } from '@nexus/cover/runs/legacy/confirmed'
import type { List } from '@nexus/cover/runs/list'
import { inputError } from '@nexus/kit/errors'
import { type Hex, hashTypedData, isAddressEqual } from 'viem'
import { orderIdOf } from '../formats/orders/order.ts'
import { checkChanges, findOrderChanges, keepChanges } from '../people/payees/changes.ts'
import { shareChecks } from '../people/register/checks.ts'
import { withPayees } from '../people/register/payees.ts'
import { carryHits } from '../people/sanctions/earlier-hits.ts'
import { alteredRow, eachOrder, requireBatch } from '../store/batches.ts'
import { importOf } from '../store/ledger.ts'
import { requireSignature, signingChain } from '../store/onchain/signature.ts'
import { type Answer, approveImport, checkApproval, requireApprovable, requirePassed } from '../transfers/approval.ts'
import { countScreened, screenImport } from '../transfers/screening/screen-import.ts'
import type { PayoutDeps } from './follow.ts'
import { journalOrders } from './journal.ts'
import { openLists } from './list-store/client.ts'
import { listMessages, type Officer } from './messages.ts'
import { reviewRate } from './review/rate.ts'
import { requireSameRate } from './review/typed-rate.ts'
import { requireRight } from './runs/approve.ts'
import { checkPromises } from './runs/promises.ts'
import { findRun, rebuildList } from './runs/record.ts'
import { requireReversalsFound } from './runs/reversals.ts'
import { requireRuns } from './runs/view.ts'
import { checkOrders } from './single-orders/check.ts'

/** Others can write the book, and another provider would not check the payee. @returns the list of its run @throws NexusError `outdated` */
function requireUnaltered({ store, terms }: PayoutDeps, number: number): List | undefined {
  const { chainId, contract } = requireBatch(store, number)
  const isOwn = ({ provider }: { provider: Hex }) => isAddressEqual(provider, terms?.provider ?? provider)
  for (const { row, orderId, order } of eachOrder(store, number, 'single'))
    if (orderId !== orderIdOf(chainId, contract, order) || !isOwn(order)) throw alteredRow(number, row)
  const draft = findRun(store, number)
  if (draft && !isOwn(draft.run)) throw alteredRow(number)
  return draft && rebuildList(store, number, draft)
}

async function requireSigned(
  { store, network }: PayoutDeps,
  number: number,
  officer: Officer,
  given: readonly string[],
) {
  const { signer, messages } = listMessages(store, number, officer)
  const signatures: Record<'orders' | 'run' | 'changes', Hex[]> = { orders: [], run: [], changes: [] }
  for (const [n, message] of messages.entries()) {
    const isChanges = message.primaryType === 'PayeeChanges'
    const what = `${isChanges ? 'the changed payees of ' : ''}import ${number}`
    const kind = message.primaryType === 'Run' ? 'run' : 'orders'
    signatures[isChanges ? 'changes' : kind].push(
      await requireSignature(network, { signer, hash: hashTypedData(message), what }, given[n], { number }),
    )
  }
  return signatures
}

/** Recomputes the batch's run. @returns the problems of its local money, by line */
async function checkLines(deps: PayoutDeps, number: number): Promise<Map<number, string>> {
  const { store, network } = deps
  const draft = findRun(store, number)
  if (!draft) return new Map()
  const view = await requireRuns(network)
  if (view.runs.has(draft.runId))
    throw inputError('outdated', `the run of import ${number} is on chain already. Prepare the orders again`, {
      number,
    })
  await requireRight(network, view, draft, `import ${number}`)
  return checkPromises(deps, view, draft, eachOrder(store, number, 'lines'))
}

/** The register, the chain and the lists of sanctions can all change while a batch waits. */
async function requireCurrent(deps: PayoutDeps, number: number, at: string): Promise<void> {
  const { store, vault, network } = deps
  const { timestamp } = await withChainErrors(() => network.client.getBlock())
  const orderProblems = await checkOrders(store, network, [...eachOrder(store, number, 'single')])
  const lineProblems = await checkLines(deps, number)
  let count = 0
  for await (const [{ row, order, line }, person] of withPayees(store, vault, eachOrder(store, number))) {
    const problem = [
      order.sendBy <= timestamp && 'its order is too old',
      (person?.payee !== order.payee || person.held) && 'the person was changed or left out in the register',
      line ? lineProblems.get(line.number) : orderProblems[count],
    ].find(Boolean)
    if (problem)
      throw inputError('outdated', `row ${row} of import ${number}: ${problem}. Prepare the orders again`, { number })
    count++
  }
  carryHits(store, number)
  const isScreened = importOf(store, number).layout.screening !== undefined
  const counts = isScreened ? await screenImport(store, number, at) : countScreened(store, number)
  const held = isScreened ? count - counts.clear - counts.cleared : counts.hit + counts.confirmed
  if (held > 0)
    throw inputError(
      'not-screened',
      `${held} people of import ${number} have not passed the sanctions check: answer its questions, or leave them out in the register and prepare the orders again`,
    )
}

/** Has the operators store the run's lines, and keeps the initiator's signature. @throws NexusError `list-not-stored`, `bad-signature`, `not-allowed`, `replaced`, `already-approved` */
export async function signPayouts(
  deps: PayoutDeps,
  { number, by, at }: Omit<Answer, 'hasLogin'>,
  given: readonly string[],
): Promise<void> {
  const { store, network, vault, providerVault } = deps
  const list = requireUnaltered(deps, number)
  const signatures = await requireSigned(deps, number, 'initiator', given)
  requireApprovable(store, number, '')
  requirePassed(number, checkApproval(store, number, at))
  if (list) await openLists(network, providerVault ?? vault).publish(list)
  store.atomically(() => {
    requireApprovable(store, number, '')
    store.run('UPDATE drafted_runs SET signature = ? WHERE import = ?', signatures.run[0] ?? null, number)
    store.run('UPDATE payout_batches SET signatures = ? WHERE import = ?', JSON.stringify(signatures.orders), number)
    store.run('UPDATE imports SET importedBy = ? WHERE number = ?', by, number)
  })
}

/**
 * Approves a batch as any import is approved. From then on its orders can reach the chain, so they count as sent.
 * @throws NexusError `not-signed`, `bad-signature`, `outdated`, `wrong-run`, `not-screened`, `confirmed-again`, and as `requireSameRate` and `approveImport`
 */
export async function approvePayouts(
  deps: PayoutDeps,
  { reversed, rate, ...answer }: Answer & { reversed?: boolean | undefined; rate?: string | undefined },
  given: readonly string[],
): Promise<void> {
  const { store } = deps
  const { number, by, at } = answer
  requireApprovable(store, number, by)
  if (!requireBatch(store, number).signatures)
    throw inputError('not-signed', `an officer must sign import ${number} first`, { number })
  const list = requireUnaltered(deps, number)
  const signatures = await requireSigned(deps, number, 'approver', given)
  await shareChecks(store, deps.vault)
  await requireCurrent(deps, number, at)
  requireSameRate(reviewRate(store, number, at)?.ordered ?? null, rate)
  const draft = findRun(store, number)
  const repeated = draft && list ? await listConfirmedAgain(await requireRuns(deps.network), draft.run, list) : []
  requireReversalsFound(repeated.length, reversed)
  const changes = findOrderChanges(store, eachOrder(store, number))
  const signed = changes.length > 0 && (await checkChanges(signingChain(deps.network), changes, signatures.changes[0]))
  journalOrders(store, [...eachOrder(store, number, 'single')], draft?.runId)
  const [approval = null] = [...signatures.orders, ...signatures.run]
  store.atomically(() => {
    store.run('UPDATE payout_batches SET approval = ? WHERE import = ?', approval, number)
    store.run('UPDATE drafted_runs SET approval = ? WHERE import = ?', signatures.run[0] ?? null, number)
    if (signed) keepChanges(store, signed, answer)
    approveImport(store, answer)
    store.run('UPDATE imports SET sentAt = ? WHERE number = ?', at, number)
    store.run("UPDATE payments SET state = 'sent' WHERE import = ?", number)
  })
}
