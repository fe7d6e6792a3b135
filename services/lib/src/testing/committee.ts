/** Four bonded operators. Their keys are public, so they belong on local chains only. */

import type { PlannedCall } from '@nexus/actions/planned-call'
import { withChainErrors } from '@nexus/actions/reading'
import { type Sender, sendCalls } from '@nexus/actions/send-calls'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { pqKeyHashOf } from '@nexus/evidence/aep/receipt'
import { inputError } from '@nexus/kit/errors'
import { leastQuorum, packAttestation, packHeader, type Report, reportDigest } from '@nexus/kit/report'
import { ml_dsa65 } from '@noble/post-quantum/ml-dsa.js'
import {
  type Address,
  type Hex,
  keccak256,
  serializeCompactSignature,
  signatureToCompactSignature,
  stringToHex,
} from 'viem'
import { privateKeyToAddress, sign } from 'viem/accounts'
import type { Network } from '../connect.ts'
import { getTestToken } from './token.ts'

/** Sorted by address, as the registry requires. */
const operators = [1, 2, 3, 4]
  .map(number => keccak256(stringToHex(`nexus/testing operator ${number}`)))
  .map(privateKey => ({
    address: privateKeyToAddress(privateKey),
    privateKey,
    mlDsaSeed: keccak256(privateKey, 'bytes'),
  }))
  .sort((a, b) => (BigInt(a.address) < BigInt(b.address) ? -1 : 1))
const addresses = operators.map(({ address }) => address)

/** The quorum that signs each reading. */
export const signingOperators = operators.slice(0, leastQuorum(operators.length))

/** Posts the operators' bonds with new tokens, and puts the committee in force. */
export async function appointCommittee(sender: Sender, bondsAddress: Address): Promise<void> {
  const { client, manifest } = sender.network
  const bonds = { address: bondsAddress, abi: evidenceBondsAbi }
  const token = getTestToken(manifest)
  const keyHashes = operators.map(({ mlDsaSeed }) => pqKeyHashOf(ml_dsa65.keygen(mlDsaSeed).publicKey))
  const committee = [addresses, keyHashes, signingOperators.length, 1n] as const
  const committeeId = await client.readContract({ ...bonds, functionName: 'committeeIdOf', args: committee })
  const assets = BigInt(operators.length) * (await client.readContract({ ...bonds, functionName: 'bondAssets' }))
  await sendCalls(sender, [
    { ...token, label: 'mint the bonds', functionName: 'mint', args: [sender.account.address, assets] },
    { ...token, label: 'approve the bonds', functionName: 'approve', args: [bonds.address, assets] },
    ...addresses.map(one => ({ ...bonds, label: 'post a bond', functionName: 'post', args: [committeeId, one] })),
    { ...bonds, label: 'announce the committee', functionName: 'announce', args: [...committee, 0] },
  ])
}

/** @throws NexusError `other-committee` */
export async function readCommitteeVersion({ client, manifest }: Network): Promise<number> {
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi }
  const version = await withChainErrors(() =>
    client.readContract({ ...registry, functionName: 'currentConfigVersion' }),
  )
  const readMembers = () => client.readContract({ ...registry, functionName: 'configuration', args: [version] })
  if (version > 0 && (await withChainErrors(readMembers))[0].join() === addresses.join()) return version
  throw inputError('other-committee', 'this network has other operators: anchorReading needs one from deployNexus')
}

export async function signAnchorCall({ manifest }: Network, report: Report): Promise<PlannedCall> {
  const hash = reportDigest(manifest.chainId, manifest.registry, report)
  const signed = new Map<Hex, Hex>()
  for (const { address, privateKey } of signingOperators)
    signed.set(address, serializeCompactSignature(signatureToCompactSignature(await sign({ hash, privateKey }))))
  const { signers, signatures } = packAttestation(addresses, signed)
  return {
    label: 'anchor the reading',
    address: manifest.registry,
    abi: evidenceRegistryAbi,
    functionName: 'anchor',
    args: [report.feedId, report.aepRoot, report.receiptsRoot, packHeader(report, signers), signatures],
  }
}
