import { NexusError } from '@nexus/kit/errors'
import type { ContractErrorName, NexusErrorCode } from '../generated/error-codes.ts'

export type { ContractErrorName, NexusErrorCode }

/** The codes of any action that reads a chain. */
export type ChainErrorCode =
  | 'usage'
  | 'wrong-chain'
  | 'no-contract'
  | 'would-revert'
  | 'chain-unavailable'
  | 'chain-refused'
  | 'logs-refused'
  | 'not-on-chain'
  | 'bad-answer'

/** The codes of any action that sends transactions. */
export type SendErrorCode =
  | ChainErrorCode
  | 'bad-journal'
  | 'no-account'
  | 'no-ether'
  | 'rejected'
  | 'replaced'
  | 'unfinished-run'
  | 'reverted'
  | 'unknown'

/**
 * Narrows an error to a `NexusError`, and with `codes` to one of these codes. A misspelt code fails the type check.
 * @example
 * try {
 *   await buyCover(client, { manifest, poolId, sumInsuredAssets: 200_000_000n })
 * } catch (error) {
 *   if (!isNexusError(error, 'rejected', 'no-ether')) throw error
 *   console.log(error.code, error.message)
 * }
 */
export function isNexusError<const Code extends NexusErrorCode = NexusErrorCode>(
  error: unknown,
  ...codes: readonly Code[]
): error is NexusError & { readonly code: Code }
/** For codes that are only known at run time. */
export function isNexusError<const Code extends string>(
  error: unknown,
  ...codes: readonly (string extends Code ? Code : never)[]
): error is NexusError
/** For codes of your own: `isNexusError<'my-code'>(error, 'my-code')`. */
export function isNexusError<Code extends string = NexusErrorCode>(
  error: unknown,
  ...codes: readonly NoInfer<Code>[]
): error is NexusError & { readonly code: Code }
export function isNexusError(error: unknown, ...codes: readonly string[]): boolean {
  return error instanceof NexusError && (codes.length === 0 || codes.some(code => code === error.code))
}

/** A call that a contract would revert. It was not sent. */
export interface RevertError extends NexusError {
  readonly code: 'would-revert'
  readonly details: {
    /** The name of the contract's error, such as `Pools_SoldOut`; null if the contract gave none that we know. */
    reason: string | null
    /** The arguments of that error, as text. */
    args: string[]
  }
}

/** Our contracts name their errors `Contract_Cause`. Other names are those of tokens and libraries. */
type CheckedName<Name extends string> = Name extends `${string}_${string}` ? ContractErrorName : Name

/**
 * Narrows an error to a revert, and with `errorName` to that error of a contract.
 * @example
 * await deposit(client, { manifest, poolId, assets: 1_000_000n }).catch(error => {
 *   if (!isRevert(error, 'Pools_NoDeposits')) throw error
 *   console.log(error.message, error.details.args)
 * })
 */
export const isRevert = <Name extends string>(error: unknown, errorName?: CheckedName<Name>): error is RevertError =>
  isNexusError(error, 'would-revert') && (errorName === undefined || error.details['reason'] === errorName)
