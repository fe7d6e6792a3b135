import { createWiring } from '@nexus/actions/send-calls'
import { writeManifest } from '@nexus/chain/manifest'
import { chooseAttestations, ensureAttestations } from '@nexus/deploy/network/attestations'
import { readAttestationService, residentSchemaId } from '@nexus/funding/chain/eas'
import { requireFunding } from '@nexus/funding/chain/network'
import { ensureSingletonFactory } from '@nexus/runtime/chain/create2'
import type { PublicClient } from 'viem'
import { withChainErrors } from '../shared/network.ts'
import { type Row, rows } from '../shared/output.ts'
import { parseAddress } from '../shared/suite.ts'
import { transact, type WriteOptions } from '../shared/transact.ts'
import type { Deps, Plan } from '../shared/write.ts'

interface AttestationsOptions extends WriteOptions {
  manifest: string
  address?: string
}

/** Gives a network its attestation service (EAS) and registers the schema of residents. */
export const deployAttestations = (options: AttestationsOptions): Promise<void> =>
  transact(options, deps => planAttestations(deps, options), { sender: 'anyone' })

async function planAttestations({ network, account, sending }: Deps, options: AttestationsOptions): Promise<Plan> {
  const { manifest } = network
  const client = network.client as PublicClient
  const funding = requireFunding(manifest)
  const earlier = funding.attestations
  const isEas = earlier && (await withChainErrors(() => readAttestationService(client, earlier))).kind === 'eas'
  const kept = isEas ? earlier : undefined
  const plan = await chooseAttestations(client, options.address === undefined ? kept : parseAddress(options.address))
  const { address } = plan
  const replaced: Row[] =
    earlier && earlier !== address ? [['replaces', `${earlier}; gates that exist keep using it`]] : []
  return {
    calls: [],
    effects: { address, schema: residentSchemaId },
    text: rows('Set up the attestation service (EAS)', [
      ['address', `${address}, ${plan.contracts.length > 0 ? 'deployed if it is missing' : 'on chain already'}`],
      ['schema', `${residentSchemaId}, registered if it is missing`],
      ...replaced,
      ['writes', options.manifest],
    ]),
    async execute() {
      const wiring = createWiring({ network, account, sending })
      if (plan.contracts.length > 0) await ensureSingletonFactory(wiring)
      await ensureAttestations(wiring, plan)
      writeManifest(options.manifest, { ...manifest, funding: { ...funding, attestations: address } })
      return { json: {}, text: `${options.manifest} names the attestation service ${address}` }
    },
  }
}
