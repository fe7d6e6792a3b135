import type { PlannedCall } from '@nexus/actions/planned-call'
import { sendCalls } from '@nexus/actions/send-calls'
import { NexusError } from '@nexus/kit/errors'
import { type Account, isAddressEqual } from 'viem'
import type { OpenVault } from '../people/vault/types.ts'
import { eachOrder, listPending, requireBatch } from '../store/batches.ts'
import type { PayoutDeps } from './follow.ts'
import { listMessages, planOpening } from './messages.ts'

/**
 * Sends the approved orders that are not on chain. The contract opens an order once, and only from money that is owed, so neither a repeat nor a restored
 * ledger pays twice.
 * @returns why the contract refuses some. They hold up no others
 */
export async function relayOrders({ store, network }: PayoutDeps, account: Account): Promise<string[]> {
  const problems: string[] = []
  const send = async (call: PlannedCall): Promise<string | null> => {
    try {
      await sendCalls({ network, account, abi: call.abi }, [call])
      return null
    } catch (error) {
      if (error instanceof NexusError && error.code === 'would-revert') return error.message
      throw error
    }
  }
  for (const number of listPending(store, 'sent')) {
    const { signsOnce, chainId } = requireBatch(store, number)
    if (chainId !== network.manifest.chainId) continue
    if (!signsOnce && !isAddressEqual(listMessages(store, number, 'approver').signer, account.address)) continue
    for (const { call, singly } of planOpening(store, number)) {
      if ((await send(call)) === null) continue
      for (const single of singly()) {
        const problem = await send(single)
        if (problem !== null) problems.push(`import ${number}: ${problem}`)
      }
    }
  }
  return problems
}

/** Gives a provider the payees of its approved orders, under a key of its own. It gets no ID, no earlier number and nobody else. */
export async function sharePayees({ store, vault }: PayoutDeps, provider: string, theirs: OpenVault): Promise<void> {
  const batches = store.all<{ batch: number }>(
    "SELECT DISTINCT batch FROM payout_orders JOIN payments ON id = paymentId WHERE state = 'sent'",
  )
  for (const { order } of batches.values().flatMap(({ batch }) => eachOrder(store, batch))) {
    const entry =
      order.provider.toLowerCase() === provider.toLowerCase() && !theirs.get(order.payee) && vault.get(order.payee)
    if (!entry) continue
    const { name, to, bank, town, country, salt, at, consent, birthDate = '', nationality = '' } = entry
    await theirs.copy({
      person: order.payee.slice(2), // Stellar takes 64 characters
      name,
      to,
      bank,
      town,
      country,
      salt,
      at,
      consent,
      by: 'the programme',
      sanctions: { checks: [], decisions: entry.sanctions?.decisions ?? [] },
      birthDate,
      nationality,
      ...(entry.verification && { verification: entry.verification }),
    })
  }
}
