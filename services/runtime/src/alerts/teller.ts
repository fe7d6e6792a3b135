import { clearAlarm, raiseAlarm } from '../alarms/alarms.ts'
import { type Outbox, sendBatch } from '../notify/outbox.ts'
import type { Reply } from '../notify/transport.ts'
import type { Channel } from './channels.ts'
import type { Journal, Notice } from './journal.ts'

/** @returns a function that hands over what waits in the journal, with a pause between two messages of a channel */
export function createTeller(
  journal: Pick<Journal, 'waiting' | 'markTold'>,
  channels: readonly Channel[],
  /** `sender` begins the ids of messages. */
  { sender, pauseSeconds }: { sender: string; pauseSeconds: number },
): (now: number) => Promise<void> {
  const toldAt = new Map<string, number>()
  const tell = async (channel: Channel, now: number) => {
    const notices = journal.waiting(channel.name)
    const [first, last] = [notices[0], notices.at(-1)]
    if (!first || !last || Math.abs(now - (toldAt.get(channel.name) ?? 0)) < pauseSeconds) return
    const outbox: Outbox<Notice[]> = {
      transport: { send: batch => handOver(channel, batch, `${sender}-${first.id}-${last.id}`) },
      guarantee: 'at-least-once',
      record(_, state, { problem = '' }) {
        if (state === 'waiting') {
          raiseAlarm({ code: 'not-told', subject: channel.name, message: problem })
          return
        }
        clearAlarm('not-told', channel.name)
        journal.markTold(channel.name, last.id)
        toldAt.set(channel.name, now)
      },
    }
    await sendBatch(outbox, [notices])
  }
  return async now => void (await Promise.all(channels.map(channel => tell(channel, now))))
}

async function handOver(channel: Channel, notices: readonly Notice[], id: string): Promise<Reply> {
  try {
    await channel.send(notices, id)
    return { delivery: 'sent' }
  } catch (error) {
    return { delivery: 'unknown', problem: error instanceof Error ? error.message : `${error}` }
  }
}
