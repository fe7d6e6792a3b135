import { inputError, tryAgainError } from '@nexus/kit/errors'
import type { CompleteEvents } from '../events/late-events.ts'
import type { Pace } from '../events/logs.ts'
import type { Clock } from '../service/clock.ts'
import type { Log } from '../service/log.ts'
import { causeOf, wordsOf } from './failures.ts'

export interface Endpoint {
  host: string
  send(method: string, params: unknown): Promise<unknown>
  pace: Pace
  /** Whether it serves the right chain; asked again after a failure. */
  checked: Promise<void> | undefined
  block: bigint | null
  movedAtMs: number
  complete: CompleteEvents | undefined
  failures: number
  restsUntilMs: number
  problem: string | null
}

/** A head may stand still this long before the other endpoints are asked for theirs. */
const STILL_MS = 15_000
/** Then it is said, and again each time that this has doubled. */
const FIRST_TOLD_STILL_MS = 60_000
/** Where the chain's date is not ours, comparisons find nothing. They become rarer, down to one in this time. */
const MAX_COMPARE_MS = 1_800_000
const FIRST_REST_MS = 5_000
const LONGEST_REST_MS = 600_000

export const MAX_LAG_SECONDS = 300

/** Whether a head of this time can be the chain's newest. Then no other endpoint has to be asked, and none can displace it. */
export const isRecent = (timestamp: number, nowMs: number): boolean =>
  Math.abs(nowMs / 1_000 - timestamp) <= MAX_LAG_SECONDS

const nexusOf = (error: unknown) => causeOf(error, (at): at is Error & { code: string } => at.name === 'NexusError')
export const codeOf = (error: unknown): string | undefined => nexusOf(error)?.code

export interface HealthOptions {
  chainId: number | undefined
  clock: Clock
  log: Log
}

/** Notices which endpoints fail, hang, serve another chain, stand still or lag. Those rest for a while, longer each time. */
export function watchHealth(endpoints: readonly Endpoint[], { chainId, clock, log }: HealthOptions) {
  let inUse: Endpoint | undefined
  let comparedAtMs = clock.nowMs()
  let toldStillMs = FIRST_TOLD_STILL_MS / 2
  let lagCheck = { atMs: Number.NEGATIVE_INFINITY, pauseMs: STILL_MS }
  /** These answer well, with old facts. Only catching up brings one back. */
  const [lagging, standing] = [new Set<Endpoint>(), new Set<Endpoint>()]
  const comparisons = new Map<Endpoint, Promise<unknown>>()

  const isBehind = (endpoint: Endpoint) => lagging.has(endpoint) || standing.has(endpoint)
  const isResting = ({ restsUntilMs }: Endpoint) => restsUntilMs > clock.nowMs()
  /** The resting ones are still better than none. */
  const inOrder = () => [...endpoints.filter(one => !isResting(one)), ...endpoints.filter(isResting)]

  function rest(endpoint: Endpoint, problem: string): void {
    const restMs = Math.min(LONGEST_REST_MS, FIRST_REST_MS * 2 ** endpoint.failures)
    endpoint.failures++
    endpoint.checked = undefined
    endpoint.restsUntilMs = clock.nowMs() + restMs
    // Where there is no other, whoever asked says what went wrong.
    const level = endpoints.length > 1 ? 'warn' : 'debug'
    if (endpoint.problem !== problem)
      log[level]({ endpoint: endpoint.host, problem, restMs }, 'endpoint left for another')
    endpoint.problem = problem
  }

  function use(endpoint: Endpoint): void {
    if (isBehind(endpoint)) return
    if (endpoint.problem !== null) log.info({ endpoint: endpoint.host }, 'endpoint works again')
    inUse = endpoint
    endpoint.problem = null
    endpoint.restsUntilMs = 0
  }

  function learnHead(endpoint: Endpoint, block: bigint): void {
    if (block === endpoint.block) return
    endpoint.block = block
    endpoint.movedAtMs = clock.nowMs()
    if (!lagging.has(endpoint)) endpoint.failures = 0
    toldStillMs = FIRST_TOLD_STILL_MS / 2
  }

  const askHead = async (endpoint: Endpoint) => {
    const block = BigInt((await endpoint.send('eth_blockNumber', [])) as string)
    learnHead(endpoint, block)
    return block
  }

  /** @throws NexusError `wrong-chain`, `endpoint-behind`; what the endpoint throws */
  const check = (endpoint: Endpoint): Promise<void> =>
    (endpoint.checked ??= look(endpoint).catch(error => {
      endpoint.checked = undefined // whatever went wrong, the next request asks again
      throw error
    }))

  async function look(endpoint: Endpoint): Promise<void> {
    if (chainId === undefined && !isBehind(endpoint)) return
    const served = chainId && Number(await endpoint.send('eth_chainId', []))
    if (served !== chainId)
      throw inputError('wrong-chain', `${endpoint.host} serves chain ${served}, not ${chainId}: check its URL`, {
        ...{ endpoint: endpoint.host, expected: chainId, actual: served },
      })
    // One that was left for standing still must have caught up.
    if (endpoint.problem !== null && endpoints.length > 1) {
      const [block, best] = [await askHead(endpoint), highest()]
      if (block + 1n < best) throw behind(endpoint, best)
    }
    lagging.delete(endpoint)
    standing.delete(endpoint)
  }

  const highest = () => endpoints.reduce((most, { block }) => (block !== null && block > most ? block : most), 0n)
  function behind(endpoint: Endpoint, best: bigint) {
    const { host, block } = endpoint
    const state = lagging.has(endpoint) ? 'lags' : 'stands still'
    return tryAgainError('endpoint-behind', `${host} ${state} at block ${block} while the chain is at ${best}`, {
      host,
    })
  }

  /** Asks the others when a head has not moved for a while. @throws NexusError `endpoint-behind` */
  async function compare(endpoint: Endpoint): Promise<void> {
    const now = clock.nowMs()
    const stillMs = now - endpoint.movedAtMs
    if (stillMs < STILL_MS || now - comparedAtMs < STILL_MS) return
    comparedAtMs = now
    if (stillMs >= toldStillMs * 2) {
      toldStillMs = stillMs
      log.warn(
        { endpoint: endpoint.host, block: Number(endpoint.block), stillMs },
        'the head of the chain stands still',
      )
    }
    const best = await askOthers(endpoint)
    if (endpoint.block === null || best <= endpoint.block + 1n) return
    standing.add(endpoint)
    throw behind(endpoint, best)
  }

  /** Asks the others when a head moves, but is not recent. @throws NexusError `endpoint-behind` */
  async function compareAge(endpoint: Endpoint, block: bigint, timestamp: number): Promise<void> {
    const now = clock.nowMs()
    if (isRecent(timestamp, now)) lagCheck.pauseMs = STILL_MS
    if (isRecent(timestamp, now) || now - lagCheck.atMs < lagCheck.pauseMs) return
    lagCheck = { atMs: now, pauseMs: Math.min(MAX_COMPARE_MS, 2 * lagCheck.pauseMs) }
    const best = await askOthers(endpoint)
    // The chain may have moved on while the others were asked.
    if (best <= block + 1n || best <= (await askHead(endpoint)) + 1n) return
    lagging.add(endpoint)
    lagCheck = { atMs: Number.NEGATIVE_INFINITY, pauseMs: STILL_MS } // the next one may lag too
    throw behind(endpoint, best)
  }

  /** Comparisons are rare, so a head that arrives during one shares its result. @throws NexusError `endpoint-behind` */
  function checkHead(endpoint: Endpoint, block: bigint, timestamp: number | undefined): Promise<void> {
    learnHead(endpoint, block)
    const checked = Promise.allSettled([comparisons.get(endpoint)]).then(async () => {
      if (isBehind(endpoint)) throw behind(endpoint, highest())
      await compare(endpoint)
      if (timestamp !== undefined) await compareAge(endpoint, block, timestamp)
    })
    comparisons.set(endpoint, checked)
    return checked
  }

  /** @returns the highest head of the others that work */
  async function askOthers(endpoint: Endpoint): Promise<bigint> {
    const others = endpoints.filter(other => other !== endpoint && !isResting(other))
    const heads = await Promise.all(
      others.map(other =>
        check(other)
          .then(() => askHead(other))
          .catch(error => {
            failed(other, error)
            return 0n
          }),
      ),
    )
    return BigInt(Math.max(0, ...heads.map(Number)))
  }

  function failed(endpoint: Endpoint, error: unknown): void {
    rest(endpoint, nexusOf(error)?.message ?? wordsOf(error))
  }

  /** Leaves the endpoint in use for the next one; false when there is no other to go to. */
  function distrust(why: string): boolean {
    if (!inUse || !endpoints.some(other => other !== inUse && !isResting(other))) return false
    rest(inUse, why)
    return true
  }

  return { isResting, inOrder, use, learnHead, askHead, check, compare, checkHead, failed, distrust }
}
