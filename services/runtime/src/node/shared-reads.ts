/**
 * At rest, the services of a node poll the chain at the same ticks of the clock, and equal requests of one such round reach an endpoint
 * once. No answer is older than the tick at which its reader was due. All other work, and so every sender, asks the endpoint itself.
 */

import { AsyncLocalStorage } from 'node:async_hooks'
import { createHash } from 'node:crypto'
import type { Clock } from '../service/clock.ts'
import { nodeFolder } from './environment.ts'
import { type ReadMessage, type ReadReply, ROUND_MS } from './read-cache.ts'

type Send = (method: string, params: unknown) => Promise<unknown>
/** As an endpoint gives it. The caller checks it. */
type Block = { number?: string; hash?: string } | null

/** One loop's part in a round. */
interface Round {
  tickMs: number
  nowMs(): number
  /** A service that repeats a request doubts the answer, so it gets a new one. */
  asked: Set<string>
  /** The node or another service has not answered in time. */
  isAbandoned: boolean
}

const MAX_WAIT_MS = 3_000
/** A timer can end a little before the clock shows its time. */
const TIMER_SLACK_MS = 20
const rounds = new AsyncLocalStorage<Round>()
let lastRound: Round | undefined

/** @returns the next tick of a period in unix milliseconds; undefined outside a node, and for periods too short to be a rest */
function findNextTick(periodMs: number, nowMs: number): number | undefined {
  if (!process.connected || nodeFolder() === undefined || periodMs < ROUND_MS) return undefined
  return (Math.floor(nowMs / periodMs) + 1) * periodMs
}

/** When routine work is due again: after its period, or in a node at the period's next tick, which is never later. */
export const scheduleRoutine = (periodMs: number, nowMs: number): number =>
  findNextTick(periodMs, nowMs) ?? nowMs + periodMs

/** Shortens a pause at rest so that it ends at a tick. @returns undefined if the loop is busy, or due before the tick */
export function planSharedPoll(periodMs: number, pauseMs: number, clock: Pick<Clock, 'nowMs'>) {
  if (Math.min(periodMs, pauseMs) < ROUND_MS) return undefined
  const nowMs = clock.nowMs()
  const tickMs = findNextTick(periodMs, nowMs)
  if (tickMs === undefined || tickMs > nowMs + pauseMs) return undefined
  return { tickMs, pauseMs: tickMs - nowMs + TIMER_SLACK_MS }
}

/** Runs the work that was due at a tick. If it begins late or takes long, it reads alone. */
export function joinRound<T>(tickMs: number, nowMs: () => number, work: () => T): T {
  lastRound = { tickMs, nowMs, asked: new Set(), isAbandoned: false }
  return rounds.run(lastRound, work)
}

/** For work in another loop that follows each poll, such as publishing: it shares reads while that poll's round lasts. */
export const continueRound = <T>(work: () => T): T => (lastRound ? rounds.run(lastRound, work) : work())

const isOpen = ({ tickMs, nowMs, isAbandoned }: Round) => !isAbandoned && Math.abs(nowMs() - tickMs) < ROUND_MS

/** Wraps the requests to one endpoint. It lies below failover and the comparison of endpoints, which each service still does itself. */
export function shareReads(url: string, send: Send): Send {
  let lastHead: Block = null

  async function readHead(round: Round | undefined, ask: () => Promise<unknown>): Promise<unknown> {
    let head = (await (round ? readOnce(round, [url], ask) : ask())) as Block
    // Other work of this service has seen a newer block. An older one would look like a reorganisation.
    if (round && Number(head?.number) < Number(lastHead?.number)) head = (await ask()) as Block
    lastHead = head
    return head
  }

  return (method, params) => {
    const joined = rounds.getStore()
    const round = joined && isOpen(joined) ? joined : undefined
    const ask = () => send(method, params)
    const args: unknown[] = Array.isArray(params) ? params : []
    if (method === 'eth_getBlockByNumber' && args[0] === 'latest' && !args[1]) return readHead(round, ask)
    const head = lastHead?.hash // a block's number means the same only below the same head
    return round && head && isShareable(method, args) ? readOnce(round, [url, head, method, params], ask) : ask()
  }
}

const isNumber = (block: unknown) => typeof block === 'string' && block.startsWith('0x')

/** Only reads of named blocks are shared: never a nonce, a balance, a receipt, a fee or the latest state. */
function isShareable(method: string, [first, second]: readonly unknown[]): boolean {
  if (method === 'eth_getBlockByNumber') return isNumber(first) || first === 'finalized'
  if (method === 'eth_getLogs') return isNumber((first as { toBlock?: unknown }).toBlock) // a filter
  return method === 'eth_call' && isNumber(second)
}

/** A failure is not shared, so each service judges an endpoint by its own requests. */
async function readOnce(round: Round, request: unknown[], ask: () => Promise<unknown>): Promise<unknown> {
  const key = createHash('sha256')
    .update(JSON.stringify([round.tickMs, request]))
    .digest('base64')
  if (round.asked.has(key)) return ask()
  round.asked.add(key)
  const reply = await askNode(key)
  if (!reply) round.isAbandoned = true
  if (!reply?.isFirst) return reply?.result ?? ask()
  let result: unknown
  try {
    result = await ask()
    return result
  } finally {
    tellNode({ kind: 'put', key, result })
  }
}

const waiting = new Map<number, (reply: ReadReply) => void>()
let lastId = 0

/** The callback takes the error of a node that has ended. */
const tellNode = (message: ReadMessage) => process.send?.(message, () => {})

/** @returns undefined if no reply comes in time */
async function askNode(key: string): Promise<ReadReply | undefined> {
  const id = ++lastId
  if (id === 1) {
    process.on('message', (reply: ReadReply) => waiting.get(reply.id)?.(reply))
    process.channel?.unref() // a service that has stopped must still end
  }
  let timer: NodeJS.Timeout | undefined
  const reply = await new Promise<ReadReply | undefined>(resolve => {
    timer = setTimeout(resolve, MAX_WAIT_MS, undefined)
    waiting.set(id, resolve)
    tellNode({ kind: 'get', id, key })
  })
  clearTimeout(timer)
  waiting.delete(id)
  return reply
}
