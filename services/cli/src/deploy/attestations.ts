import { writeManifest } from '@nexus/chain/manifest'
import { chooseAttestations, ensureAttestations } from '@nexus/deploy/network/attestations'
import { readAttestationService, residentSchemaId } from '@nexus/funding/chain/eas'
import { requireFunding } from '@nexus/funding/chain/network'
import { ensureSingletonFactory } from '@nexus/runtime/create2'
import type { PublicClient } from 'viem'
import type { WriteOptions } from '../shared/act.ts'
import { openNetwork, reading } from '../shared/network.ts'
import { emit, type Row, rows } from '../shared/output.ts'
import { signerOf } from '../shared/signer.ts'
import { parseAddress } from '../shared/suite.ts'
import { commandWallet } from '../shared/wallet.ts'
import { consent } from '../shared/write.ts'

interface AttestationsOptions extends WriteOptions {
  manifest: string
  address?: string
}

/** Gives a network its attestation service (EAS) and registers the schema of residents. */
export async function deployAttestations(options: AttestationsOptions): Promise<void> {
  const network = await openNetwork(options)
  const { manifest } = network
  const client = network.client as PublicClient
  const funding = requireFunding(manifest)
  const earlier = funding.attestations
  const isEas = earlier && (await reading(() => readAttestationService(client, earlier))).kind === 'eas'
  const kept = isEas ? earlier : undefined
  const plan = await chooseAttestations(client, options.address === undefined ? kept : parseAddress(options.address))
  const { address } = plan
  const replaced: Row[] =
    earlier && earlier !== address ? [['replaces', `${earlier}; gates that exist keep using it`]] : []
  const go = await consent(
    options,
    rows('Set up the attestation service (EAS)', [
      ['address', `${address}, ${plan.contracts.length > 0 ? 'deployed if it is missing' : 'on chain already'}`],
      ['schema', `${residentSchemaId}, registered if it is missing`],
      ...replaced,
      ['writes', options.manifest],
    ]),
  )
  if (go) {
    const wiring = { client, wallet: commandWallet(network.client, await signerOf(options)) }
    if (plan.contracts.length > 0) await reading(() => ensureSingletonFactory(wiring))
    await reading(() => ensureAttestations(wiring, plan))
    writeManifest(options.manifest, { ...manifest, funding: { ...funding, attestations: address } })
  }
  emit(options.json === true, { effects: { address, schema: residentSchemaId }, sent: go }, () =>
    go ? `${options.manifest} names the attestation service ${address}` : 'nothing was sent',
  )
}
