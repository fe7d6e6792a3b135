import { tryAgainError } from '@nexus/kit/errors'
import { type Outbox, sendInOrder } from '../notify/outbox.ts'
import type { Sms } from '../notify/sms.ts'
import type { Transport } from '../notify/transport.ts'
import type { Channel } from './channels.ts'

/** Texts each notice to each phone. */
export function smsChannel(transport: Transport<Sms>, phones: readonly string[]): Channel {
  /** The journal repeats a whole batch. While the process lives, these of its texts are not sent again. */
  const done = new Set<string>()
  return {
    name: 'sms',
    async send(notices, id) {
      const messages = notices.flatMap(notice =>
        phones.map(phone => ({ id: `${id}-${notice.id}-${phone}`, phone, text: notice.message })),
      )
      let problem = ''
      let isDown = false
      const outbox: Outbox<Sms> = {
        transport,
        guarantee: 'at-most-once',
        claim: sms => !done.has(sms.id),
        record(sms, state, reply) {
          if (state !== 'waiting') done.add(sms.id)
          problem = reply.problem ?? problem
          isDown = reply.delivery === 'unsent'
        },
      }
      await sendInOrder(outbox, messages)
      // One number without a route must not hold back the journal.
      if (isDown || (messages.length > 0 && !messages.some(sms => done.has(sms.id))))
        throw tryAgainError('not-told', `the gateway for text messages takes none now: ${problem}`)
      done.clear()
    },
  }
}
