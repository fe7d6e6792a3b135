import { inputError } from '@nexus/kit/errors'
import { createMailer, postWebhook } from '@nexus/runtime/alerts/channels'
import type { SubscriptionsConfig } from './config.ts'
import type { NexusEvent } from './event.ts'
import type { ChannelName, Subscription } from './subscription.ts'
import { mailText, smsText, summarise } from './text.ts'

/** `abandoned`: another attempt would fail again, or could send a second text. No problem quotes an address. */
export type SendOutcome = { kind: 'sent' } | { kind: 'retry' | 'abandoned'; problem: string }
export type Send = (subscription: Subscription, channel: ChannelName, event: NexusEvent) => Promise<SendOutcome>

/** SMS gateways belong to the payments package, which the core does not import. */
export type OpenSmsGateway = (
  file: string,
) => (sms: { id: string; phone: string; text: string }) => Promise<SendOutcome>

/** @throws NexusError `bad-config` */
export function openChannels(
  { mail: server, smsGatewayFile }: SubscriptionsConfig,
  openSmsGateway: OpenSmsGateway | undefined,
): Send {
  if (smsGatewayFile && !openSmsGateway)
    throw inputError('bad-config', 'subscriptions.smsGatewayFile needs a keeper that `nexus keeper` has started')
  const sendSms = smsGatewayFile && openSmsGateway?.(smsGatewayFile)
  const sendMail = server && createMailer(server)
  const toOutcome = (problem: string | undefined): SendOutcome =>
    problem === undefined ? { kind: 'sent' } : { kind: 'retry', problem }
  return async ({ name, webhook, mail, sms }, channel, event) => {
    const { id } = event
    if (channel === 'webhook' && webhook) return toOutcome(await postWebhook(webhook, id, JSON.stringify(event)))
    if (channel === 'mail' && mail && sendMail)
      return toOutcome(await sendMail({ id, to: [mail], subject: summarise(name, event), text: mailText(name, event) }))
    // A gateway that drops copies must still text each phone.
    if (channel === 'sms' && sms && sendSms)
      return sendSms({ id: `${id}-${sms.slice(1)}`, phone: sms, text: smsText(name, event) })
    throw new Error(`subscription ${name} has no ${channel}`)
  }
}
