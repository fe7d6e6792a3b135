/** The signed documents that pass between the office and a cell's phone. */
import { METRICS, type Metric } from '@nexus/evidence/stations/signed/reading'
import { canonicalBytes, canonicalJson, type Hex } from '@nexus/kit/canonical'
import { inputError, verificationError } from '@nexus/kit/errors'
import { DAY_MS } from '@nexus/kit/time'
import { p256 } from '@noble/curves/nist.js'
import { bytesToHex, hexToBytes } from '@noble/hashes/utils.js'
import { z } from 'zod'
import { hashText } from './codes.ts'

export const MAX_VOUCHERS = 2_000
export const MAX_DOCUMENT_BYTES = 2_000_000
export const MAX_BATCHES = 200

const hex = (bytes: number) => z.string().regex(new RegExp(`^[0-9a-f]{${2 * bytes}}$`))
export const prefixedHex = (bytes: number) =>
  z.custom<Hex>(
    value => typeof value === 'string' && new RegExp(`^0x[0-9a-f]{${2 * bytes}}$`).test(value),
    `expected 0x and ${2 * bytes} hex digits`,
  )
/** In the currency's smallest unit. */
const units = z.string().regex(/^\d{1,30}$/)
const name = z.string().min(1).max(200)
const code = z.string().max(28)
/** Unix milliseconds, by the phone's clock. */
const at = z.int().min(0).max(Date.UTC(9999, 0))
/** A voucher's place on its list, from 1. */
const number = z.int().min(1).max(MAX_VOUCHERS)
const decimal = z.string().regex(/^-?\d{1,18}(\.\d{1,9})?$/)
const signed = { key: hex(33), signature: hex(64) }

export const batchSchema = z.object({
  device: prefixedHex(32),
  previous: prefixedHex(32),
  readings: z
    .array(
      z.object({
        sequence: z.int(),
        at: z.int(),
        metric: z.custom<Metric>(value => typeof value === 'string' && Object.hasOwn(METRICS, value)),
        value: decimal.nullable(),
        unit: z.string().max(8),
      }),
    )
    .min(1)
    .max(1_000),
  signature: prefixedHex(64),
})
export type GaugeBatch = z.infer<typeof batchSchema>

export const localSchema = z.strictObject({
  funder: name,
  agreedBy: name,
  limit: units,
  people: z
    .array(z.strictObject({ name, hash: hex(32) }))
    .min(2)
    .max(10),
  gauges: z
    .array(z.strictObject({ id: prefixedHex(32), key: prefixedHex(64) }))
    .min(1)
    .max(10),
  minGauges: z.int().min(1),
  metric: z.enum(['level', 'rain']),
  atLeast: decimal,
  hours: z.int().min(1).max(240),
})
export type LocalRules = z.infer<typeof localSchema>

const phoneSchema = z.strictObject({
  format: z.literal('nexus-cash-phone/1'),
  recipient: z.string().startsWith('age1pq1').max(2_000),
  ...signed,
})
export type Enrolment = z.infer<typeof phoneSchema>

export const listSchema = z.strictObject({
  format: z.literal('nexus-cash-list/1'),
  cell: name,
  phone: hex(33),
  purpose: name,
  currency: z.string().length(3),
  decimals: z.int().min(0).max(4),
  /** The first and the last day, in UTC. */
  from: z.iso.date(),
  expires: z.iso.date(),
  /** The cash that the cell gets for this list. */
  limit: units,
  releaseHash: hex(32),
  local: localSchema.nullable(),
  reportTo: z.url({ protocol: /^https?$/ }).nullable(),
  vouchers: z.array(z.strictObject({ hash: hex(32), amount: units })).max(MAX_VOUCHERS),
  ...signed,
})
export type CashList = z.infer<typeof listSchema>

const entrySchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('release'), at, code }),
  z.strictObject({
    kind: z.literal('local-release'),
    at,
    cards: z.array(code).max(10),
    batches: z.array(batchSchema).max(MAX_BATCHES),
  }),
  z.strictObject({ kind: z.literal('pay'), at, number, code }),
  z.strictObject({ kind: z.literal('hand-back'), at, number }),
  z.strictObject({ kind: z.literal('end'), at, counted: units }),
])
export type Entry = z.infer<typeof entrySchema>

const reportSchema = z.strictObject({
  format: z.literal('nexus-cash-report/1'),
  list: hex(32),
  log: z.array(entrySchema).max(2 * MAX_VOUCHERS),
  ...signed,
})
export type Report = z.infer<typeof reportSchema>

const documentSchema = z.discriminatedUnion('format', [phoneSchema, listSchema, reportSchema])
export type CashDocument = z.infer<typeof documentSchema>

export const newSecret = (): string => bytesToHex(p256.utils.randomSecretKey())
export const publicKey = (secret: string): string => bytesToHex(p256.getPublicKey(hexToBytes(secret)))

/** Deterministic (RFC 6979): the same content gives the same document, and so the same QR codes. */
export function sign<const T extends object>(content: T, secret: string): T & { key: string; signature: string } {
  const body = { ...content, key: publicKey(secret) }
  return { ...body, signature: bytesToHex(p256.sign(canonicalBytes(body), hexToBytes(secret))) }
}

export const documentId = ({ signature: _, ...body }: CashDocument): string => hashText(canonicalJson(body))

/** The moment from which a voucher is expired, in unix milliseconds. */
export const expiryMs = ({ expires }: { expires: string }): number => Date.parse(expires) + DAY_MS

/** Checks the form and the signature. The caller checks whose key it is. @throws NexusError `bad-document`, `forged` */
export function readDocument(text: string): CashDocument {
  const problem = 'this is no file of the cash app, or it was cut off: save it again on the phone'
  if (text.length > MAX_DOCUMENT_BYTES) throw inputError('bad-document', problem)
  let document: CashDocument
  try {
    document = documentSchema.parse(JSON.parse(text))
  } catch (cause) {
    throw inputError('bad-document', problem, {}, cause)
  }
  const { signature, ...body } = document
  if (!p256.verify(hexToBytes(signature), canonicalBytes(body), hexToBytes(body.key)))
    throw verificationError('forged', 'it was changed after it was signed: get it again from its sender')
  return document
}
