import { httpGateway, readGateway } from '@nexus/payments/sms/gateway'
import type { OpenSmsGateway } from '@nexus/payout/subscriptions/channels'

/** Lets a keeper text its subscribers through the gateways that payments use. */
export const openSmsGateway: OpenSmsGateway = file => {
  const gateway = readGateway(file)
  let problem = ''
  const deliver = httpGateway(gateway, process.env, latest => {
    problem = latest
  })
  return async sms => {
    const delivery = await deliver(sms)
    if (delivery === 'sent') return { kind: 'sent' }
    if (delivery === 'refused') return { kind: 'abandoned', problem: 'the gateway refuses this number' }
    return { kind: delivery === 'unknown' && !gateway.knowsCopies ? 'abandoned' : 'retry', problem }
  }
}
