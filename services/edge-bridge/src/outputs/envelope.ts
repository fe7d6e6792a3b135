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
}

/** Why an order does not count here, if so. The gateway decides this alone, whoever signed the order. */
export function objectionTo(
  order: Order,
  { name, keys, maxSeconds, maxTimesADay, until }: OutputConfig,
  { acts, gateway, now, isStopped, isBusy }: Situation,
): { code: string; reason: string } | undefined {
  const refuse = (code: string, reason: string) => ({ code, reason })
  if (!isOrderSigned(order, keys)) return refuse('forged', 'its signature is not valid for a key in the configuration')
  if (order.gateway !== gateway) return refuse('other-gateway', 'it is for another gateway')
  if (order.reason.kind === 'draft') return refuse('draft', 'it is a draft, for which a person has to decide')
  if (isStopped) return refuse('stopped', 'the stop button was pressed, and nobody has released it')
  if (now >= until) return refuse('over', 'the time in which orders count is over')
  if (order.expiresAt <= now) return refuse('expired', 'it has expired: check the clocks')
  if (order.expiresAt > now + DAY) return refuse('too-early', 'it expires in more than a day')
  if (order.seconds > maxSeconds) return refuse('too-long', `${order.seconds} s are more than ${maxSeconds} s`)
  if (acts.acceptedSince(name, now - DAY) >= maxTimesADay)
    return refuse('too-often', `there were ${maxTimesADay} orders in the last 24 hours`)
  return isBusy ? refuse('busy', 'another order is under way') : undefined
}
