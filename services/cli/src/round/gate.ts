import { attestationGateAbi } from '@nexus/chain/abi/AttestationGate'
import { writeManifest } from '@nexus/chain/manifest'
import {
  readAttestationService,
  registerSchemaCall,
  residentSchemaId,
  schemaRegistryAbi,
} from '@nexus/funding/chain/eas'
import { inputError } from '@nexus/kit/errors'
import { ownArtifact } from '@nexus/runtime/create2'
import { type Address, getAddress, zeroAddress, zeroHash } from 'viem'
import type { WriteOptions } from '../shared/act.ts'
import { lastRun } from '../shared/last-run.ts'
import { openNetwork, reading } from '../shared/network.ts'
import { emit, rows } from '../shared/output.ts'
import { parseHash } from '../shared/release.ts'
import { signerOf } from '../shared/signer.ts'
import { parseAddress } from '../shared/suite.ts'
import { commandWallet } from '../shared/wallet.ts'
import { consent, send } from '../shared/write.ts'
import { fundingOf } from './chain.ts'

interface GateOptions extends WriteOptions {
  attester: string
  threshold: string
  schema?: string
  attestations?: string
  save?: true
}

/** Deploys the contract that decides who counts as a person. It has no privileges and cannot be changed. */
export async function deployGate(options: GateOptions): Promise<void> {
  const attester = parseAddress(options.attester)
  const named = options.schema === undefined ? undefined : parseHash(options.schema, '--schema')
  if (!/^\d{1,78}$/.test(options.threshold))
    throw inputError('bad-threshold', `invalid --threshold "${options.threshold}": expected a whole number`, {
      text: options.threshold,
    })
  const threshold = BigInt(options.threshold)
  const network = await openNetwork(options)
  const { client } = network
  const address = options.attestations ?? fundingOf(network.manifest).attestations
  if (address === undefined)
    throw inputError(
      'no-attestations',
      'the manifest has no attestation service: run `nexus deploy attestations`, or add --attestations ADDRESS',
    )
  const attestations: Address = parseAddress(address)
  const service = await reading(() => readAttestationService(client, attestations, named))
  if (service.kind === 'no-contract')
    throw inputError(
      'no-attestations',
      `${attestations} has no code on this chain: give the address of an attestation service`,
      { attestations },
    )
  const { schema } = service
  const registry = service.kind === 'eas' && !service.isRegistered ? service.registry : undefined
  if (registry && schema !== residentSchemaId)
    throw inputError(
      'unknown-schema',
      `the schema ${schema} is not registered with ${attestations}: register it first, or leave out --schema`,
      { attestations, schema },
    )
  const account = await signerOf(options)
  const effects = { attestations, schema, attester, threshold }
  const go = await consent(
    options,
    rows('Deploy an identity check', [
      ['EAS contract', attestations],
      ['schema', registry ? `${schema}, which this registers first` : schema],
      ['attester', attester],
      ['threshold', `${threshold}`],
    ]),
  )
  if (go && registry)
    await send({ network, account, abi: schemaRegistryAbi }, [{ label: 'register', ...registerSchemaCall(registry) }])
  const gate = await reading(async () => {
    if (!go) return null
    const wallet = commandWallet(client, account)
    const tx = await wallet.deployContract({
      ...{ abi: attestationGateAbi, bytecode: ownArtifact('AttestationGate').bytecode },
      args: [attestations, schema, attester, threshold, zeroAddress, zeroHash, 0],
    })
    return (await client.waitForTransactionReceipt({ hash: tx })).contractAddress ?? null
  })
  if (gate && options.save) {
    const { manifest } = network
    const contracts = { ...manifest.contracts, AttestationGate: getAddress(gate) }
    writeManifest(options.manifest ?? lastRun.manifest, { ...manifest, contracts })
  }
  emit(options.json === true, { effects, sent: go, gate }, () =>
    gate ? `identity check deployed at ${gate}` : 'nothing was sent',
  )
}
