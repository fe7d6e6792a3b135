import { bindSource, type Choices, type NamedSource } from '@nexus/evidence/packs/named-sources'
import type { Asking } from '@nexus/evidence/packs/read-named'
import { fetchHistory, type NamedHistory } from '../design/named-history.ts'

/** The past of several variables as one table, with a column for each. @throws NexusError as `fetchHistory` */
export async function fetchVariables(
  source: NamedSource,
  places: readonly { name: string; choices: Choices }[],
  variables: readonly string[],
  asking: Asking & { from: string | undefined },
): Promise<NamedHistory> {
  const all: NamedHistory[] = []
  /** By station and date. The header is the first. */
  const rows = new Map<string, string[]>()
  for (const [n, variable] of variables.entries()) {
    const own = places.map(({ name, choices }) => ({
      name,
      choices: variables.length > 1 ? { ...choices, variable } : { variable, ...choices },
    }))
    const { unit } = bindSource(source, own[0]?.choices ?? {}).options
    const history = await fetchHistory(source, own, { ...asking, column: unit ? `${variable} (${unit})` : variable })
    all.push(history)
    for (const line of history.table.trimEnd().split('\n')) {
      const key = line.slice(0, line.lastIndexOf(','))
      rows.set(key, (rows.get(key) ?? variables.map(() => '')).with(n, line.slice(key.length + 1)))
    }
  }
  const [header, ...lines] = [...rows].map(([key, values]) => [key, ...values].join())
  const times = all.flatMap(({ first, last }) => [first, last]).sort()
  return {
    table: `${[header, ...lines.sort()].join('\n')}\n`,
    first: times[0] ?? '',
    last: times.at(-1) ?? '',
    stopped: all.flatMap(({ stopped }) => stopped),
  }
}
