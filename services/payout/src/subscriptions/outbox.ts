import { DAY_MS, HOUR_MS } from '@nexus/kit/time'
import type { Alarm } from '@nexus/runtime/alarms/alarms'
import type { Store } from '@nexus/runtime/database/sqlite'
import { INTERRUPTED, type MessageState, type Outbox, sendBatch } from '@nexus/runtime/notify/outbox'
import type { Clock } from '@nexus/runtime/service/clock'
import type { Log } from '@nexus/runtime/service/log'
import type { Channels } from './channels.ts'
import type { NexusEvent } from './event.ts'
import { type ChannelName, channelNames, type Subscription, selectEvent } from './subscription.ts'

const MAX_EVENTS = 1_000

export interface OutboxDeps {
  store: Store
  clock: Pick<Clock, 'nowMs'>
  log: Pick<Log, 'warn'>
  channels: Channels
  /** The first backoff. It doubles up to an hour. */
  retryMs: number
  maxMessagesPerDay: number
}

/** INV-NOTE-2: a message stays here until its receiver has taken it. */
export function openOutbox({ store, clock, log, channels, retryMs, maxMessagesPerDay }: OutboxDeps) {
  const lastProblems = new Map<string, string | null>()
  /** By subscription, the event whose text is under way. Its row already says what holds after a crash. */
  const texting = new Map<string, number>()

  /** A receiver that stays away is logged once. */
  function logIfNew(destination: string, problem: string | null): void {
    if (problem !== null && problem !== lastProblems.get(destination))
      log.warn({ destination, problem }, 'a subscriber did not take a message')
    lastProblems.set(destination, problem)
  }

  function isAtLimit(name: string, channel: ChannelName): boolean {
    if (channel === 'webhook') return false
    const sent = store.all(
      'SELECT 1 FROM subscriber_outbox WHERE name = ? AND channel = ? AND done_ms > ?',
      name,
      channel,
      clock.nowMs() - DAY_MS,
    )
    return sent.length >= maxMessagesPerDay
  }

  return {
    /** Queues the events that are new to a subscription. @param nowSeconds the chain's time, after which a new subscription begins */
    enqueue(subscription: Subscription, nowSeconds: number): void {
      const { name } = subscription
      const known = store.get<{ since: number; seq: number }>('SELECT * FROM subscribers WHERE name = ?', name)
      const since = subscription.since ?? known?.since ?? nowSeconds + 1
      const cursor = known?.since === since ? known.seq : 0
      const rows = store.all<{ seq: number; event: string }>(
        'SELECT seq, event FROM published_events WHERE seq > ? AND at >= ? ORDER BY seq LIMIT ?',
        cursor,
        since,
        MAX_EVENTS,
      )
      if (known?.since === since && rows.length === 0) return
      store.atomically(() => {
        for (const { seq } of rows.filter(({ event }) => selectEvent(subscription, JSON.parse(event))))
          for (const channel of channelNames.filter(one => subscription[one]))
            store.run(
              'INSERT OR IGNORE INTO subscriber_outbox (name, channel, seq, queued_ms) VALUES (?, ?, ?, ?)',
              name,
              channel,
              seq,
              clock.nowMs(),
            )
        store.run('INSERT OR REPLACE INTO subscribers VALUES (?, ?, ?)', name, since, rows.at(-1)?.seq ?? cursor)
      })
    },

    /** Tries the message with the fewest attempts, so that a rejected one holds up no other. @returns whether to go on immediately */
    async sendNext(subscription: Subscription, channel: ChannelName): Promise<boolean> {
      const { name } = subscription
      const row = store.get<{ seq: number; attempts: number; event: string }>(
        `SELECT seq, attempts, event FROM subscriber_outbox JOIN published_events USING (seq)
         WHERE name = ? AND channel = ? AND done_ms IS NULL AND retry_ms <= ? ORDER BY attempts, seq LIMIT 1`,
        name,
        channel,
        clock.nowMs(),
      )
      if (!row || isAtLimit(name, channel)) return false
      const event = selectEvent(subscription, JSON.parse(row.event))
      if (!event) {
        // Its filters have changed since.
        store.run('DELETE FROM subscriber_outbox WHERE name = ? AND channel = ? AND seq = ?', name, channel, row.seq)
        return true
      }
      const save = (state: MessageState, problem: string | null) =>
        store.run(
          `UPDATE subscriber_outbox SET attempts = ?, retry_ms = ?, done_ms = ?, problem = ?
           WHERE name = ? AND channel = ? AND seq = ?`,
          row.attempts + 1,
          clock.nowMs() + Math.min(HOUR_MS, retryMs * 2 ** row.attempts),
          state === 'waiting' ? null : clock.nowMs(),
          problem,
          name,
          channel,
          row.seq,
        )
      const outbox: Outbox<NexusEvent> = {
        transport: channels(subscription, channel),
        guarantee: channel === 'sms' ? 'at-most-once' : 'at-least-once',
        claim(_, ifLost) {
          if (ifLost === 'waiting') return true
          save(ifLost, INTERRUPTED.problem)
          texting.set(name, row.seq)
          return true
        },
        record(_, state, reply) {
          const problem = reply.problem ?? (state === 'refused' ? 'the gateway refuses this number' : null)
          logIfNew(`${name} ${channel}`, problem)
          save(state, problem)
        },
      }
      const [reply] = await sendBatch(outbox, [event]).finally(() => channel === 'sms' && texting.delete(name))
      return reply?.delivery === 'sent'
    },

    countWaiting: ({ name }: Subscription): number =>
      Number(texting.has(name)) +
      (store.get<{ n: number }>('SELECT count(*) AS n FROM subscriber_outbox WHERE name = ? AND done_ms IS NULL', name)
        ?.n ?? 0),

    /** For messages that have waited for an hour, or were abandoned in the last day. */
    alarms({ name }: Subscription, channel: ChannelName): Alarm[] {
      const late = store.get<{ problem: string | null }>(
        `SELECT problem FROM subscriber_outbox WHERE name = ? AND channel = ?
         AND ((done_ms IS NULL AND queued_ms < ?) OR (done_ms > ? AND problem IS NOT NULL AND seq <> ?)) LIMIT 1`,
        name,
        channel,
        clock.nowMs() - HOUR_MS,
        clock.nowMs() - DAY_MS,
        texting.get(name) ?? 0,
      )
      if (!late) return []
      const why = isAtLimit(name, channel)
        ? 'it has reached subscriptions.maxMessagesPerDay'
        : (late.problem ?? 'they are queued')
      return [
        {
          code: 'subscription-late',
          subject: `${name} ${channel}`,
          message: `events have not reached "${name}" by ${channel}: ${why}`,
        },
      ]
    },
  }
}
