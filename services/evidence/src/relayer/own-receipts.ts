import type { Hex } from '@nexus/kit/canonical'
import { NexusError } from '@nexus/kit/errors'
import type { Transport } from '@nexus/runtime/http/transport'
import { errorFields, type Log } from '@nexus/runtime/service/log'
import { operatorOf, pqKeyHashOf, type ReceiptSigner, verifyReceipt } from '../aep/receipt.ts'
import type { OwnInput } from './state.ts'
import { MAX_RECEIPT_BYTES } from './wire.ts'

export interface OwnReceiptsDeps {
  /** This operator's relayers on other chains. */
  relayers: readonly string[]
  transport: Pick<Transport, 'request'>
  signer: Pick<ReceiptSigner, 'ecPublicKey' | 'mlDsaPublicKey'>
  timeoutMs: number
  log: Log
}

/**
 * The inputs that this operator obtained when it checked a pack for another chain, by its own receipt. The work is then done: a chain that was down gets the same value, though the
 * source may say something else by now.
 */
export const ownReceipts =
  ({ relayers, transport, signer, timeoutMs, log }: OwnReceiptsDeps) =>
  async (aepId: Hex): Promise<readonly OwnInput[] | undefined> => {
    for (const relayer of relayers) {
      const url = `${relayer}/receipts/${aepId}`
      try {
        const answer = await transport.request({ method: 'GET', url, timeoutMs, mostBytes: MAX_RECEIPT_BYTES })
        if (answer.status !== 200) continue
        const { receipt, operator, pqKeyHash } = verifyReceipt(answer.bytes)
        const isOurs = operator === operatorOf(signer.ecPublicKey) && pqKeyHash === pqKeyHashOf(signer.mlDsaPublicKey)
        if (isOurs && receipt.aepRoot === aepId) return receipt.inputs
        log.warn({ relayer, aepId, operator }, 'receipt on another chain is not ours, or of another pack')
      } catch (error) {
        if (!(error instanceof NexusError)) throw error
        log.info({ relayer, aepId, ...errorFields(error) }, 'own relayer of another chain did not answer')
      }
    }
    return undefined
  }
