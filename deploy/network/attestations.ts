import { isSchemaRegistered, readAttestationService, registerSchemaCall } from '@nexus/funding/chain/eas'
import { inputError } from '@nexus/kit/errors'
import { readChain } from '@nexus/runtime/chain/chain'
import { isDeployed, mined, placed, SINGLETON_FACTORY, type Wiring } from '@nexus/runtime/chain/create2'
import { officialEas } from '@nexus/runtime/chain/known-eas'
import { type Address, encodeFunctionData, type Hex, isAddressEqual, type PublicClient } from 'viem'
import { type EasContract, easArtifact } from '../eas.ts'
import type { Plan, PlannedContract } from './plan.ts'

/** The attestation service (EAS) of a network. */
export interface AttestationsPlan {
  address: Address
  schemaRegistry: Address
  /** Empty if the chain has the service already. */
  contracts: readonly PlannedContract[]
}

function planned(name: EasContract, needs: readonly Address[]): PlannedContract {
  const artifact = easArtifact(name)
  const { address, data } = placed(artifact, needs)
  return { name, artifact: name, abi: artifact.abi, address, data, needs }
}

/** EAS from the bytecode of its authors. It has no owner, so all networks on a chain share it: the address is always the same. */
export function bundledAttestations(): AttestationsPlan {
  const registry = planned('SchemaRegistry', [])
  const service = planned('EAS', [registry.address])
  return { address: service.address, schemaRegistry: registry.address, contracts: [registry, service] }
}

/**
 * Chooses the service: the one that is named, else the chain's own, else the bundled one. It sends nothing.
 * @throws NexusError `bad-attestations` if the named address is no EAS
 */
export async function chooseAttestations(client: PublicClient, named?: Address): Promise<AttestationsPlan> {
  const address = named ?? officialEas.get(await readChain(() => client.getChainId()))
  if (!address) return bundledAttestations()
  const service = await readChain(() => readAttestationService(client, address))
  if (service.kind === 'eas') return { address, schemaRegistry: service.registry, contracts: [] }
  // a private chain can have the ID of a public one
  if (!named) return bundledAttestations()
  const found = service.kind === 'no-contract' ? 'has no code' : 'has no schema registry'
  throw inputError(
    'bad-attestations',
    `${named} ${found} on this chain: give the address of an EAS contract, or leave it out`,
    { address: named },
  )
}

/** Adds the service to a plan: its contracts, and the registration of the schema. */
export const withAttestations = (plan: Plan, attestations: AttestationsPlan): Plan => ({
  ...plan,
  contracts: [...plan.contracts, ...attestations.contracts],
  schemaRegistry: attestations.schemaRegistry,
})

/** The transaction that registers the schema of residents. */
export const schemaRegistration = (registry: Address): { to: Address; data: Hex } => ({
  to: registry,
  data: encodeFunctionData(registerSchemaCall(registry)),
})

/** Says where the EAS at an address comes from; undefined if there is none. */
export async function originOfAttestations(client: PublicClient, address: Address): Promise<string | undefined> {
  const service = await readChain(() => readAttestationService(client, address))
  if (service.kind !== 'eas') return undefined
  // the factory derives the address from the code and its arguments
  if (isAddressEqual(address, bundledAttestations().address)) return 'EAS as its authors ship it'
  const official = officialEas.get(await readChain(() => client.getChainId()))
  return official && isAddressEqual(address, official)
    ? "the chain's own EAS"
    : 'an EAS of somebody else; its code is not checked'
}

/** Deploys and registers what is missing of a service, on its own. Anyone can, and it is safe to repeat. */
export async function ensureAttestations(wiring: Wiring, attestations: AttestationsPlan): Promise<void> {
  const { contracts, schemaRegistry } = attestations
  for (const { name, address, data } of contracts)
    if (!(await isDeployed(wiring, address))) await mined(wiring, `deploy ${name}`, { to: SINGLETON_FACTORY, data })
  if (!(await isSchemaRegistered(wiring.client, schemaRegistry)))
    await mined(wiring, 'register the schema', schemaRegistration(schemaRegistry))
}
