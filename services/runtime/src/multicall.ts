import {
  type Abi,
  BaseError,
  ContractFunctionExecutionError,
  ContractFunctionRevertedError,
  encodeFunctionData,
} from 'viem'
import { type Chain, type Head, readChain, revertDataOf } from './chain.ts'
import { MULTICALL3 } from './chain-profiles.ts'
import { explainFailure, isTooFast } from './failures.ts'

/**
 * A deployless multicall sends its calls as init code (at most 49,152 bytes) and gets the results as contract code (at most 24,576).
 * These limits leave room for the encoding.
 */
const MAX_REQUEST_BYTES = 40_000
const MAX_ANSWER_BYTES = 24_000

/** The result of a call, or the name of the error that it reverts with. The name is undefined if the revert cannot be decoded. */
export type Answer<T> = { ok: true; result: T } | { ok: false; refusal: string | undefined }

interface Call {
  address: `0x${string}`
  abi: Abi
  functionName: string
  args?: readonly unknown[]
}

/** Caches for each client whether its chain has Multicall3. */
const withMulticall = new WeakMap<object, boolean>()

async function hasMulticall({ client }: Chain): Promise<boolean> {
  const known = withMulticall.get(client)
  if (known !== undefined) return known
  const code = await readChain(() => client.getCode({ address: MULTICALL3 }))
  const isThere = code !== undefined && code !== '0x'
  withMulticall.set(client, isThere)
  return isThere
}

/**
 * Simulates a batch of calls on one block, in as few RPC requests as possible. Chains without Multicall3 get a deployless multicall.
 * Each call sees the effects of the earlier calls in its request.
 * @throws NexusError retryable, if the endpoint fails: only a contract's own revert counts as an answer
 */
export async function tryMulticall<T>(chain: Chain, head: Head, contracts: readonly object[]): Promise<Answer<T>[]> {
  const calls = contracts as readonly Call[] // each names its own ABI; the caller knows what comes back
  const answers = await Promise.all(toBatches(calls).map(some => sendBatch<T>(chain, head, some)))
  return answers.flat()
}

/** Makes a batch of reads on one block. A read that reverts gives undefined. @throws NexusError as `tryMulticall` */
export async function readMulticall<T>(
  chain: Chain,
  head: Head,
  contracts: readonly object[],
): Promise<(T | undefined)[]> {
  const answers = await tryMulticall<T>(chain, head, contracts)
  return answers.map(answer => (answer.ok ? answer.result : undefined))
}

/** Sends one batch. If the endpoint rejects it, it is halved. A single call goes without multicall, so its result may have any length. */
async function sendBatch<T>(chain: Chain, head: Head, calls: readonly Call[]): Promise<Answer<T>[]> {
  const target = (await hasMulticall(chain)) ? { multicallAddress: MULTICALL3 } : { deployless: true }
  const results = (await readChain(() =>
    chain.client.multicall({
      contracts: calls as never,
      ...(target as { deployless: true }), // viem's type knows one way at a time
      batchSize: 0, // all in one
      blockNumber: head.number,
    }),
  )) as { status: string; result: T; error?: unknown }[]
  const failure = results.map(({ error }) => error).find(isRequestFailure)
  if (failure === undefined)
    return results.map(({ status, result, error }) =>
      status === 'success' ? { ok: true, result } : { ok: false, refusal: revertName(error) },
    )
  const explained = explainFailure(failure)
  if (codeOf(explained) === 'chain-unavailable' || isTooFast(failure)) throw explained
  const [only] = calls
  if (calls.length === 1 && only) return [await callAlone<T>(chain, head, only)]
  const half = Math.ceil(calls.length / 2)
  return [
    ...(await sendBatch<T>(chain, head, calls.slice(0, half))),
    ...(await sendBatch<T>(chain, head, calls.slice(half))),
  ]
}

async function callAlone<T>({ client }: Chain, head: Head, call: Call): Promise<Answer<T>> {
  try {
    const result = await client.readContract({ ...call, blockNumber: head.number })
    return { ok: true, result: result as T }
  } catch (error) {
    const explained = explainFailure(error)
    const isContractError = revertDataOf(error) !== undefined || /^(no-contract|bad-answer)$/.test(codeOf(explained))
    if (!isContractError) throw explained
    return { ok: false, refusal: revertName(error) }
  }
}

const codeOf = (error: unknown): string => String((error as { code?: unknown }).code)

/** Whether the request failed, and not one of its calls. viem gives each call that failure. */
const isRequestFailure = (error: unknown): boolean =>
  error instanceof ContractFunctionExecutionError && error.functionName === 'aggregate3'

function revertName(error: unknown): string | undefined {
  const revert = error instanceof BaseError && error.walk(one => one instanceof ContractFunctionRevertedError)
  return revert instanceof ContractFunctionRevertedError ? revert.data?.errorName : undefined
}

/** Splits calls into batches that stay within the size limits. */
function toBatches(calls: readonly Call[]): Call[][] {
  const requests: Call[][] = []
  let [requestBytes, answerBytes] = [Number.POSITIVE_INFINITY, 0]
  for (const call of calls) {
    const [asked, answered] = [requestBytesOf(call), answerBytesOf(call)]
    requestBytes += asked
    answerBytes += answered
    if (requestBytes > MAX_REQUEST_BYTES || answerBytes > MAX_ANSWER_BYTES) {
      requests.push([])
      requestBytes = asked
      answerBytes = answered
    }
    requests.at(-1)?.push(call)
  }
  return requests
}

const WORD = 32
const padded = (bytes: number) => Math.ceil(bytes / WORD) * WORD

/** A call's place in the list, its target, whether it may fail, and its data with place and length. */
const requestBytesOf = (call: Call): number => 5 * WORD + padded((encodeFunctionData(call as never).length - 2) / 2) // the ABI names the function

/** Room for a revert with a few values. */
const MIN_WORDS = 5
/** A guess for what has no fixed length. Where it is too low, the request is refused and halved. */
const WORDS_OF_UNKNOWN = 40

/** An answer's place in the list, whether it succeeded, and its data with place and length. */
function answerBytesOf({ abi, functionName }: Call): number {
  const item = abi.find(one => one.type === 'function' && one.name === functionName)
  const outputs = item?.type === 'function' ? item.outputs : []
  return WORD * (4 + Math.max(MIN_WORDS, wordsOf(outputs)))
}

interface Parameter {
  type: string
  components?: readonly Parameter[]
}

const wordsOf = (parameters: readonly Parameter[]): number =>
  parameters.reduce((words, { type, components }) => {
    const one = components ? wordsOf(components) : 1
    if (/\[\]|^(string|bytes)(\[|$)/.test(type)) return words + WORDS_OF_UNKNOWN
    const times = [...type.matchAll(/\[(\d+)\]/g)].reduce((product, [, n]) => product * Number(n), 1)
    return words + one * times
  }, 0)
