/** Compares the events of payout runs with the state of their contract, which shows a step that an index or an endpoint has left out. */
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { tryAgainError } from '@nexus/kit/errors'
import { type Address, createClient, custom, parseAbi, parseEventLogs, type RpcLog, toEventSelector } from 'viem'
import type { EventSource, ReadCached } from '../events/cache.ts'
import type { EventFilter, RpcEvent } from '../events/late-events.ts'
import type { Blocks } from '../events/logs.ts'
import type { Call } from '../rpc/multicall-batches.ts'
import { readCalls } from '../rpc/read-calls.ts'
import { alternatives } from './format.ts'

export const RUN_STEPS = ['RunOpened', 'RunTaken', 'LinesReturned', 'RunAnswered', 'RunAbandoned', 'RunChanged']
const STEP_TOPICS: readonly string[] = payoutRunsAbi.flatMap(item =>
  item.type === 'event' && RUN_STEPS.includes(item.name) ? toEventSelector(item) : [],
)
/** Values of the contract's `RunState`. */
const RUN_STATE = { none: 0, taken: 2 }
/** The first fields of the registry's `Anchor`. Its whole ABI would be a large download for a page. */
const anchorAbi = parseAbi([
  'function anchorOf(bytes32 aepId) view returns (int64 value, uint40 from, uint40 to, uint40 finalAt, uint32 sequence)',
])
type AnchorFields = readonly [value: bigint, from: number, to: number, finalAt: number, sequence: number]

interface RunProgress {
  state: number
  /** With `sequence`, it identifies the pack of the last verdict. Both are 0 before the first. */
  observedAt: number
  sequence: number
  paidAssets: bigint
  returnedAssets: bigint
  isAbandoned: boolean
}

/** PayoutRuns at one block. */
interface RunsContract {
  address: Address
  readState<T>(calls: readonly Call[]): Promise<T[]>
}

// `RpcEvent` names only some of a log's fields.
const parseSteps = (steps: readonly RpcEvent[]) =>
  parseEventLogs({ abi: payoutRunsAbi, logs: steps as unknown as RpcLog[] })

/** Returns are added up, because the totals of a later step would hide one that was left out. */
function explainsTotals(events: ReturnType<typeof parseSteps>, progress: RunProgress): boolean {
  let [assets, paid, returned] = [0n, 0n, 0n]
  for (const { eventName, args } of events) {
    if (eventName === 'RunOpened') assets = args.run.assets
    if (eventName === 'RunChanged') paid = args.paidAssets
    if (eventName === 'LinesReturned') returned += args.lines.total
    if (eventName === 'RunAbandoned') returned += args.assets
    if (eventName === 'RunAnswered' && args.verdict.returnedAssets > returned)
      returned = args.verdict.returnedAssets < assets ? args.verdict.returnedAssets : assets
  }
  const has = (name: string) => events.some(({ eventName }) => eventName === name)
  return (
    has('RunOpened') === (progress.state !== RUN_STATE.none) &&
    has('RunTaken') === (progress.state === RUN_STATE.taken) &&
    has('RunAbandoned') === progress.isAbandoned &&
    has('RunAnswered') === (progress.observedAt !== 0) &&
    paid === progress.paidAssets &&
    returned === progress.returnedAssets
  )
}

/**
 * Finds a run whose events do not explain its state. A verdict that confirms a return changes no total, so the last verdict's pack is
 * compared too.
 * @param readSteps gives the events up to the contract's block. It is called after the state is read, which nodes soon drop
 * @returns the run's ID, or undefined if all agree
 */
export async function findContradictedRun(
  { address, readState }: RunsContract,
  ids: readonly (string | undefined)[],
  readSteps: () => Promise<readonly RpcEvent[]>,
): Promise<string | undefined> {
  const runIds = [...new Set(ids)]
  const call = (functionName: string, ...args: unknown[]): Call => ({ address, abi: payoutRunsAbi, functionName, args })
  // The first result is an address, and the others are those of `progressOf`.
  const [registry, ...states] = (await readState([
    call('registry'),
    ...runIds.map(runId => call('progressOf', runId)),
  ])) as [Address, ...RunProgress[]]
  const steps = Map.groupBy(await readSteps(), ({ topics }) => topics[1])
  const runs = states.map((progress, n) => {
    const runId = runIds[n]
    return { runId, progress, events: parseSteps(steps.get(runId) ?? []) }
  })
  const unexplained = runs.find(({ events, progress }) => !explainsTotals(events, progress))
  if (unexplained) return unexplained.runId
  const answered = runs.flatMap(({ events, ...run }) => {
    const last = events.findLast(event => event.eventName === 'RunAnswered')
    return last ? [{ ...run, aepId: last.args.aepId }] : []
  })
  const anchors = await readState<AnchorFields>(
    answered.map(({ aepId }) => ({ address: registry, abi: anchorAbi, functionName: 'anchorOf', args: [aepId] })),
  )
  return answered.find(({ progress }, n) => {
    const [, , to, , sequence] = anchors[n] ?? []
    return to !== progress.observedAt || sequence !== progress.sequence
  })?.runId
}

export interface RunReaders extends Pick<EventSource, 'host' | 'send'> {
  read: ReadCached
  /** Reads every block from the endpoint, without an index. */
  scan: ReadCached
  /** Drops the cached events of a contract. */
  forget(address: string): Promise<void>
}

/**
 * Reads the whole history of payout runs, and makes sure that it explains the contract's present state.
 * @throws NexusError `chain-refused` if the endpoint itself leaves out a step
 */
export async function readConfirmedRuns(
  { host, send, read, scan, forget }: RunReaders,
  filter: EventFilter & { address: Address },
  blocks: Blocks,
): Promise<readonly RpcEvent[]> {
  const { address } = filter
  const asked = alternatives(filter.topics?.[0])
  if (!STEP_TOPICS.every(topic => asked.includes(topic))) return read(filter, blocks)
  const client = createClient({
    transport: custom({ request: ({ method, params }) => send(method, params) }, { retryCount: 0 }),
  })

  async function compare(readWith: ReadCached) {
    const events = await readWith(filter, blocks)
    const runIds = events.flatMap(({ topics: [topic = '', runId] }) => (STEP_TOPICS.includes(topic) ? [runId] : []))
    if (runIds.length === 0) return { events, runId: undefined }
    const latest = BigInt(String(await send('eth_blockNumber', [])))
    const head = latest > blocks.to ? latest : blocks.to
    const readSteps = async () =>
      head > blocks.to ? [...events, ...(await readWith(filter, { from: blocks.to + 1n, to: head }))] : events
    const contract: RunsContract = { address, readState: calls => readCalls(client, calls, head) }
    return { events, runId: await findContradictedRun(contract, runIds, readSteps) }
  }

  // An endpoint's newest events can lag behind its state. So the first contradiction costs no new scan of the chain.
  let found = await compare(read)
  if (found.runId) found = await compare(read)
  if (!found.runId) return found.events
  await forget(address)
  const { events, runId } = await compare(scan)
  if (!runId) return events
  await forget(address)
  throw tryAgainError(
    'chain-refused',
    `${host} leaves out a step of the payout run ${runId}: its events contradict the contract's state. Try again later, or use another endpoint`,
    { runId },
  )
}
