/** Sends stored messages. It alone decides which are tried again; each service keeps its own table and schedule. */
import type { Reply, Transport } from './transport.ts'

/** Decides about a message without an answer. `at-most-once` repeats it only to a receiver that drops copies. */
export type Guarantee = 'at-most-once' | 'at-least-once'

/** `waiting` is tried again. `unknown` is not: people must look whether it arrived. */
export type MessageState = 'sent' | 'refused' | 'waiting' | 'unknown'

export interface Outbox<Message> {
  transport: Transport<Message>
  guarantee: Guarantee
  /** Ends `at-least-once` where one more copy would do harm. */
  isLastAttempt?(message: Message): boolean
  /**
   * Runs before a message leaves. It stores what must hold if the process dies: the state is then `ifLost`.
   * @returns false if the message is not ours to send
   */
  claim?(message: Message, ifLost: MessageState): boolean
  record(message: Message, state: MessageState, reply: Reply): void
  /** Makes one transaction of the claims of a batch, and one of its records. */
  atomically?<T>(work: () => T): T
}

export const INTERRUPTED = {
  delivery: 'unknown',
  problem: 'the service stopped while it sent a message: look at the gateway whether it left',
} as const satisfies Reply

function nextState<Message>(outbox: Outbox<Message>, message: Message, { delivery }: Reply): MessageState {
  if (delivery === 'sent' || delivery === 'refused') return delivery
  if (delivery !== 'unknown' || outbox.transport.knowsCopies) return 'waiting'
  return outbox.guarantee === 'at-least-once' && !outbox.isLastAttempt?.(message) ? 'waiting' : 'unknown'
}

/** Claims messages, sends them at the same time, and records their states. @returns the replies to those that it claimed */
export async function sendBatch<Message>(outbox: Outbox<Message>, messages: readonly Message[]): Promise<Reply[]> {
  const { transport, claim = () => true, atomically = work => work() } = outbox
  const claimed = atomically(() => messages.filter(message => claim(message, nextState(outbox, message, INTERRUPTED))))
  const answered = await Promise.all(claimed.map(async message => ({ message, reply: await transport.send(message) })))
  atomically(() => {
    for (const { message, reply } of answered) outbox.record(message, nextState(outbox, message, reply), reply)
  })
  return answered.map(({ reply }) => reply)
}

export interface Sent {
  sent: number
  refused: number
  /** Handed over without an answer. */
  unknown: number
  /** Not taken yet, such as for lack of credit. The next call tries them again. */
  left: number
}

/** Sends one message after the other, until the receiver takes no more. */
export async function sendInOrder<Message>(outbox: Outbox<Message>, messages: readonly Message[]): Promise<Sent> {
  const counts: Sent = { sent: 0, refused: 0, unknown: 0, left: 0 }
  for (const [place, message] of messages.entries())
    for (const { delivery } of await sendBatch(outbox, [message])) {
      if (delivery === 'unsent') return { ...counts, left: counts.left + messages.length - place }
      counts[delivery === 'deferred' ? 'left' : delivery]++
    }
  return counts
}

/** Settles messages that a killed process had claimed, for a table that does not store `ifLost`. */
export function recover<Message>(outbox: Outbox<Message>, claimed: readonly Message[]): void {
  for (const message of claimed) outbox.record(message, nextState(outbox, message, INTERRUPTED), INTERRUPTED)
}
