import { mailTransport } from '@nexus/runtime/notify/mail'
import { readGateway, type Sms, smsTransport } from '@nexus/runtime/notify/sms'
import type { Transport } from '@nexus/runtime/notify/transport'
import { webhookTransport } from '@nexus/runtime/notify/webhook'
import type { SubscriptionsConfig } from './config.ts'
import type { NexusEvent } from './event.ts'
import type { ChannelName, Subscription } from './subscription.ts'
import { mailText, smsText, summarise } from './text.ts'

export type Channels = (subscription: Subscription, channel: ChannelName) => Transport<NexusEvent>

/** `abandoned`: another attempt would fail again, or could send a second text. No problem quotes an address. */
export type SendOutcome = { kind: 'sent' } | { kind: 'retry' | 'abandoned'; problem: string }

/** A caller's own way to send texts. */
export type OpenSmsGateway = (file: string) => (sms: Sms) => Promise<SendOutcome>

export const toTransport = <Message>(send: (message: Message) => Promise<SendOutcome>): Transport<Message> => ({
  async send(message) {
    const outcome = await send(message)
    if (outcome.kind === 'sent') return { delivery: 'sent' }
    return { delivery: outcome.kind === 'retry' ? 'deferred' : 'refused', problem: outcome.problem }
  },
})

/** @throws NexusError `bad-config`, `no-secret` */
export function openChannels(
  { mail: server, smsGatewayFile }: SubscriptionsConfig,
  openSmsGateway?: OpenSmsGateway,
): Channels {
  const openGateway = (file: string) =>
    openSmsGateway ? toTransport(openSmsGateway(file)) : smsTransport(readGateway(file), process.env)
  const gateway = smsGatewayFile && openGateway(smsGatewayFile)
  const mailer = server && mailTransport(server)
  return ({ name, webhook, mail, sms }, channel) => {
    if (channel === 'webhook' && webhook)
      return { send: event => webhookTransport(webhook).send({ id: event.id, body: JSON.stringify(event) }) }
    if (channel === 'mail' && mail && mailer)
      return {
        send: event =>
          mailer.send({ id: event.id, to: [mail], subject: summarise(name, event), text: mailText(name, event) }),
      }
    if (channel === 'sms' && sms && gateway)
      return {
        knowsCopies: gateway.knowsCopies,
        // A gateway that drops copies must still text each phone.
        send: event => gateway.send({ id: `${event.id}-${sms.slice(1)}`, phone: sms, text: smsText(name, event) }),
      }
    throw new Error(`subscription ${name} has no ${channel}`)
  }
}
