import { createWiring, simulateCall } from '@nexus/actions/send-calls'
import { evidenceGatewayAbi } from '@nexus/chain/abi/EvidenceGateway'
import { locateNetworkGateway, planDelivery } from '@nexus/cover/onchain/gateway'
import { inputError } from '@nexus/kit/errors'
import { parseRecipient } from '@nexus/lib/account'
import { ensureSingletonFactory, isDeployed, mined, SINGLETON_FACTORY } from '@nexus/runtime/chain/create2'
import { isHash } from 'viem'
import { optional, required } from '../shared/fields.ts'
import { withChainErrors } from '../shared/network.ts'
import { transaction } from '../shared/transaction.ts'

export const gateway = transaction({
  description:
    'Deploy the gateway that delivers final evidence to contracts as ERC-7786 messages, or show its address. Anyone can do this.',
  example: '',
  needsKey: true,
  async plan(_, { network, account, sending }) {
    const { address, data } = locateNetworkGateway(network.manifest)
    const exists = await withChainErrors(() => isDeployed(network, address))
    return {
      calls: [],
      text: exists ? `The evidence gateway is at ${address} already` : `Deploy the evidence gateway at ${address}`,
      effects: { address, exists },
      json: { address },
      async execute() {
        if (!exists) {
          const wiring = createWiring({ network, account, sending })
          await ensureSingletonFactory(wiring)
          await mined(wiring, 'deploy the evidence gateway', { to: SINGLETON_FACTORY, data })
        }
        const next = `Keepers that know the operators' bonds deliver to its subscribers. Others need "gateways": ["${address}"] under "chain".`
        return { json: { address }, text: `gateway ${address}\n${next}` }
      },
    }
  },
})

export const deliver = transaction({
  description:
    'Deliver final evidence to a contract that has subscribed to its feed, as a keeper does. Anyone can do this.',
  example: '$AEP_ID --to $CONSUMER',
  args: { aepId: required('evidence-id', 'ID of the evidence pack') },
  options: {
    to: required('address', 'The subscribed contract', parseRecipient),
    gateway: optional('address', 'Another gateway than that of the manifest', parseRecipient),
  },
  async plan({ aepId, to, gateway: named }, { network, account }) {
    if (!isHash(aepId)) throw inputError('usage', `invalid evidence ID "${aepId}": expected 0x and 64 hex digits`)
    const address = named ?? locateNetworkGateway(network.manifest).address
    const call = await planDelivery(network, { gateway: address, recipient: to, aepId })
    await simulateCall({ network, account, abi: evidenceGatewayAbi }, call)
    return { calls: [call], effects: { aepId, recipient: to }, text: `Deliver evidence ${aepId} to ${to}` }
  },
})
