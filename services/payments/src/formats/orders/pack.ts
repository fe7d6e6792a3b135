/** The evidence pack in which the payment committee signs: one leaf for each answer on an order, or for a verdict on a run. */
import { concat, int64, uint64 } from '@nexus/evidence/aep/bytes'
import { INDEX_CLAIM, publicPackSecret, sealLeaves } from '@nexus/evidence/aep/leaves'
import { merkleRoot } from '@nexus/evidence/aep/merkle'
import { fromHex, type Hex, toHex } from '@nexus/kit/canonical'
import type { Report } from '@nexus/kit/report'
import { z } from 'zod'

export const hash = z
  .string()
  .regex(/^0x[0-9a-f]{64}$/, 'a 32-byte hash in small letters')
  .transform(text => text as Hex)

export const packFields = {
  feedId: hash,
  sequence: z.int().min(1).max(4_294_967_295),
  /** unix seconds */
  from: z.int().min(0),
  to: z.int().min(1),
}
export type PackHeader = z.infer<z.ZodObject<typeof packFields>>

/** Evidence level: the committee saw the bank's answers, and nobody else can. */
const EQL = 1
const NO_RECEIPTS: Hex = `0x${'00'.repeat(32)}`
const nameOf = (place: number): string => `answer/${`${place}`.padStart(6, '0')}`

/** The tree of RFC 9162 from its leaves up, so that all proofs share its nodes. A last node without a sibling moves up unchanged. */
function buildLevels(nodes: Uint8Array[]): Uint8Array[][] {
  if (nodes.length < 2) return [nodes]
  const parents = Array.from({ length: Math.ceil(nodes.length / 2) }, (_, n) =>
    merkleRoot(nodes.slice(2 * n, 2 * n + 2)),
  )
  return [nodes, ...buildLevels(parents)]
}

export function sealPack({ feedId, sequence, from, to }: PackHeader, answers: readonly Uint8Array[]) {
  const claim = [fromHex(feedId), int64(BigInt(answers.length)), uint64(from), uint64(to), Uint8Array.of(EQL, 0)]
  const contents = new Map<string, Uint8Array>([[INDEX_CLAIM, concat(...claim)]])
  for (const [place, answer] of answers.entries()) contents.set(nameOf(place), answer)
  const leaves = sealLeaves(contents, publicPackSecret(feedId, { from, to }, sequence))
  const levels = buildLevels(leaves.map(({ hash }) => hash))
  const aepId = toHex(merkleRoot(levels.at(-1) ?? []))
  const indexes = new Map(leaves.map(({ name }, index) => [name, index]))
  return {
    aepId,
    /** What the members sign. Its value is the number of answers. */
    reportOf: (configVersion: number): Report => ({
      feedId,
      aepRoot: aepId,
      value: BigInt(answers.length),
      from,
      to,
      sequence,
      eql: EQL,
      flags: 0,
      receiptsRoot: NO_RECEIPTS,
      configVersion,
    }),
    /** The bytes whose SHA-256 is each leaf and each inner node, the root last. */
    listNodes: (): Uint8Array[] => [
      ...leaves.map(({ salt, content }) => Buffer.concat([Uint8Array.of(0), salt, content])),
      ...levels.flatMap(level =>
        level.flatMap((_, n) => (n % 2 === 1 ? [Buffer.concat([Uint8Array.of(1), ...level.slice(n - 1, n + 1)])] : [])),
      ),
    ],
    prove(place: number) {
      const index = indexes.get(nameOf(place)) ?? -1
      const leaf = leaves[index]
      if (!leaf) throw new RangeError(`the pack has no answer ${place}`)
      return {
        aepId,
        salt: toHex(leaf.salt),
        index: BigInt(index),
        size: BigInt(leaves.length),
        proof: levels.flatMap((level, height) => level[(index >> height) ^ 1] ?? []).map(toHex),
      }
    },
  }
}
