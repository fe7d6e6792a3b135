/** What the officers sign for a batch, and the calls that bring it on chain. */
import type { PlannedCall } from '@nexus/actions/planned-call'
import { openCall } from '@nexus/cover/runs/calls'
import { runTypedData } from '@nexus/cover/runs/run'
import { inputError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Address, TypedDataDefinition } from 'viem'
import { findingText } from '../formats/finding.ts'
import { findOrderChanges, hasReplacedPayee, PAYEE_REPLACED } from '../people/payees/changes.ts'
import { deathFindings } from '../people/payees/dead-orders.ts'
import { changesTypedData } from '../people/payees/message.ts'
import { eachOrder, requireBatch } from '../store/batches.ts'
import { findRun, isRunPending } from './runs/record.ts'
import { listOrderMessages, planOrders } from './single-orders/messages.ts'

export type Officer = 'initiator' | 'approver'

/** In this order: those of its single orders, its run, and for the approver its changed payees. @throws NexusError `replaced`, `outdated` */
export function listMessages(
  store: Store,
  number: number,
  officer: Officer,
): { signer: Address; messages: TypedDataDefinition[] } {
  const batch = requireBatch(store, number)
  const [first] = eachOrder(store, number)
  if (!first)
    throw inputError('replaced', `import ${number} was replaced or rejected: prepare the orders again`, { number })
  const [death] = deathFindings(store, number)
  if (death) throw inputError('outdated', `import ${number} cannot be signed. ${findingText(death)}`, { number })
  const messages = listOrderMessages(store, number, officer)
  const draft = findRun(store, number)
  if (draft) messages.push({ ...runTypedData(draft.chainId, draft.contract, draft.run), message: { ...draft.run } })
  const changes = officer === 'approver' ? findOrderChanges(store, eachOrder(store, number)) : []
  if (!batch.approval && hasReplacedPayee(store, changes)) throw inputError('outdated', PAYEE_REPLACED, { number })
  if (changes.length > 0) messages.push(changesTypedData(batch, changes))
  return { signer: first.recipient[officer], messages }
}

/**
 * What of an approved batch is not on chain yet, as transactions.
 * @returns each call, and the smallest calls that do the same
 */
export function planOpening(store: Store, number: number): { call: PlannedCall; singly(): PlannedCall[] }[] {
  const orders = planOrders(store, number)
  const draft = findRun(store, number)
  if (!draft?.signature || !draft.approval || !isRunPending(store, number)) return orders
  const call = openCall(draft.contract, draft, { initiator: draft.signature, approver: draft.approval })
  return [{ call, singly: () => [call] }, ...orders]
}
