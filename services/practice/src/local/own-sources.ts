import { existsSync } from 'node:fs'
import { accounts } from './accounts.ts'
import { editConfig } from './edit-config.ts'
import type { RunLayout } from './layout.ts'

/** Data sets by name, as the configuration of a relayer has them. Paths are absolute. */
export type OwnSources = Readonly<Record<string, { path: string }>>

/** So soon after a file was changed, operators go by what it says now. */
const FRESH_MS = 1_000

/** Has every operator of a run and its observatory read these data sets too, from now on. They see it when they start. */
export function addOwnSources(layout: RunLayout, sources: OwnSources): void {
  if (Object.keys(sources).length === 0) return
  const relayers = accounts.operators.map((_, index) => layout.operator(index).config)
  // an earlier release had fewer operators
  for (const file of relayers.filter(existsSync)) editConfig(file, { sources, packs: { freshMs: FRESH_MS } })
  editConfig(layout.observatory.config, { sources })
}
