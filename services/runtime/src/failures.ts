import { inputError, NexusError, tryAgainError } from '@nexus/kit/errors'
import {
  BaseError,
  ContractFunctionExecutionError,
  ContractFunctionRevertedError,
  type Hex,
  HttpRequestError,
  RpcRequestError,
  TimeoutError,
  UnknownRpcError,
} from 'viem'
import { withoutSecrets } from './secrets.ts'

const VM_ERROR = -32_015

const isData = (value: unknown): value is Hex => typeof value === 'string' && /^0x([0-9a-f]{2})*$/i.test(value)

/**
 * The data that a contract returned with its refusal, or undefined when an error is not a revert. Nodes put it in different places:
 * `data` of the innermost error, as text or inside an object.
 */
export function revertDataOf(error: unknown): Hex | undefined {
  let found: Hex | undefined
  for (let at: unknown = error; at instanceof Error; at = at.cause) {
    const { data, code, raw } = at as { data?: unknown; code?: unknown; raw?: unknown }
    if (isData(raw)) return raw
    if (isData(data)) return data
    const inner = (data as { data?: unknown } | undefined)?.data
    if (isData(inner)) return inner
    // Older versions of Nethermind answer "VM execution error", with "Reverted 0x…" or "revert" as data.
    if (code === VM_ERROR && typeof data === 'string' && /^revert/i.test(data)) {
      const last = data.split(' ').at(-1)
      return isData(last) ? last : '0x'
    }
    // viem says "reverted" of every internal error of an endpoint: only what the endpoint itself said counts.
    const isSaid = !(at instanceof ContractFunctionRevertedError || at instanceof ContractFunctionExecutionError)
    if (code === 3 || (isSaid && /execution reverted|reverted with/i.test(at.message))) found = '0x'
  }
  return found
}

/** The first in a chain of causes that is what is looked for. */
export function causeOf<E>(error: unknown, isIt: (cause: Error) => cause is Error & E): (Error & E) | undefined {
  for (let at: unknown = error; at instanceof Error; at = at.cause) if (isIt(at)) return at
  return undefined
}

const httpOf = (error: unknown) => causeOf(error, (at): at is HttpRequestError => at instanceof HttpRequestError)
const answerOf = (error: unknown) => causeOf(error, (at): at is RpcRequestError => at instanceof RpcRequestError)
const timeOutOf = (error: unknown) => causeOf(error, (at): at is TimeoutError => at instanceof TimeoutError)

/** The status of an HTTP answer that was no success. */
export const statusOf = (error: unknown): number | undefined =>
  httpOf(error)?.status ?? (answerOf(error) as { status?: number } | undefined)?.status

export const isTimeOut = (error: unknown): boolean => timeOutOf(error) !== undefined

/** Whether this very request ended without an HTTP answer: the connection was refused, or broke. */
export const isDisconnect = (error: unknown): boolean => error instanceof HttpRequestError && error.status === undefined

/** Whether the endpoint answered the request, with an error of its own. */
export const isAnswer = (error: unknown): boolean => answerOf(error) !== undefined || revertDataOf(error) !== undefined

const TOO_FAST = /too many requests|rate.?limit|per second|request limit|throttl|compute units|credits limited/i
const OVER_QUOTA =
  /payment required|\b(daily|monthly) (request|capacity|credit|quota|limit)|quota (is |has been )?(exceeded|reached|exhausted)|(exceeded|reached|over) (\w+ ){0,3}quota|out of credits/i

/** Whether the plan at the provider is used up. A slower pace does not help, and neither does another request. */
export const isOverQuota = (error: unknown): boolean =>
  revertDataOf(error) === undefined &&
  (statusOf(error) === 402 || answerOf(error)?.code === 402 || OVER_QUOTA.test(wordsOf(error)))

/** Whether the endpoint wants fewer requests, not other ones. */
export const isTooFast = (error: unknown): boolean =>
  statusOf(error) === 429 || answerOf(error)?.code === 429 || TOO_FAST.test(wordsOf(error)) || isOverQuota(error)

/** Whether the node cannot tell yet if it has a transaction. Geth says so while it builds its index, also after each start. */
export const isIndexing = (error: unknown): boolean => /indexing (is )?(still )?in progress/i.test(wordsOf(error))

/** Whether the endpoint answered that it will not serve this request, however slowly it is asked. */
export const isRefusal = (error: unknown): boolean => isAnswer(error) && !isTooFast(error) && !isIndexing(error)

/** Whether a request for a block failed because the node does not have it. Nodes answer with null, or refuse in their own words. */
export const isMissingBlock = (error: unknown): boolean =>
  isRefusal(error) || causeOf(error, (at): at is Error => at.name === 'BlockNotFoundError') !== undefined

/** The endpoint's own words, which viem keeps in `details`; else what the failure is called. */
export function wordsOf(error: unknown): string {
  if (isTimeOut(error)) return 'no answer in time'
  const http = httpOf(error)
  if (http?.status !== undefined) return withoutSecrets(`HTTP ${http.status}: ${http.details}`.slice(0, 500))
  let [words, innermost] = ['', error]
  for (let at: unknown = error; at instanceof Error; at = at.cause) {
    if (at instanceof BaseError && at.details) words = at.details
    innermost = at
  }
  const { code } = innermost as { code?: unknown }
  const network = http && typeof code === 'string' ? `${code}` : undefined // ECONNREFUSED says more than "fetch failed"
  return withoutSecrets(network ?? (words || (error as Error).message || String(error))).slice(0, 500)
}

/** Whatever a transport throws that is no error of viem. */
const isUnknown = (at: Error): at is UnknownRpcError => at instanceof UnknownRpcError

const NO_ETHER =
  /insufficient ?funds|insufficient (MaxFeePerGas for )?sender balance|enough funds|exceeds transaction sender account balance/i
const NO_DATA = /returned no data \("0x"\)/

/**
 * The meaning of a failed read or call for the caller: the chain did not answer, it refused the question, it does not have
 * what was asked for, there is no such contract, or the account has too little ether. An error that already says so, and a revert, stay as they are.
 */
export function explainFailure(error: unknown): unknown {
  const known = causeOf(error, (at): at is NexusError => at instanceof NexusError)
  if (known) return known
  if (revertDataOf(error) !== undefined) return error
  const words = wordsOf(error)
  if (NO_ETHER.test(words))
    return inputError('no-ether', `the account's balance is too low for this: ${words}`, {}, error)
  const empty = causeOf(error, (at): at is Error => NO_DATA.test(at.message))
  if (empty) {
    const { contractAddress, functionName } = error as { contractAddress?: string; functionName?: string }
    const where = contractAddress ? `at ${contractAddress}` : 'at that address'
    return inputError(
      'no-contract',
      `no contract ${where} answers${functionName ? ` ${functionName}()` : ''}: check the address, and that it is of this chain`,
      { address: contractAddress ?? null, function: functionName ?? null },
      error,
    )
  }
  const absent = causeOf(error, (at): at is Error => /NotFoundError$/.test(at.name))
  if (absent)
    return tryAgainError('not-on-chain', `the chain does not have it: ${absent.message.split('\n')[0]}`, {}, error)
  const isLost = !(error instanceof BaseError) || httpOf(error) || isTimeOut(error) || causeOf(error, isUnknown)
  if (!isLost && !isAnswer(error))
    return tryAgainError('bad-answer', `the chain's answer cannot be used: ${words}`, {}, error)
  return isAnswer(error)
    ? tryAgainError('chain-refused', `the endpoint refused the request: ${words}`, {}, error)
    : tryAgainError('chain-unavailable', `the chain did not answer: ${words}`, {}, error)
}
