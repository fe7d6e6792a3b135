/** The two signatures of a batch. They come from the officers' own wallets, and are only checked and kept here. */

import { reading } from '@nexus/cover/onchain/reading'
import { inputError } from '@nexus/kit/errors'
import { type Hex, hashTypedData, isAddressEqual } from 'viem'
import { type Answer, approveImport, checkApproval, requireApprovable, requirePassed } from '../approval.ts'
import { orderIdOf } from '../fiat-bridge/order.ts'
import { importOf } from '../ledger.ts'
import { checkChanges, findOrderChanges, keepChanges } from '../payees/changes.ts'
import { shareChecks } from '../register/checks.ts'
import { findPayees } from '../register/payees.ts'
import { carryHits } from '../sanctions/earlier-hits.ts'
import { countScreened, screenImport } from '../screen-import.ts'
import { checkOrders } from '../shillings/check-orders.ts'
import { listOrders, requireBatch } from './batches.ts'
import type { PayoutDeps } from './follow.ts'
import { journalOrders } from './journal.ts'
import { listMessages, type Officer } from './messages.ts'
import { requireSignature, signingChain } from './signature.ts'

/** Others can write the book, and another provider would not check the payee. @throws NexusError `outdated` */
function requireUnaltered({ store, terms }: PayoutDeps, number: number): void {
  const { chainId, contract } = requireBatch(store, number)
  for (const { row, orderId, order } of listOrders(store, number))
    if (
      orderId !== orderIdOf(chainId, contract, order) ||
      !isAddressEqual(order.provider, terms?.provider ?? order.provider)
    )
      throw inputError(
        'outdated',
        `row ${row} of import ${number} was changed in the book, or names another provider. Prepare the orders again`,
        { number },
      )
}

async function requireSigned(
  deps: PayoutDeps,
  number: number,
  officer: Officer,
  given: readonly string[],
  signsChanges = true,
): Promise<Hex[]> {
  const { store, network } = deps
  requireUnaltered(deps, number)
  const { signer, messages } = listMessages(store, number, officer)
  const signatures: Hex[] = []
  for (const [n, message] of messages.entries()) {
    if (message.primaryType === 'PayeeChanges' && !signsChanges) continue
    const what = `${message.primaryType === 'PayeeChanges' ? 'the changed payees of ' : ''}import ${number}`
    signatures.push(
      await requireSignature(network, { signer, hash: hashTypedData(message), what }, given[n], { number }),
    )
  }
  return signatures
}

/** The register, the chain and the lists of sanctions can all change while a batch waits. */
async function requireCurrent({ store, vault, network }: PayoutDeps, number: number, at: string): Promise<void> {
  const orders = listOrders(store, number)
  const payees = await findPayees(store, vault, new Set(orders.map(({ recipient }) => recipient.id)))
  const payable = new Set(payees.flatMap(({ payee, held }) => (held ? [] : payee)))
  const { timestamp } = await reading(() => network.client.getBlock())
  const problems = await checkOrders(store, network, orders)
  for (const [n, { row, order }] of orders.entries()) {
    const problem = [
      order.sendBy <= timestamp && 'its order is too old',
      !payable.has(order.payee) && 'the person was changed or left out in the register',
      problems[n],
    ].find(Boolean)
    if (problem)
      throw inputError('outdated', `row ${row} of import ${number}: ${problem}. Prepare the orders again`, { number })
  }
  carryHits(store, number)
  const isScreened = importOf(store, number).layout.screening !== undefined
  const counts = isScreened ? await screenImport(store, number, at) : countScreened(store, number)
  const held = isScreened ? orders.length - counts.clear - counts.cleared : counts.hit + counts.confirmed
  if (held > 0)
    throw inputError(
      'not-screened',
      `${held} people of import ${number} have not passed the sanctions check: answer its questions, or leave them out in the register and prepare the orders again`,
    )
}

/** Keeps the initiator's signature. @throws NexusError `bad-signature`, `not-allowed`, `replaced`, `already-approved` */
export async function signPayouts(
  deps: PayoutDeps,
  { number, by, at }: Omit<Answer, 'hasLogin'>,
  given: readonly string[],
): Promise<void> {
  const { store } = deps
  const signatures = await requireSigned(deps, number, 'initiator', given)
  store.atomically(() => {
    requireApprovable(store, number, '')
    requirePassed(number, checkApproval(store, number, at))
    store.run('UPDATE payout_batches SET signatures = ? WHERE import = ?', JSON.stringify(signatures), number)
    store.run('UPDATE imports SET importedBy = ? WHERE number = ?', by, number)
  })
}

/**
 * Approves a batch as any import is approved. From then on its orders can reach the chain, so they count as sent.
 * @throws NexusError `not-signed`, `bad-signature`, `outdated`, `not-screened`, and as `approveImport`
 */
export async function approvePayouts(
  deps: PayoutDeps,
  answer: Answer & { signsChanges?: boolean },
  given: readonly string[],
): Promise<void> {
  const { store } = deps
  const { number, by, at, signsChanges = true } = answer
  requireApprovable(store, number, by)
  if (!requireBatch(store, number).signatures)
    throw inputError('not-signed', `an officer must sign import ${number} first`, { number })
  const [approval = null] = await requireSigned(deps, number, 'approver', given, signsChanges)
  await shareChecks(store, deps.vault)
  await requireCurrent(deps, number, at)
  const changes = signsChanges ? findOrderChanges(store, listOrders(store, number)) : []
  const signed = changes.length > 0 && (await checkChanges(signingChain(deps.network), changes, given[1]))
  journalOrders(store, listOrders(store, number))
  store.atomically(() => {
    store.run('UPDATE payout_batches SET approval = ? WHERE import = ?', approval, number)
    if (signed) keepChanges(store, signed, answer)
    approveImport(store, answer)
    store.run('UPDATE imports SET sentAt = ? WHERE number = ?', at, number)
    store.run("UPDATE payments SET state = 'sent' WHERE import = ?", number)
  })
}
