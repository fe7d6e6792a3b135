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
import { withoutSecrets } from '../service/secrets.ts'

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

const TOO_FAST =
  /too many requests|rate.?limit|per second|request limit|request rate|throttl|compute units|credits limited/i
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

/**
 * The faults of an endpoint that pass by themselves.
 * - busy: it wants fewer requests.
 * - indexing: it cannot tell yet if it has a transaction.
 * - behind: the node does not have the end of a range yet, although another one behind the same URL may have it.
 * - not-ready: the node is syncing, or has no sequencer. It has done nothing with the request.
 * - no-backend: a gateway has no node that works. One of them may have got the request.
 * - interrupted: the request timed out or broke on its way. It may have been carried out, or may be too large.
 */
export type PassingFault = 'busy' | 'indexing' | 'behind' | 'not-ready' | 'no-backend' | 'interrupted'

const BEHIND =
  /beyond (the )?current head|block range is in the future|invalid block range params|could not get header for block/i
/** Every large client answers so for a range above its head, and some give no reason. */
const BARE_INVALID = /^invalid (\w+ ){0,2}params$/i
/** Besu, Nethermind and Arbitrum's Nitro. */
const NOT_READY = /sync is still in progress|node is syncing|not yet in sync|sequencer temporarily not available/i
/** The OP Stack's proxyd, and Nitro's forwarder. */
const NO_BACKEND = /no backends? (is|are|available)|any of the forwarding targets/i
const NO_ANSWER =
  /time[ds]? ?out|deadline|upstream|gateway|unavailable|connection|fetch|internal (server )?error|try again|please retry/i
/** A node's words for a block or state that it does not have. */
const ABSENT =
  /\b(block|header|resource)\b.{0,70}(not (be )?found|not exist|not available)|unknown block|invalid block (tag|number)|out ?of ?range|prun(ed|ing)|archiv|histor|missing trie|state.* (un|not )available/i
const INTERNAL_ERROR = -32_603
const GATEWAY_STATUSES = new Set([408, 502, 503, 504])

/** In place of a method: the request for the last events of a read, which may end above a node's head. */
export const END_OF_RANGE = 'end of a range'

/** Whether words are those of a gateway whose node gave no answer. */
export const saysNoAnswer = (words: string): boolean => NO_ANSWER.test(words) || NO_BACKEND.test(words)

/**
 * Says which passing fault an endpoint's answer is. Reads, the event cache and the sender all ask here.
 * @param method of the request. Nodes also call a failed execution an internal error, but nothing can be wrong with a request for a block
 * @returns undefined for every other answer, also an unknown one, and where there was no answer
 */
export function passingFaultOf(error: unknown, method?: string): PassingFault | undefined {
  const status = statusOf(error)
  if ((!isAnswer(error) && status === undefined) || revertDataOf(error) !== undefined) return undefined
  const words = wordsOf(error)
  if (isTooFast(error)) return 'busy'
  if (isIndexing(error)) return 'indexing'
  if (BEHIND.test(words) || (method === END_OF_RANGE && BARE_INVALID.test(words))) return 'behind'
  if (NOT_READY.test(words)) return 'not-ready'
  if (NO_BACKEND.test(words)) return 'no-backend'
  if (!isAnswer(error)) return GATEWAY_STATUSES.has(status ?? 0) ? 'interrupted' : undefined
  if (ABSENT.test(words)) return undefined
  const isInternal = method === 'eth_getBlockByNumber' && answerOf(error)?.code === INTERNAL_ERROR
  return isInternal || NO_ANSWER.test(words) || GATEWAY_STATUSES.has(status ?? 0) ? 'interrupted' : undefined
}

/** Whether the endpoint answered that it will not serve this request, however slowly or often it is asked. */
export const isRefusal = (error: unknown): boolean =>
  isAnswer(error) && !isTooFast(error) && !isIndexing(error) && passingFaultOf(error) === undefined

const isNullBlock = (error: unknown) => causeOf(error, (at): at is Error => at.name === 'BlockNotFoundError')

/** Whether the node said expressly that it does not have a block. Only that is a reason to drop what was read from it. */
export const isAbsentBlock = (error: unknown): boolean =>
  isNullBlock(error) !== undefined || (isRefusal(error) && ABSENT.test(wordsOf(error)))

/** Whether a request for a block failed because the node does not have it. Nodes answer with null, or refuse in their own words. */
export const isMissingBlock = (error: unknown): boolean => isRefusal(error) || isNullBlock(error) !== undefined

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
  /insufficient ?funds|insufficient (MaxFeePerGas for )?sender balance|enough funds|exceeds transaction sender account balance|up-?front cost.* exceeds/i

/** Whether the account cannot pay for the gas and value of a transaction. */
export const lacksEther = (error: unknown): boolean => NO_ETHER.test(wordsOf(error))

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
  if (lacksEther(error)) return inputError('no-ether', `the account's balance is too low for this: ${words}`, {}, error)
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
