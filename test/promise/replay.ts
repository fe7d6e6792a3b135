/** Plays a tape again, with or without an extra party. Then it does what services do, until nobody is short or 20 months have passed. */
import { DAY } from '@nexus/kit/time'
import { decodeCall } from './abis.ts'
import type { Chain, Transaction } from './chain.ts'
import { type Loss, listLosses, type Outcome, readOutcome } from './outcome.ts'
import { listEvents, type Step, type Tape } from './stage.ts'

/** The days between the services' attempts. */
const RETRY_DAYS = [1, 1, 2, 3, 5, 8, 13, 21, 34, 55, 89, 144, 233]
/** The extra party can also act in pauses that end so many days after the story. */
const PAUSE_DAYS = [3, 10, 30]

/** With these calls somebody enters: whoever could not buy, give, post or propose has lost nothing that was promised. */
const ENTRIES = new Set([
  'applyAsProject',
  'buy',
  'contribute',
  'deposit',
  'fundPool',
  'join',
  'open',
  'post',
  'propose',
])
export const isEntry = ({ data }: Transaction): boolean => ENTRIES.has(decodeCall(data)?.name)

/** The time before a step, in which the extra party acts. */
export interface Gap {
  index: number
  from: number
  until: number
}

export interface Run {
  /** The party that is not honest. What it ends with is not compared. */
  extra?: string
  act?: (gap: Gap) => Promise<void>
  /** The outcome without the extra party. */
  baseline?: Outcome
  /** Goes back to the state before the first step. */
  rewind?: () => Promise<void>
}

export interface Result {
  outcome: Outcome
  losses: Loss[]
  /** Whether somebody was kept from entering. Then nothing counts as a loss. */
  isVoid: boolean
  /** The steps that never went through. */
  pending: Step[]
  /** The calls of services that went through. */
  served: Transaction[]
}

/** Lists a tape's steps, and the ends of the pauses after them, which send nothing. */
export const listSteps = ({ steps }: Tape) => [
  ...steps,
  ...PAUSE_DAYS.map(days => ({ time: steps.at(-1).time + days * DAY })),
]

export async function listServiceCalls(chain: Chain, tape: Tape): Promise<Transaction[]> {
  const events = (name: string) => listEvents(chain.logs(), name)
  const calls = []
  for (const { from, list } of tape.services) for (const call of await list({ events })) calls.push({ ...call, from })
  return calls
}

export async function replay(
  network,
  tape: Tape,
  { extra, act, baseline, rewind = tape.rewind }: Run = {},
): Promise<Result> {
  const { chain } = network
  await rewind()
  const pending = new Set<Step>()
  const served = []

  async function serve(time: number) {
    await chain.moveTo(time)
    const calls = [...pending, ...(await listServiceCalls(chain, tape))]
    for (const [from, own] of Map.groupBy(calls, call => call.from.toLowerCase()))
      for (const [n, { success }] of (await chain.probe(from, own)).entries())
        if (success && (await chain.send(own[n])) && !pending.delete(own[n])) served.push(own[n])
  }

  async function compare(): Promise<Result> {
    const outcome = await readOutcome(network, tape)
    const [firstPending] = pending
    const isVoid = firstPending !== undefined && isEntry(firstPending)
    const losses = baseline && !isVoid ? await listLosses(tape, baseline, outcome, extra) : []
    return { outcome, losses, isVoid, pending: [...pending], served }
  }

  let retryTimes: number[] = []
  for (const [index, step] of listSteps(tape).entries()) {
    while (pending.size > 0 && retryTimes[0] < step.time) await serve(retryTimes.shift())
    await act?.({ index, from: chain.now(), until: Math.max(chain.now(), step.time) })
    if (!step.data || (await chain.send(step, step.time))) continue
    pending.add(step)
    // The rest of the story builds on the entry, so this run says nothing.
    if (pending.size === 1 && isEntry(step)) return compare()
    let time = chain.now()
    retryTimes = RETRY_DAYS.map(days => (time += days * DAY))
  }

  let result = await compare()
  for (const days of [0, ...RETRY_DAYS]) {
    if (baseline && result.losses.length === 0) break
    await serve(chain.now() + days * DAY)
    result = await compare()
  }
  return result
}
