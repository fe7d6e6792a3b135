/** How many calls fit into one multicall. It runs in browsers too. */
import { type Abi, ContractFunctionExecutionError, encodeFunctionData } from 'viem'

/**
 * A deployless multicall sends its calls as init code (at most 49,152 bytes) and gets the results as contract code (at most 24,576).
 * These limits leave room for the encoding.
 */
const MAX_REQUEST_BYTES = 40_000
const MAX_ANSWER_BYTES = 24_000

export interface Call {
  address: `0x${string}`
  abi: Abi
  functionName: string
  args?: readonly unknown[]
}

/** Whether the request failed, and not one of its calls. viem gives each call that failure. */
export const isRequestFailure = (error: unknown): boolean =>
  error instanceof ContractFunctionExecutionError && error.functionName === 'aggregate3'

/** Splits calls into batches that stay within the size limits. */
export function toBatches<One extends Call>(calls: readonly One[]): One[][] {
  const requests: One[][] = []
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
