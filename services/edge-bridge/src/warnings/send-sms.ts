import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import type { Store } from '@nexus/runtime/database/sqlite'
import { type Outbox, recover, sendBatch } from '@nexus/runtime/notify/outbox'
import { type Delivery, readGateway, smsTransport } from '@nexus/runtime/notify/sms'
import { dueSendings, type Sending, setSending } from './book.ts'
import type { WarningConfig } from './config.ts'

interface Deps {
  store: Store
  /** Unix seconds. */
  now: () => number
  onStep: () => void
}

const AT_ONCE = 20
const BUSY_SECONDS = 10
/** After no answer, nobody knows whether a message was sent. A warning that comes twice is better than none, and three times is too much. */
const MAX_TRIES = 2
const AGAIN_SECONDS = 60

/** The gateway has not sent it, and may do so later. It is tried until the warning ends. */
const isHeld = (delivery: Delivery) => delivery === 'unsent' || delivery === 'deferred'

/** @returns a function that hands over the messages that are due, and says whether there may be more */
export function createSmsSender(
  { store, now, onStep }: Deps,
  { name, smsGateway }: Pick<WarningConfig, 'name' | 'smsGateway'>,
): () => Promise<boolean> {
  const gateway = readGateway(smsGateway)
  const { send, knowsCopies } = smsTransport(gateway, process.env)
  /** The `tries` of its messages include the one under way. */
  const outbox: Outbox<Sending> = {
    transport: { send: ({ id, target, text }) => send({ id, phone: target, text }), knowsCopies },
    guarantee: 'at-least-once',
    isLastAttempt: ({ tries }) => tries >= MAX_TRIES,
    claim: ({ id, tries }) =>
      store.run("UPDATE warning_sendings SET state = 'asked', tries = ? WHERE id = ? AND state = 'waiting'", tries, id)
        .changes === 1,
    record({ id, tries }, state, { delivery }) {
      const pauseSeconds = delivery === 'unsent' ? BUSY_SECONDS : AGAIN_SECONDS
      const dueAt = state === 'waiting' ? now() + pauseSeconds : now()
      setSending(store, id, { state, tries: isHeld(delivery) ? tries - 1 : tries, dueAt })
    },
    atomically: work => store.atomically(work),
  }
  // this process was killed while the gateway had them
  const left = store.all<Sending>(
    `SELECT s.* FROM warning_sendings AS s JOIN warnings AS w ON w.id = s.warning
     WHERE name = ? AND kind = 'sms' AND s.state = 'asked'`,
    name,
  )
  store.atomically(() => recover(outbox, left))

  const isAnyWaiting = () =>
    store.get(
      `SELECT 1 FROM warning_sendings AS s JOIN warnings AS w ON w.id = s.warning
       WHERE name = ? AND kind = 'sms' AND s.state = 'waiting'`,
      name,
    ) !== undefined

  return async () => {
    const due = dueSendings(store, { name, kind: 'sms' }, now(), AT_ONCE).map(one => ({ ...one, tries: one.tries + 1 }))
    if (due.length === 0) return false
    const replies = await sendBatch(outbox, due)
    const deliveries = replies.map(({ delivery }) => delivery)
    const problem = replies.findLast(reply => reply.problem)?.problem
    onStep()
    const subject = `${name} sms`
    const message = `text messages of the warning "${name}" wait at ${gateway.title}: ${problem}`
    if (deliveries.some(isHeld) || deliveries.every(delivery => delivery === 'unknown'))
      raiseAlarm({ code: 'warning', subject, message })
    // Only a message that went out shows that the gateway works again.
    else if (deliveries.includes('sent') && !isAnyWaiting()) clearAlarm('warning', subject)
    return !deliveries.every(delivery => delivery === 'unsent')
  }
}
