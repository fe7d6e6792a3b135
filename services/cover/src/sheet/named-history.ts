import { bindSource, type NamedSource } from '@nexus/evidence/packs/named-sources'
import {
  fetchTable,
  type HistoryColumn,
  type HistoryPlace,
  type HistoryRequest,
  type NamedHistory,
} from '../design/named-history.ts'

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

/** The past of several variables as one table in memory. @throws NexusError as `fetchPlace` */
export const fetchVariables = async (
  source: NamedSource,
  places: readonly HistoryPlace[],
  variables: readonly string[],
  asking: Omit<HistoryRequest, 'columns'>,
): Promise<NamedHistory> =>
  fetchTable(source, places, { ...asking, columns: variableColumns(source, places, variables) })
