import type { KeyObject } from 'node:crypto'
import type { Hex } from '@nexus/kit/canonical'
import { NexusError } from '@nexus/kit/errors'
import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Transport } from '@nexus/runtime/http/transport'
import type { ActKind } from '../outputs/acts.ts'
import { findMaxSeconds } from '../outputs/envelope.ts'
import { type Order, orderId, signOrder } from '../outputs/order.ts'
import { dueSendings, type Sending, setSending } from './book.ts'
import type { WarningConfig } from './config.ts'
import { ask, followActs, ORDER_SECONDS, type Siren } from './siren-gateway.ts'

interface Deps {
  store: Store
  transport: Transport
  /** Unix seconds. */
  now: () => number
  /** Signs the orders. */
  key: KeyObject
  onStep: () => void
}

export const AGAIN_SECONDS = 5
/** A gateway switches an output within seconds, and then off in time, or has lost the order with its power. */
const SWITCHED_SECONDS = 20

/** @returns a function that orders the sirens that are due, until their gateways have signed that they sounded to the end */
export function createSirenSender(deps: Deps, { name, sirens }: WarningConfig): () => Promise<void> {
  const { store, transport, now, key, onStep } = deps
  const byTarget = new Map(sirens.map(siren => [`${siren.gateway} ${siren.output}`, siren]))
  const acts = new Map(sirens.map(siren => [siren.gateway, followActs(transport, siren)]))

  /** When we saw first that an order was accepted. */
  const acceptedAt = new Map<Hex, number>()

  /** The limit that a gateway has named, for each sending that was too long for it. */
  const limits = new Map<Hex, number>()

  /** A siren that sounds for as long as it may is better than a silent one. The shorter order has the same id, so only one counts. */
  const send = async (id: Hex, { signature, ...order }: Order, { gateway }: Siren) => {
    try {
      await ask(transport, `${gateway}/orders`, { ...order, signature })
    } catch (error) {
      const seconds = error instanceof NexusError && error.code === 'too-long' && findMaxSeconds(error.message)
      if (!seconds || seconds >= order.seconds) throw error
      limits.set(id, seconds)
      await ask(transport, `${gateway}/orders`, signOrder({ ...order, seconds }, key))
    }
  }

  const sound = async (sending: Sending, siren: Siren) => {
    const { id, event, target } = sending
    const tries = Math.max(1, sending.tries)
    const order = orderFor(deps, { ...sending, tries }, siren, limits.get(id))
    if (!order) return
    const wait = (next: number, seconds: number) =>
      setSending(store, id, { state: 'waiting', tries: next, dueAt: now() + seconds })
    try {
      const done = (await acts.get(siren.gateway)?.())?.byOrder ?? new Map<Hex, ActKind[]>()
      const has = (attempt: number, wanted: ActKind) =>
        done.get(orderId(orderAgain(order, attempt)))?.includes(wanted) === true
      const attempts = Array.from({ length: tries }, (_, i) => i + 1)
      if (attempts.some(attempt => has(attempt, 'off'))) {
        setSending(store, id, { state: 'sent', tries, dueAt: now() })
        limits.delete(id)
        onStep()
      } else if (!has(tries, 'accepted')) {
        await send(id, order, siren)
        wait(tries, 1)
      } else {
        const since = acceptedAt.get(orderId(order)) ?? now()
        acceptedAt.set(orderId(order), since)
        const isLost = has(tries, 'failed') || now() > since + order.seconds + SWITCHED_SECONDS
        wait(isLost ? tries + 1 : tries, 1)
      }
      clearAlarm('warning', target)
    } catch (error) {
      wait(tries, AGAIN_SECONDS)
      if ((error as { code?: string }).code === 'busy') return // it sounds for another event
      const message = `the siren "${siren.output}" has not sounded (${event}): ${(error as Error).message}`
      raiseAlarm({ code: 'warning', subject: target, message })
    }
  }

  return async () => {
    const due = dueSendings(store, { name, kind: 'siren' }, now(), sirens.length * 2)
    await Promise.all(
      due.map(async sending => {
        const siren = byTarget.get(sending.target)
        if (siren) await sound(sending, siren)
        else setSending(store, sending.id, { ...sending, state: 'dropped' }) // it is no longer in the configuration
      }),
    )
  }
}

/** Not for longer than the warning lasts. */
function orderFor(
  { store, now, key }: Deps,
  { warning, event, tries }: Sending,
  siren: Siren,
  maxSeconds = Number.POSITIVE_INFINITY,
): Order | undefined {
  const { endsAt = 0 } = store.get<{ endsAt: number }>('SELECT endsAt FROM warnings WHERE id = ?', warning) ?? {}
  if ((event !== 'danger' && event !== 'approved') || endsAt <= now()) return undefined
  const seconds = Math.min(siren[event], maxSeconds, endsAt - now())
  const reason = { kind: 'warning', id: warning, event, attempt: tries } as const
  return signOrder(
    { gateway: siren.key, output: siren.output, seconds, expiresAt: Math.min(endsAt, now() + ORDER_SECONDS), reason },
    key,
  )
}

const orderAgain = (order: Order, attempt: number): Order => ({
  ...order,
  reason: order.reason.kind === 'warning' ? { ...order.reason, attempt } : order.reason,
})
