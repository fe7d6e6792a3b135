import { randomUUID } from 'node:crypto'
import type { WatchConfig } from '@nexus/governance/watch/config'
import { readContacts } from '@nexus/governance/watch/contacts'
import { inputError } from '@nexus/kit/errors'
import { listRecipients, targetOf } from './recipients.ts'

/**
 * Sends a test message. It opens no database, so it works beside a running watcher.
 * @param who `all`, the number of a seat, or an account @throws NexusError `bad-contacts`, `no-such-contact`
 */
export function sendTestMessages(config: WatchConfig, who: string): Promise<{ to: string; problem: string | null }[]> {
  const all = listRecipients(config, config.contactsFile ? readContacts(config.contactsFile) : [])
  const chosen = all.filter(({ contact }) => {
    const { seat, account } = contact ?? config
    return ['all', seat?.toString(), account?.toLowerCase()].includes(who.toLowerCase())
  })
  const sendings = chosen.flatMap(({ label, contact, channels }) =>
    channels.map(async ({ name, send }) => {
      const id = `test-${randomUUID()}`
      const message = `This is a test. ${contact ? `The duties of ${targetOf(contact)}` : "The watcher's messages"} will arrive here.`
      const to = contact ? label : `${label} by ${name}`
      return send(
        [{ id: 0, kind: 'test', subject: id, message, state: 'began', at: Math.floor(Date.now() / 1_000) }],
        id,
      ).then(
        () => ({ to, problem: null }),
        (error: Error) => ({ to, problem: error.message }),
      )
    }),
  )
  if (sendings.length === 0)
    throw inputError(
      'no-such-contact',
      `the watcher has no contact for "${who}": use all, the number of a seat, or an account`,
    )
  return Promise.all(sendings)
}
