import { withChainErrors } from '@nexus/actions/reading'
import type { Sender } from '@nexus/actions/send-calls'
import { inputError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import { orByInput } from '@nexus/kit/remedies'
import { type Address, getAddress, type Hex, zeroAddress, zeroHash } from 'viem'
import { readAttestationService, registerSchemaCall, residentSchemaId } from './eas.ts'
import { requireFunding } from './network.ts'

export interface GateSettings {
  attester: Address
  threshold: bigint
  /** Default: the schema of residents. */
  schema?: Hex | undefined
  /** Default: the manifest's attestation service. */
  attestations?: Address | undefined
}

/**
 * Plans an AttestationGate: the `calls` that come first, and the `args` of its constructor.
 * @throws NexusError `no-attestations`, `unknown-schema`
 */
export async function planGate(network: Sender['network'], settings: GateSettings) {
  const { client, manifest } = network
  const named = settings.attestations ?? requireFunding(manifest).attestations
  if (named === undefined)
    throw refusal('no-attestations', 'the manifest has no attestation service', {}, [
      { name: 'deployAttestations', value: true },
      orByInput('add', 'attestations', ' ADDRESS'),
    ])
  const attestations = getAddress(named)
  const service = await withChainErrors(() => readAttestationService(client, attestations, settings.schema))
  if (service.kind === 'no-contract')
    throw inputError(
      'no-attestations',
      `${attestations} has no code on this chain: give the address of an attestation service`,
      { attestations },
    )
  const { schema } = service
  const registry = service.kind === 'eas' && !service.isRegistered ? service.registry : undefined
  if (registry && schema !== residentSchemaId)
    throw refusal(
      'unknown-schema',
      `the schema ${schema} is not registered with ${attestations}: register it first`,
      { attestations, schema },
      [orByInput('leave out', 'schema')],
    )
  return {
    attestations,
    schema,
    calls: registry ? [{ label: 'register', ...registerSchemaCall(registry) }] : [],
    args: [attestations, schema, settings.attester, settings.threshold, zeroAddress, zeroHash, 0],
  }
}
