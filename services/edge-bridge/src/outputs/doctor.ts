/** Checks whether an output would obey an order now. The doctors of both sides, and the drill, use it. */
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { remedyOf } from '@nexus/runtime/alarms/alarms'
import { bad, type Finding, good, unknown, warning } from '@nexus/runtime/doctor/finding'
import { jsonOf, type Transport } from '@nexus/runtime/http/transport'
import { z } from 'zod'
import type { OutputConfig } from './config.ts'
import type { OutputState } from './envelope.ts'
import { stoppedText } from './output.ts'

const CHECK = 'siren'
const TIMEOUT_MS = 5_000
const NOTICE_SECONDS = 30 * DAY
/** The last second of the year 9999. */
const MAX_TIME = 253_402_300_799

const statesSchema = z.array(
  z.object({
    name: z.string(),
    keys: z.array(z.string()),
    maxSeconds: z.int(),
    maxTimesADay: z.int(),
    until: z.int().min(0).max(MAX_TIME),
    ordersLeft: z.int(),
    isStopped: z.boolean(),
    now: z.int(),
    problem: z.string().optional(),
  }),
)

/** @returns undefined if the gateway does not tell them: it has no outputs, or is of an earlier release. @throws NexusError `peer-unreachable` */
export async function fetchOutputs(transport: Transport, gateway: string): Promise<OutputState[] | undefined> {
  const request = { method: 'GET', url: `${gateway}/outputs`, timeoutMs: TIMEOUT_MS, mostBytes: 1_000_000 } as const
  const answer = await transport.request(request)
  return answer.status === 200 ? statesSchema.safeParse(jsonOf(answer)).data : undefined
}

export const stoppedFinding = (name: string): Finding =>
  bad(CHECK, stoppedText(name), remedyOf({ code: 'output-stopped' }))

/** @param needed the orders that must be left */
export function checkOutput(state: OutputState, needed = 1): Finding[] {
  const { name, maxSeconds, maxTimesADay, ordersLeft, isStopped, problem, now } = state
  const left = `"${name}" sounds for up to ${maxSeconds} s, and has ${ordersLeft} of ${maxTimesADay} orders left today`
  const more = `Wait until earlier orders are 24 hours old, or raise "maxTimesADay" at the gateway.`
  return [
    ordersLeft >= needed ? good(CHECK, left) : bad(CHECK, `${left}, but needs ${needed}`, more),
    ...(isStopped ? [stoppedFinding(name)] : []),
    ...(problem
      ? [bad(CHECK, `the output "${name}" cannot be switched: ${problem}`, remedyOf({ code: 'output' }))]
      : []),
    ...checkEnd(state, now),
  ]
}

function checkEnd({ name, until }: Pick<OutputConfig, 'name' | 'until'>, now: number): Finding[] {
  if (until > now + NOTICE_SECONDS) return []
  const found = `"${name}" obeys no order after ${formatUtcSeconds(until)}`
  return [(until <= now ? bad : warning)(CHECK, found, 'Set a later "until" at the gateway.')]
}

/** Checks a gateway's own outputs. @param states undefined while it is off */
export const checkOwnOutputs = (
  configs: readonly OutputConfig[],
  states: readonly OutputState[] | undefined,
  now: number,
): Finding[] =>
  configs.flatMap(config => {
    const { name, maxSeconds, maxTimesADay } = config
    const state = states?.find(one => one.name === name)
    if (state) return checkOutput(state)
    const limits = `"${name}" sounds for up to ${maxSeconds} s, ${maxTimesADay} times a day`
    return [unknown(CHECK, `${limits}. Start the gateway to see its state`), ...checkEnd(config, now)]
  })
