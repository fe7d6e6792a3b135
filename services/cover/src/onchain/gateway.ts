import type { PlannedCall } from '@nexus/actions/planned-call'
import { withChainErrors } from '@nexus/actions/reading'
import { evidenceGatewayAbi } from '@nexus/chain/abi/EvidenceGateway'
import { hasEvidenceBonds } from '@nexus/chain/frozen'
import type { Manifest } from '@nexus/chain/manifest'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { isDeployed, ownArtifact, placed } from '@nexus/runtime/chain/create2'
import { type Address, type Hex, type PublicClient, zeroAddress } from 'viem'
import { stateOf } from './evidence.ts'

/** The EvidenceGateway of a network is deployed by CREATE2, so keepers know its address before it exists. */
export const locateGateway = (registry: Address, bonds: Address = zeroAddress) =>
  placed(ownArtifact('EvidenceGateway'), [registry, bonds])

export const locateNetworkGateway = (manifest: Manifest) =>
  locateGateway(manifest.registry, hasEvidenceBonds(manifest) ? manifest.operatorBonds : undefined)

/** In the order of the contract's `Status`. */
export const deliveryStatuses = [
  'outside its subscriptions',
  'not final',
  'due',
  'delivered already',
  'void or false',
] as const

/** @throws NexusError `no-gateway`, `unknown-evidence`, `not-due` */
export async function planDelivery(
  network: { client: PublicClient; manifest: Manifest },
  { gateway, recipient, aepId }: { gateway: Address; recipient: Address; aepId: Hex },
): Promise<PlannedCall> {
  if (!(await withChainErrors(() => isDeployed(network, gateway))))
    throw inputError('no-gateway', `there is no gateway at ${gateway}: run nexus feed gateway`, { gateway })
  if ((await stateOf(network, aepId)) === 'none')
    throw inputError('unknown-evidence', `evidence ${aepId} is not anchored on this chain`, { aepId })
  const call = { address: gateway, abi: evidenceGatewayAbi, args: [recipient, aepId] } as const
  const [number] = await withChainErrors(() => network.client.readContract({ ...call, functionName: 'statusOf' }))
  const status = deliveryStatuses[number]
  if (status === 'due') return { ...call, functionName: 'deliver', label: 'deliver the evidence' }
  const createError = status === 'not final' ? tryAgainError : inputError
  throw createError('not-due', `nothing to deliver to ${recipient}: this evidence is ${status}`, { aepId })
}
