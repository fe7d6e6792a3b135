import { inputError } from '@nexus/kit/errors'
import { explainIssues } from '@nexus/kit/issues'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import { checksum, validate } from 'ox/Address'
import type { Address, Hex } from 'viem'
import { z } from 'zod'
import { type FiatRecipient, type FiatRecipients, fiatSchema } from './fiat.ts'
import { type Entries, type Entry, proofOf, rootOf, type SumTree, sumTree } from './sum-tree.ts'

/** As `DistributionTerms` in the contract; the distribution's address follows from them. */
export interface DistributionTerms {
  asset: Address
  root: Hex
  depth: number
  /** Unix seconds, exclusive. */
  claimsEndAt: number
}

export interface DistributionList {
  terms: DistributionTerms
  entries: readonly Entry[]
  tree: SumTree
  /** With it, a keeper prepares the orders of these households. */
  fiat?: FiatRecipients | undefined
}

/** A list whose entries may be packed. */
export type ListView<E extends Entries = Entries> = Omit<DistributionList, 'entries' | 'fiat'> & {
  entries: E
  fiat?: (Omit<FiatRecipients, 'recipients'> & { recipients: Iterable<FiatRecipient> }) | undefined
}

export function* listAccounts({ entries }: Pick<ListView, 'entries'>): Generator<Address> {
  for (const { account } of entries) yield account
}

export function createList<E extends Entries>(
  asset: Address,
  claimsEndAt: number,
  entries: E,
): Omit<ListView<E>, 'fiat'> {
  const tree = sumTree(entries)
  return { terms: { asset, root: rootOf(tree), depth: tree.depth, claimsEndAt }, entries, tree }
}

/** The data that one household, or whoever acts for it, needs to claim: it says nothing of the others. */
export interface Claim {
  terms: DistributionTerms
  /** Place of the first entry in the list. */
  first: number
  entries: readonly Entry[]
  proof: readonly Hex[]
}

export const claimOf = ({ terms, entries, tree }: ListView, first: number, count = 1): Claim => ({
  terms,
  first,
  entries: entries.slice(first, first + count),
  proof: proofOf(tree, first, count),
})

const LINES_PER_PIECE = 256

const termsDocument = ({ asset, root, depth, claimsEndAt }: DistributionTerms) => ({
  ...{ version: 1, asset: checksum(asset), root, depth },
  claimsEndAt: formatUtcSeconds(claimsEndAt),
})
const entryDocument = ({ account, weight, salt }: Entry) => ({ account, weight: `${weight}`, salt })

/** The list as a JSON document in pieces, one entry a line. */
export function* listLines({ terms, entries, fiat }: ListView): Generator<string> {
  yield JSON.stringify(termsDocument(terms)).slice(0, -1)
  if (fiat) {
    let piece = `,"fiat":{"initiator":"${fiat.initiator}","approver":"${fiat.approver}","recipients":[`
    let count = 0
    for (const recipient of fiat.recipients) {
      piece += `${count++ > 0 ? ',' : ''}${JSON.stringify(recipient)}`
      if (count % LINES_PER_PIECE > 0) continue
      yield piece
      piece = ''
    }
    yield `${piece}]}`
  }
  yield ',"entries":[\n'
  for (let first = 0; first < entries.length; first += LINES_PER_PIECE) {
    const lines = entries.slice(first, first + LINES_PER_PIECE).map(entry => JSON.stringify(entryDocument(entry)))
    yield `${first > 0 ? ',\n' : ''}${lines.join(',\n')}`
  }
  yield '\n]}\n'
}

/** The data of one household's claim, as a JSON document on one line. */
export function claimText({ terms, first, entries: [entry], proof }: Claim): string {
  if (!entry) throw new RangeError('a claim without an entry')
  return JSON.stringify({ ...termsDocument(terms), place: first, ...entryDocument(entry), proof })
}

/** The claims of all entries: one a line. */
export function* claimLines(list: ListView): Generator<string> {
  for (let place = 0; place < list.entries.length; place++) yield `${claimText(claimOf(list, place))}\n`
}

const hash = z.string().regex(/^0x[0-9a-f]{64}$/, 'a lower-case 32-byte hash') as unknown as z.ZodType<Hex>
const account = z
  .string()
  .regex(/^0x[0-9a-f]{40}$/, 'a lower-case address')
  .transform(text => text as Address)
const terms = {
  version: z.literal(1),
  asset: z
    .string()
    .refine(text => validate(text), 'an address')
    .transform(text => checksum(text)),
  root: hash,
  depth: z.int().min(0).max(32),
  claimsEndAt: z.string(),
}
const entry = {
  account,
  weight: z
    .string()
    .regex(/^[1-9]\d{0,19}$/, 'a whole number above zero')
    .transform(BigInt),
  salt: hash,
}
const listSchema = z.strictObject({
  ...terms,
  entries: z.array(z.strictObject(entry)).min(1),
  fiat: fiatSchema.optional(),
})
const headSchema = listSchema.omit({ entries: true })
const claimSchema = z.strictObject({ ...terms, place: z.int().min(0), ...entry, proof: z.array(hash).max(32) })

function parse<T>(schema: z.ZodType<T>, json: unknown): T {
  const parsed = schema.safeParse(json)
  if (parsed.success) return parsed.data
  const problems = explainIssues(parsed.error, json)
  throw inputError('bad-list', `distribution: ${problems[0]}`, { problems: problems.slice(0, 10) })
}

/** Reads a list, and checks that its root is that of its entries. @throws NexusError `bad-list` */
export function readList(json: unknown): DistributionList {
  const { entries, ...head } = parse(listSchema, json)
  return checkedList(head, entries)
}

/** The same, for a document without its entries, which were read apart. @throws NexusError `bad-list` */
export const readListHead = (json: unknown, entries: Entries): ListView => checkedList(parse(headSchema, json), entries)

function checkedList<E extends Entries>(head: z.infer<typeof headSchema>, entries: E) {
  const { asset, root, depth, claimsEndAt, fiat } = head
  const list = createList(asset, parseUtcSeconds(claimsEndAt), entries)
  if (list.terms.root !== root || list.terms.depth !== depth)
    throw inputError('bad-list', 'the list was changed: its entries have another root than it says', {
      expected: root,
      actual: list.terms.root,
    })
  return fiat ? { ...list, fiat } : list
}

/** Reads one line of `claimLines`; the contract checks the proof. @throws NexusError `bad-list` */
export function readClaim(json: unknown): Claim {
  const { asset, root, depth, claimsEndAt, place, proof, account: to, weight, salt } = parse(claimSchema, json)
  return {
    terms: { asset, root, depth, claimsEndAt: parseUtcSeconds(claimsEndAt) },
    ...{ first: place, entries: [{ account: to, weight, salt }], proof },
  }
}
