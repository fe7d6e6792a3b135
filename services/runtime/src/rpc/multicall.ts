import { BaseError, ContractFunctionRevertedError } from 'viem'
import { type Chain, type Head, readChain } from '../chain/chain.ts'
import { MULTICALL3 } from '../chain/profiles.ts'
import { explainFailure, isTooFast, revertDataOf } from './failures.ts'
import { type Call, isRequestFailure, toBatches } from './multicall-batches.ts'

/** The result of a call, or the name of the error that it reverts with. The name is undefined if the revert cannot be decoded. */
export type Answer<T> = { ok: true; result: T } | { ok: false; refusal: string | undefined }

type Reader = { client: Pick<Chain['client'], 'getCode' | 'multicall' | 'readContract'> }
type Block = Pick<Head, 'number'>

/** Caches for each client whether its chain has Multicall3. */
const withMulticall = new WeakMap<object, boolean>()

export async function hasMulticall({ client }: Reader): Promise<boolean> {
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
export async function tryMulticall<T>(chain: Reader, head: Block, contracts: readonly object[]): Promise<Answer<T>[]> {
  const calls = contracts as readonly Call[] // each names its own ABI; the caller knows what comes back
  const answers = await Promise.all(toBatches(calls).map(some => sendBatch<T>(chain, head, some)))
  return answers.flat()
}

/** Makes a batch of reads on one block. A read that reverts gives undefined. @throws NexusError as `tryMulticall` */
export async function readMulticall<T>(
  chain: Reader,
  head: Block,
  contracts: readonly object[],
): Promise<(T | undefined)[]> {
  const answers = await tryMulticall<T>(chain, head, contracts)
  return answers.map(answer => (answer.ok ? answer.result : undefined))
}

/** Sends one batch. If the endpoint rejects it, it is halved. A single call goes without multicall, so its result may have any length. */
async function sendBatch<T>(chain: Reader, head: Block, calls: readonly Call[]): Promise<Answer<T>[]> {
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

async function callAlone<T>({ client }: Reader, head: Block, call: Call): Promise<Answer<T>> {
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

function revertName(error: unknown): string | undefined {
  const revert = error instanceof BaseError && error.walk(one => one instanceof ContractFunctionRevertedError)
  return revert instanceof ContractFunctionRevertedError ? revert.data?.errorName : undefined
}
