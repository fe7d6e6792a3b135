import { bindSource, type NamedSource } from '@nexus/evidence/packs/named-sources'
import type { HistoryColumn, HistoryPlace } from '../design/named-history.ts'

/** A column for each variable of a term sheet. A single one can be read from another variable of the source. */
export const variableColumns = (
  source: NamedSource,
  [place]: readonly HistoryPlace[],
  variables: readonly string[],
): HistoryColumn[] =>
  variables.map(name => {
    const variable = variables.length > 1 ? name : (place?.choices['variable'] ?? name)
    const { unit } = bindSource(source, { ...place?.choices, variable }).options
    return { name: unit ? `${name} (${unit})` : name, variable }
  })
