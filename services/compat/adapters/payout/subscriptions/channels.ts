import type { Reply, Transport } from '@nexus/runtime/notify/transport'
import * as today from '../../../../payout/src/subscriptions/channels.ts'
import type { SubscriptionsConfig } from '../../../../payout/src/subscriptions/config.ts'
import type { NexusEvent } from '../../../../payout/src/subscriptions/event.ts'
import type { ChannelName, Subscription } from '../../../../payout/src/subscriptions/subscription.ts'

export type { Channels, OpenSmsGateway, SendOutcome } from '../../../../payout/src/subscriptions/channels.ts'

export type Send = (subscription: Subscription, channel: ChannelName, event: NexusEvent) => Promise<today.SendOutcome>

/** @param mayRepeat whether a second copy does no harm */
export function toOutcome({ delivery, problem }: Reply, mayRepeat: boolean): today.SendOutcome {
  if (delivery === 'sent') return { kind: 'sent' }
  if (delivery === 'refused') return { kind: 'abandoned', problem: problem ?? 'the gateway refuses this number' }
  return { kind: delivery === 'unknown' && !mayRepeat ? 'abandoned' : 'retry', problem: problem ?? '' }
}

/** With an event, its result sends it, as in the fourth release. Without one, it gives the transport. */
export function openChannels(
  config: SubscriptionsConfig,
  openSmsGateway?: today.OpenSmsGateway,
): today.Channels & Send {
  const channels = today.openChannels(config, openSmsGateway)
  function open(subscription: Subscription, channel: ChannelName): Transport<NexusEvent>
  function open(subscription: Subscription, channel: ChannelName, event: NexusEvent): Promise<today.SendOutcome>
  function open(subscription: Subscription, channel: ChannelName, event?: NexusEvent) {
    return event ? send(subscription, channel, event) : channels(subscription, channel)
  }
  const send: Send = async (subscription, channel, event) => {
    const transport = channels(subscription, channel)
    return toOutcome(await transport.send(event), channel !== 'sms' || transport.knowsCopies === true)
  }
  return open
}
