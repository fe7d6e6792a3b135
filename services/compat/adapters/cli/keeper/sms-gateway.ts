import { readGateway, smsTransport } from '@nexus/runtime/notify/sms'
import { type OpenSmsGateway, toOutcome } from '../../payout/subscriptions/channels.ts'

/** A keeper now opens its gateway by itself. */
export const openSmsGateway: OpenSmsGateway = file => {
  const transport = smsTransport(readGateway(file), process.env)
  return async sms => toOutcome(await transport.send(sms), transport.knowsCopies === true)
}
