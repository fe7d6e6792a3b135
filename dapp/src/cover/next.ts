import type { Terms } from '@nexus/cover/terms/terms'
import type { AnchoredReading } from './read.ts'

interface Measured {
  terms: Pick<Terms, 'from' | 'to' | 'reportingDeadline'>
  reading: Pick<AnchoredReading, 'isWhole' | 'isFinal' | 'finalAt'> | null
}

/** The next event of a cover, and when it happens (unix seconds). Null: nothing any more. */
export type Next =
  /** Measuring begins. */
  | { kind: 'begins'; at: number }
  /** Measuring ends. */
  | { kind: 'ends'; at: number }
  /** Everything is measured, and the result has not come yet; it can come until then. */
  | { kind: 'waits'; at: number }
  /** The result can be disputed until then. */
  | { kind: 'final'; at: number }
  /** The result is final: anyone can settle, and a keeper does. */
  | { kind: 'settles'; at: null }

export function nextOf({
  status,
  now,
  parts,
}: {
  status: string
  now: number
  parts: readonly Measured[]
}): Next | null {
  if (status !== 'active') return null
  const open = parts.find(({ reading }) => !(reading?.isWhole && reading.isFinal))
  if (!open) return { kind: 'settles', at: null }
  const { terms, reading } = open
  if (now < terms.from) return { kind: 'begins', at: terms.from }
  if (now < terms.to) return { kind: 'ends', at: terms.to }
  if (reading?.isWhole) return { kind: 'final', at: reading.finalAt }
  return { kind: 'waits', at: terms.reportingDeadline }
}
