import { X509Certificate } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { inputError } from '@nexus/kit/errors'
import { publicUrlSchema } from '@nexus/runtime/backup/bucket'
import { cardSchema } from '@nexus/runtime/network/card'
import { committeeOf } from '@nexus/runtime/network/committee'
import { address, hash, parseConfig, readConfig, url } from '@nexus/runtime/service/config'
import { z } from 'zod'
import { pqKeyHashOf } from '../../aep/receipt.ts'

const certificate = z.string().refine(text => {
  try {
    return new X509Certificate(text).subject !== ''
  } catch {
    return false
  }
}, 'a certificate (PEM)')

/** An operator's file for the committee and the other operators: `operator.json`. Nothing in it is secret. */
const registrationSchema = z
  .strictObject({
    version: z.literal(1),
    operator: address,
    /** ML-DSA-65, 1952 bytes. */
    pqPublicKey: z.base64(),
    /** SHA-256 of `pqPublicKey`: what the registry stores. */
    pqPublicKeyHash: hash,
    url,
    /** Of the relayer's HTTPS server; null where it serves HTTP. */
    certificate: certificate.nullable(),
    /** Where strangers read this operator's packs. */
    publicUrl: publicUrlSchema.optional(),
  })
  .refine(({ pqPublicKey, pqPublicKeyHash }) => pqKeyHashOf(Buffer.from(pqPublicKey, 'base64')) === pqPublicKeyHash, {
    path: ['pqPublicKeyHash'],
    error: 'must be the SHA-256 of pqPublicKey',
  })
export type Registration = z.infer<typeof registrationSchema>

/** A card is a registration with more fields. */
function unwrapCard(json: unknown): unknown {
  const card = cardSchema.safeParse(json).data
  return card ? Object.fromEntries(Object.entries(card).filter(([name]) => name in registrationSchema.shape)) : json
}

/** Reads files of one registration or a list of them. @returns them in order of address, as the registry wants them */
export function readRegistrations(files: readonly string[]): Registration[] {
  const all = files.flatMap(file => {
    const found = readConfig(file, z.unknown())
    const list = Array.isArray(found) ? found : [found]
    return list.map(one => parseConfig(unwrapCard(one), registrationSchema, file))
  })
  const sorted = all.sort((a, b) => (a.operator < b.operator ? -1 : 1))
  const twice = sorted.find(({ operator }, index) => operator === sorted[index + 1]?.operator)
  if (twice)
    throw inputError('operator-twice', `operator ${twice.operator} is in two files: leave the older one out`, {
      operator: twice.operator,
    })
  return sorted
}

/** Where strangers can read the packs of these operators. A relayer without TLS asks for no certificate, so it is a store itself. */
export const publicStoresOf = (members: readonly Registration[]): string[] =>
  members.flatMap(({ publicUrl, url, certificate }) => {
    const isOpen = certificate === null && publicUrlSchema.safeParse(url).success
    return publicUrl ?? (isOpen ? url : [])
  })

/**
 * The call that announces a committee, as `nexus nvm open --calls` takes it.
 * @param activeFrom unix seconds
 * @param bonded whether the operators have bonds, as on every chain whose manifest lists the contract for them
 */
export function committeeCall(members: readonly Registration[], activeFrom: number, bonded = true) {
  const [operators, pqKeyHashes, quorum, number] = committeeOf(members, activeFrom)
  return bonded
    ? {
        contract: 'OperatorBonds',
        function: 'announce',
        args: [operators, pqKeyHashes, quorum, `${number}`, activeFrom],
      }
    : {
        contract: 'EvidenceRegistry',
        function: 'announceConfiguration',
        args: [operators, pqKeyHashes, quorum, activeFrom],
      }
}

/** The certificates of a file, each in PEM. */
export const certificatesIn = (file: string): string[] =>
  readFileSync(file, 'utf8').match(/-----BEGIN CERTIFICATE-----[\s\S]+?-----END CERTIFICATE-----/g) ?? []
