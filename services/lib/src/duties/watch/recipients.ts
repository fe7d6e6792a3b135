/** Each contact gets messages of its own, so nobody sees another's address, and nobody waits for another's server. */
import type { WatchConfig } from '@nexus/governance/watch/config'
import type { Contact } from '@nexus/governance/watch/contacts'
import { tryAgainError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { type Channel, channelsOf, createMailer } from '@nexus/runtime/alerts/channels'
import type { MailConfig } from '@nexus/runtime/alerts/config'
import { keccak256, toBytes } from 'viem'
import type { DutyNotice } from './journal.ts'

export interface Recipient {
  /** Changes with the address, so that a new one is told of all that is open. */
  key: string
  /** For errors. It has no address. */
  label: string
  /** Undefined for the watcher's own `alerts`. */
  contact?: Contact
  channels: Channel[]
}

const MAX_SUBJECT_LENGTH = 120

export const targetOf = ({ seat, account }: Contact): string =>
  seat === undefined ? `account ${account}` : `seat ${seat}`

function subjectOf(notices: readonly DutyNotice[]): string {
  const { message = '' } = notices.find(({ duty }) => duty) ?? notices[0] ?? {}
  const [line = ''] = message.split('\n')
  const first = line.length > MAX_SUBJECT_LENGTH ? `${line.slice(0, MAX_SUBJECT_LENGTH)}…` : line
  return printable(`Nexus: ${first}${notices.length > 1 ? ` (and ${notices.length - 1} more)` : ''}`)
}

const mailTo = (email: string, server: MailConfig | undefined, target: string): Channel['send'] =>
  async function send(notices, id) {
    if (!server) throw tryAgainError('not-told', 'there is no mail server: add "alerts.mail"')
    const footer = `You are the contact of ${target}. To change that, write to whoever runs this network's node.`
    const text = [...notices.map(({ message }) => message), footer].join('\n\n')
    const problem = await createMailer(server)({ id, to: [email], subject: subjectOf(notices), text })
    if (problem !== undefined) throw tryAgainError('not-told', `${server.host} did not take the e-mail: ${problem}`)
  }

function toRecipient(contact: Contact, { alerts }: WatchConfig): Recipient {
  const { email, webhook: url, secret } = contact
  const target = targetOf(contact)
  const key = keccak256(toBytes(`${target} ${email ?? url}`)).slice(2, 18)
  const [hook] = url ? channelsOf({ webhook: { url, secret } }, 'Nexus') : []
  const send = hook?.send ?? mailTo(`${email}`, alerts.mail, target)
  const label = `${target} by ${hook ? 'webhook' : 'mail'}`
  return { key, label, contact, channels: [{ name: `${label} ${key}`, send }] }
}

/** The first is the watcher's own `alerts`, which may have no channel. */
export const listRecipients = (config: WatchConfig, contacts: readonly Contact[]): [Recipient, ...Recipient[]] => [
  {
    key: '',
    label: 'alerts',
    channels: channelsOf(config.alerts, config.seat === undefined ? 'Nexus' : `Nexus, seat ${config.seat}`),
  },
  ...contacts.map(contact => toRecipient(contact, config)),
]
