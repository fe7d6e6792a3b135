import { type CoverPart, type CoverTerms, coverHash } from '@nexus/cover/terms/covers/terms'
import { evidenceGrades, type Terms } from '@nexus/cover/terms/terms'
import type { Hex } from 'viem'
import { concatHex, keccak256, toHex } from 'viem/utils'

/** The subject of the limits that the owner of a pool with seasons sets. */
export type Template = Pick<Terms, 'feedId' | 'formulaId' | 'minEql' | 'evidence' | 'readings'>

/** The template that a cover is to pools: its shape but for the time of its start. One part without limits is its own terms. */
export function coverTemplate(cover: CoverTerms, parts: readonly [CoverPart, ...CoverPart[]]): Template {
  const all = parts.map(({ terms }) => terms)
  const [{ terms: first }] = parts
  const isLimited = cover.occurrenceAssets < first.coverAssets || cover.reinstatementBps !== 0
  const { feedId, formulaId, minEql, evidence, readings } = first
  if (parts.length === 1 && !isLimited) return { feedId, formulaId, minEql, evidence, readings }
  return {
    feedId: keccak256(concatHex(all.flatMap(part => shapeOf(part, first.from)))),
    formulaId: coverHash({ ...cover, parts: [] }),
    minEql: Math.min(...all.map(part => part.minEql)),
    evidence: all.some(part => part.evidence === 'provisional') ? 'provisional' : 'final',
    readings,
  }
}

function shapeOf(part: Terms, start: number): Hex[] {
  const numbers = [part.coverAssets, part.from - start, part.to - start, part.minEql]
  const words = [...numbers, evidenceGrades.indexOf(part.evidence)].map(value => toHex(value, { size: 32 }))
  return [part.feedId, part.formulaId, ...words]
}
