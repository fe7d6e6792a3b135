/**
 * Shares one Modbus/TCP address among polls and outputs. Devices behind a converter share a serial line, and many converters take one
 * connection only. So all take turns, and an output that has an order keeps the line to itself: a silent sensor would delay its stop.
 */
import { setTimeout } from 'node:timers/promises'
import { NexusError, tryAgainError } from '@nexus/kit/errors'
import type { ModbusAddress } from './config.ts'

interface Turn {
  user: string
  interruption: AbortController
}

interface Line {
  /** The running turn, and those that wait. */
  turns: Set<Turn>
  lastTurn: Promise<unknown>
  lastUser?: string
  /** Until when each output has reserved the line, by `performance.now()`. */
  reservations: Map<string, number>
}

/** A converter needs a moment to notice that a connection has ended. */
const RELEASE_MS = 100
/** A reservation that is not renewed ends after so many timeouts, which is more than one refresh can take. */
const RESERVED_TIMEOUTS = 4
const MIN_RESERVED_MS = 2_000
const POLL = 'poll'

const lines = new Map<string, Line>()

function lineOf({ host, port }: ModbusAddress): Line {
  const address = `${host.toLowerCase()}:${port}`
  const line = lines.get(address) ?? { turns: new Set(), lastTurn: Promise.resolve(), reservations: new Map() }
  lines.set(address, line)
  return line
}

function mayUse({ reservations }: Line, user: string): boolean {
  for (const [holder, untilMs] of reservations) if (untilMs < performance.now()) reservations.delete(holder)
  return reservations.size === 0 || reservations.has(user)
}

const reservedError = () => tryAgainError('modbus-reserved', 'an output is using the line')

/** Whether a turn had to give way to an output. Nothing is wrong with its device. */
export const isReserved = (error: unknown): boolean => error instanceof NexusError && error.code === 'modbus-reserved'

/**
 * Does the work when the line is free. Its signal tells it to close its connection.
 * @param user the output that works. Left out: a poll
 * @throws NexusError `modbus-reserved`, and what `work` throws
 */
export async function inTurn<T>(
  address: ModbusAddress,
  work: (signal: AbortSignal) => Promise<T>,
  user = POLL,
): Promise<T> {
  const line = lineOf(address)
  if (!mayUse(line, user)) throw reservedError()
  const turn = { user, interruption: new AbortController() }
  const { signal } = turn.interruption
  const mustPause = line.turns.size > 0 || (line.lastUser ?? user) !== user
  line.turns.add(turn)
  line.lastUser = user
  const result = line.lastTurn.then(async () => {
    if (mustPause && !signal.aborted) await setTimeout(RELEASE_MS)
    signal.throwIfAborted()
    return work(signal)
  })
  line.lastTurn = result.catch(() => {})
  return result.finally(() => line.turns.delete(turn))
}

/** Keeps the line for an output, and interrupts all who have no reservation. @returns whether it has interrupted anybody */
export function reserveLine(address: ModbusAddress, user: string): boolean {
  const line = lineOf(address)
  line.reservations.set(user, performance.now() + Math.max(MIN_RESERVED_MS, RESERVED_TIMEOUTS * address.timeoutMs))
  const others = [...line.turns].filter(turn => !mayUse(line, turn.user))
  for (const { interruption } of others) interruption.abort(reservedError())
  return others.length > 0
}

export const releaseLine = (address: ModbusAddress, user: string): void =>
  void lineOf(address).reservations.delete(user)
