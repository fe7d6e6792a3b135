import { unlessRefused } from '@nexus/actions/unless-refused'
import { residentRegisterAbi } from '@nexus/chain/abi/ResidentRegister'
import { readAttestationService } from '@nexus/funding/chain/eas'
import { readGate } from '@nexus/funding/chain/gate'
import { defaultGate, requireFunding } from '@nexus/funding/chain/network'
import { getNewestGate } from '@nexus/funding/chain/newest-gate'
import { bad, type Finding, good } from '@nexus/runtime/doctor/finding'
import type { DeployedNetwork } from '../network/network.ts'

const ADD_SERVICE = '`nexus deploy attestations`'
const ADD_GATE = '`nexus round gate --attester ADDRESS --threshold 1 --save`'

export async function checkAttestations({ client, manifest }: DeployedNetwork): Promise<Finding> {
  const { attestations } = requireFunding(manifest)
  if (!attestations) return bad('EAS', 'the manifest names no attestation service, which rounds need', ADD_SERVICE)
  const service = await readAttestationService(client, attestations)
  if (service.kind === 'no-contract') return bad('EAS', `${attestations} has no code on this chain`, ADD_SERVICE)
  if (service.kind === 'no-registry') return good('EAS', `${attestations}, a service without a schema registry`)
  if (service.isRegistered) return good('EAS', `${attestations}, with the schema of residents`)
  return bad('EAS', `the schema of residents is not registered with ${attestations}`, ADD_SERVICE)
}

export async function checkGate(network: DeployedNetwork): Promise<Finding> {
  const address = defaultGate(network.manifest) ?? (await getNewestGate(network))
  if (!address) return bad('gate', 'no gate says who counts as a person in a round', ADD_GATE)
  const clerk = await unlessRefused(() =>
    network.client.readContract({ address, abi: residentRegisterAbi, functionName: 'clerk' }),
  )
  if ('value' in clerk)
    return good('gate', `${address} accepts the residents that the clerk ${clerk.value} has enrolled`)
  const { attestations, schema, attester } = await readGate(network, address)
  const service = await readAttestationService(network.client, attestations, schema)
  if (service.kind === 'no-contract')
    return bad('gate', `${address} reads ${attestations}, which has no code`, ADD_GATE)
  if (service.kind === 'eas' && !service.isRegistered)
    return bad('gate', `${address} asks for the schema ${schema}, which its EAS does not know`, ADD_GATE)
  return good('gate', `${address} accepts the attestations of ${attester}`)
}
