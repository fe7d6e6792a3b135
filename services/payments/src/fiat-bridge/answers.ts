import { int64, uint64 } from '@nexus/evidence/aep/bytes'
import { INDEX_CLAIM, type Leaf, publicPackSecret, sealLeaves } from '@nexus/evidence/aep/leaves'
import { merkleRoot } from '@nexus/evidence/aep/merkle'
import { fromHex, type Hex, toHex } from '@nexus/kit/canonical'
import type { Report } from '@nexus/kit/report'
import { z } from 'zod'

const hash = z
  .string()
  .regex(/^0x[0-9a-f]{64}$/, 'a 32-byte hash in small letters')
  .transform(text => text as Hex)

/** A payment committee's answers about a provider's orders. They name no person, so anybody may read them. */
export const answersSchema = z.strictObject({
  feedId: hash,
  sequence: z.int().min(1).max(4_294_967_295),
  /** unix seconds */
  from: z.int().min(0),
  to: z.int().min(1),
  answers: z
    .array(z.strictObject({ orderId: hash, isPaid: z.boolean() }))
    .min(1)
    .max(10_000),
})
export type Answers = z.infer<typeof answersSchema>

/** Evidence level: the committee saw the bank's answers, and nobody else can. */
const EQL = 1
const NO_RECEIPTS: Hex = `0x${'00'.repeat(32)}`
const nameOf = (place: number): string => `answer/${`${place}`.padStart(6, '0')}`

function leavesOf({ feedId, sequence, from, to, answers }: Answers): Leaf[] {
  const claim = [fromHex(feedId), int64(BigInt(answers.length)), uint64(from), uint64(to), Uint8Array.of(EQL, 0)]
  const contents = new Map<string, Uint8Array>([[INDEX_CLAIM, Buffer.concat(claim)]])
  for (const [place, { orderId, isPaid }] of answers.entries())
    contents.set(nameOf(place), Buffer.concat([fromHex(orderId), Uint8Array.of(isPaid ? 1 : 0)]))
  return sealLeaves(contents, publicPackSecret(feedId, { from, to }, sequence))
}

/** The root of the pack: everybody who has the answers can compute it. */
export const aepIdOf = (answers: Answers): Hex => toHex(merkleRoot(leavesOf(answers).map(({ hash }) => hash)))

/** The report that the members of the committee sign. Its value is the number of answers. */
export const reportOf = (answers: Answers, configVersion: number): Report => ({
  feedId: answers.feedId,
  aepRoot: aepIdOf(answers),
  value: BigInt(answers.answers.length),
  from: answers.from,
  to: answers.to,
  sequence: answers.sequence,
  eql: EQL,
  flags: 0,
  receiptsRoot: NO_RECEIPTS,
  configVersion,
})

/** The tree of RFC 9162 from its leaves up, so that all proofs share its nodes. A last node without a sibling moves up unchanged. */
function buildLevels(nodes: Uint8Array[]): Uint8Array[][] {
  if (nodes.length < 2) return [nodes]
  const parents = Array.from({ length: Math.ceil(nodes.length / 2) }, (_, n) =>
    merkleRoot(nodes.slice(2 * n, 2 * n + 2)),
  )
  return [nodes, ...buildLevels(parents)]
}

/** Proves single answers of a pack. @returns an answer as `FiatOrders.answer` takes it */
export function proverOf(answers: Answers) {
  const leaves = leavesOf(answers)
  const levels = buildLevels(leaves.map(({ hash }) => hash))
  const aepId = toHex(merkleRoot(levels.at(-1) ?? []))
  const places = new Map(answers.answers.map(({ orderId }, place) => [orderId, place] as const).reverse())
  const indexes = new Map(leaves.map(({ name }, index) => [name, index]))
  return (orderId: Hex) => {
    const place = places.get(orderId) ?? -1
    const index = indexes.get(nameOf(place)) ?? -1
    const [leaf, answer] = [leaves[index], answers.answers[place]]
    if (!leaf || !answer) throw new Error(`no answer on ${orderId}`)
    return {
      aepId,
      isPaid: answer.isPaid,
      salt: toHex(leaf.salt),
      index: BigInt(index),
      size: BigInt(leaves.length),
      proof: levels.flatMap((level, height) => level[(index >> height) ^ 1] ?? []).map(toHex),
    }
  }
}
