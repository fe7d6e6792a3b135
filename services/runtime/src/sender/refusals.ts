import { chainProfile } from '../chain/profiles.ts'
import { isAnswer, lacksEther, passingFaultOf, wordsOf } from '../rpc/failures.ts'

/** A call that no price and no waiting makes possible: as geth, Erigon, Nethermind, Besu, Reth, Base and Hardhat say it. */
const NEVER =
  /intrinsic ?gas|requires at least \d+ gas|(exceeds?|above|over) (the )?(block|transaction|tx|maximum|max) ?(per-transaction )?gas ?(limit|cap)|GasLimitExceeded|MaxTxSizeExceeded|NotSupportedTxType|unsupported transaction type|gas ?limit ?(is )?too (high|low|big)|gas required exceeds|out of ?gas|invalid (opcode|jump|chain ?id|sender|signature)|stack (under|over)flow|oversized data|transaction (too large|type not supported)|initcode size/i

/** The node wants a higher price than the transaction offers. */
const TOO_CHEAP =
  /(?<!replacement )transaction underpriced|fee ?too ?low|(less|lower) than (the )?(block )?(base ?fee|minimum)|tip needed|gas price (is )?below|priority fee below minimum/i

/** It may take the transaction later, or has it, or has no more use for it. */
const PASSING =
  /\b(already|known|nonce|(tx)?pool|queue|underpriced|too many|rate|limit exceeded|funds|replacement|NonceGap|InsufficientFunds|ReplacementNotAllowed|syncing|could not replace|existing txn?)\b/i

/** Why a node will never take or run a call, in its words; undefined when it may yet. */
export function finalRefusal(error: unknown): string | undefined {
  const words = wordsOf(error)
  return NEVER.test(words) && !/execution reverted|nonce|already/i.test(words) ? words : undefined
}

/** Whether a refusal is one of those that pass by themselves. Where nothing is known of it, it is none. */
export const mayPass = (error: unknown): boolean =>
  !isAnswer(error) ||
  passingFaultOf(error) !== undefined ||
  lacksEther(error) ||
  isTooCheap(error) ||
  isOverInFlightLimit(error) ||
  PASSING.test(wordsOf(error))

/** Geth and Nethermind let an account with delegated code (EIP-7702) have one pending transaction. */
export const isOverInFlightLimit = (error: unknown): boolean =>
  /in-?flight transaction limit|delegated account|NotCurrentNonceForDelegation|DelegatorHasPendingTx|delegation (nonce gap|authority has pending)/i.test(
    wordsOf(error),
  )

export const isTooCheap = (error: unknown): boolean => TOO_CHEAP.test(wordsOf(error))

/** Arbitrum takes the fee for Ethereum out of a transaction's gas. If that fee has risen since the estimate, a new estimate helps. */
export const lacksL1Gas = (error: unknown, chainId: number): boolean =>
  chainProfile(chainId)?.l1Fee === 'in-gas' && /intrinsic gas too low/i.test(wordsOf(error))
