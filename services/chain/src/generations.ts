/** An upgrade adds a generation of contracts to a network. A manifest names the newest, and lists the earlier ones. */
import type { Manifest } from './manifest.ts'

/** Counted from 1. */
export const generationOf = ({ earlier = [] }: Pick<Manifest, 'earlier'>): number => earlier.length + 1

/** The name of the folders that hold a generation's files. */
export const generationFolder = (generation: number): string => `generation-${generation}`

/** Undefined for any other name. */
export const parseGenerationFolder = (name: string): number | undefined =>
  Number(/^generation-([1-9]\d*)$/.exec(name)?.[1]) || undefined

/** The manifest of each generation, oldest first. Seats and systems may have come after an upgrade, and count for all. */
export function listGenerations(manifest: Manifest): Manifest[] {
  const { earlier = [], governance, systems } = manifest
  const before = earlier.map(({ systems: _, ...one }, n) => ({
    ...one,
    ...(systems && { systems }),
    ...(governance && { governance }),
    ...(n > 0 && { earlier: earlier.slice(0, n) }),
  }))
  return [...before, manifest]
}

/** The inverse of `listGenerations`. */
export const withEarlier = (newest: Manifest, before: readonly Manifest[]): Manifest =>
  before.length === 0 ? newest : { ...newest, earlier: before.map(({ earlier: _, ...own }) => own) }

/** The registry of components stays, and writes the caps of feeds only to the first generation's registry. */
export const capsRegistryOf = (manifest: Pick<Manifest, 'registry' | 'earlier'>): Manifest['registry'] =>
  (manifest.earlier?.[0] ?? manifest).registry

/** One manifest for each address that a contract has had, oldest first. Generations can share a contract. */
export const listGenerationsOf = (
  manifest: Manifest,
  pick: (one: Manifest) => string | null | undefined,
): Manifest[] => [
  ...new Map(listGenerations(manifest).flatMap(one => (pick(one) ? [[pick(one), one] as const] : []))).values(),
]

/** Of all generations, each once, oldest first. */
export const listRoundFactories = (manifest: Manifest): Manifest['registry'][] => [
  ...new Set(listGenerations(manifest).flatMap(({ funding }) => funding?.factory ?? [])),
]

/** Lists the factories whose events announce a network's rails, oldest first. */
export const listRailFactories = (rails: Manifest['rails']): Manifest['registry'][] =>
  rails ? [...(rails.earlierFactories ?? []), rails.factory] : []

/** The frozen MatchPosts of all generations. A new network has none. */
export const listMatchPosts = (manifest: Manifest): Manifest['registry'][] =>
  listGenerations(manifest).flatMap(({ funding }) => funding?.posts ?? [])
