import type { Manifest } from '@nexus/chain/manifest'
import { inputError, NexusError, tryAgainError } from '@nexus/kit/errors'
import { explainFailure } from '@nexus/runtime/rpc/failures'
import { BaseError, ContractFunctionRevertedError, type PublicClient } from 'viem'

/** A chain with the suite on it, as far as it is read. Nothing here needs Node: the web pages read the same way. */
export interface Readable {
  manifest: Manifest
  client: Pick<PublicClient, 'getBlock' | 'getCode' | 'getContractEvents' | 'readContract'>
}

/** Refusals that pass with time. */
const PASSES =
  /^(Pause_Paused|Brake_Paused|Corrected_NotSettled|Fees_NotFinal|Fiat_(AnswerNotFinal|TooEarly)|Policies_(EvidenceNotFinal|TooEarly|Held|StillOpen)|Covers_(NothingDue|WrongHistory)|Pools_Insolvent|Products_TooEarly|Seasons_(NotStarted|TooEarly))$/

/** Shows the IDs of pools and covers in hex, as everywhere else. No amount of a pool has 60 digits. */
export const revertArgumentText = (errorName: string, value: string): string =>
  /^(Pools_|Facilities_|ERC1155)/.test(errorName) && /^\d{60,}$/.test(value)
    ? `0x${BigInt(value).toString(16).padStart(64, '0')}`
    : value

/**
 * Makes what the chain and its contracts object into an error with its reason.
 * @throws NexusError `would-revert` (exit 2, or 75 where waiting helps), `no-contract` and `no-ether` (exit 2), `chain-refused` and
 * `chain-unavailable` (exit 75)
 */
export async function withChainErrors<T>(read: () => Promise<T>): Promise<T> {
  try {
    return await read()
  } catch (cause) {
    if (cause instanceof NexusError) throw cause
    const revert =
      cause instanceof BaseError ? cause.walk(error => error instanceof ContractFunctionRevertedError) : null
    if (revert instanceof ContractFunctionRevertedError) {
      const { errorName, args = [] } = revert.data ?? {}
      const reason = errorName
        ? `${errorName}(${args.map(value => revertArgumentText(errorName, String(value))).join(', ')})`
        : (revert.reason ?? (revert.signature ? `unknown error ${revert.signature}` : 'it gave no reason'))
      const raise = errorName && PASSES.test(errorName) ? tryAgainError : inputError
      throw raise('would-revert', `the contract rejected this call: ${reason}`, {
        reason: errorName ?? null,
        args: args.map(String),
        // Whoever has more ABIs than this call can still name the error.
        ...(!errorName && revert.signature && { data: revert.raw }),
      })
    }
    throw explainFailure(cause)
  }
}
