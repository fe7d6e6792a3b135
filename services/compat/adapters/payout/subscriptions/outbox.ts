import { type Channels, toTransport } from '../../../../payout/src/subscriptions/channels.ts'
import * as today from '../../../../payout/src/subscriptions/outbox.ts'
import type { Send } from './channels.ts'

/** It needs `channels`, or the fourth release's `send`. */
export interface OutboxDeps extends Omit<today.OutboxDeps, 'channels'> {
  channels?: Channels
  send?: Send
}

export function openOutbox({ channels, send, ...deps }: OutboxDeps) {
  if (channels) return today.openOutbox({ ...deps, channels })
  if (!send) throw new TypeError('openOutbox needs `channels` or `send`: make one with openChannels')
  return today.openOutbox({
    ...deps,
    channels: (subscription, channel) => toTransport(event => send(subscription, channel, event)),
  })
}
