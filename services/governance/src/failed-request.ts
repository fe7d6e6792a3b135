import { NexusError } from '@nexus/kit/errors'
import { causeOf, explainFailure } from '@nexus/runtime/rpc/failures'
import { BaseError, ContractFunctionExecutionError } from 'viem'

const FAILED = ['chain-unavailable', 'chain-refused', 'logs-refused']

/**
 * Throws if a request failed while a call was explained, because a repetition may explain it. It ignores any other error.
 * A failed view is no such failure, and leaves the call with its warning: a proposer's own contract can make a view fail or time out,
 * and must not hide the proposal from those who would vote against it.
 */
export function throwIfRequestFailed(error: unknown): void {
  if (!(error instanceof BaseError || error instanceof NexusError)) return
  if (causeOf(error, cause => cause instanceof ContractFunctionExecutionError)) return
  const failure = explainFailure(error)
  if (failure instanceof NexusError && FAILED.includes(failure.code)) throw failure
}
