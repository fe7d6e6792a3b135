import type { Hex } from '@nexus/kit/canonical'
import { DAY } from '@nexus/kit/time'
import type { Acts } from './acts.ts'
import type { OutputConfig } from './config.ts'
import { isOrderSigned, type Order } from './order.ts'

interface Situation {
  acts: Acts
  /** Public key of this gateway. */
  gateway: Hex
  /** Unix seconds. */
  now: number
  isStopped: boolean
  isBusy: boolean
  /** Why the relay could not be reached at the last try. */
  problem?: string | undefined
}

/** The limits of an output, and what is left of them. A gateway serves it at `/outputs`. */
export interface OutputState extends Pick<OutputConfig, 'name' | 'keys' | 'maxSeconds' | 'maxTimesADay' | 'until'> {
  /** Of the last 24 hours. */
  ordersLeft: number
  isStopped: boolean
  /** The gateway's time, in unix seconds. */
  now: number
  /** Why its relay cannot be reached. */
  problem?: string | undefined
}

export const countOrdersLeft = ({ name, maxTimesADay }: OutputConfig, acts: Acts, now: number): number =>
  Math.max(0, maxTimesADay - acts.acceptedSince(name, now - DAY))

/** Reads the limit from the refusal `too-long`. Gateways of all releases name it in the same words. */
export function findMaxSeconds(refusal: string): number | undefined {
  const [, seconds] = / s are more than ([1-9]\d{0,3}) s$/.exec(refusal) ?? []
  return seconds === undefined ? undefined : Number(seconds)
}

/** Why an order does not count here, if so. The gateway decides this alone, whoever signed the order. */
export function objectionTo(
  order: Order,
  config: OutputConfig,
  { acts, gateway, now, isStopped, isBusy, problem }: Situation,
): { code: string; reason: string } | undefined {
  const { keys, maxSeconds, maxTimesADay, until } = config
  const refuse = (code: string, reason: string) => ({ code, reason })
  if (!isOrderSigned(order, keys)) return refuse('forged', 'its signature is not valid for a key in the configuration')
  if (order.gateway !== gateway) return refuse('other-gateway', 'it is for another gateway')
  if (order.reason.kind === 'draft') return refuse('draft', 'it is a draft, for which a person has to decide')
  if (isStopped) return refuse('stopped', 'the stop button was pressed, and nobody has released it')
  if (now >= until) return refuse('over', 'the time in which orders count is over')
  if (order.expiresAt <= now) return refuse('expired', 'it has expired: check the clocks')
  if (order.expiresAt > now + DAY) return refuse('too-early', 'it expires in more than a day')
  if (order.seconds > maxSeconds) return refuse('too-long', `${order.seconds} s are more than ${maxSeconds} s`)
  if (countOrdersLeft(config, acts, now) === 0)
    return refuse('too-often', `there were ${maxTimesADay} orders in the last 24 hours`)
  // A receiver repeats a warning's failed order at once, so a relay that is away for seconds would use up the orders of a day.
  if (problem !== undefined && order.reason.kind === 'warning')
    return refuse('modbus-unreachable', `its relay cannot be switched: ${problem}`)
  return isBusy ? refuse('busy', 'another order is under way') : undefined
}
