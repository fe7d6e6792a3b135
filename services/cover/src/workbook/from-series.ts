/** The model `series` as an expression on the parts of its window. */
import type { Dataset, Observation, Params, Window } from '@nexus/kit/observation'
import { listOtherSeasons } from '../../../../oracles/models/expression/needs.ts'
import { inside, type Join, offsetOf, periodsOf, spanOf } from '../../../../oracles/models/series/periods.ts'
import { readingsOf } from '../../../../oracles/models/series/places.ts'
import { readSettings, type Settings } from '../../../../oracles/models/series/settings.ts'
import { daysFrom } from '../../../../oracles/models/series/v2/index.ts'
import { type Content, formula, type Table } from './book.ts'
import { type SeasonData, timeText } from './reading.ts'

const JOINS: Record<Join, string> = { sum: 'SUM', mean: 'AVERAGE', median: 'MEDIAN', least: 'MIN', most: 'MAX' }

function toExpression({ operation, span, rank, normal }: Settings, when: string): string {
  const x = span > 1 ? `rolling(value, ${span}, sum)` : 'value'
  const threshold = when.replace(/[<>= ]/g, '')
  const index = {
    sum: `sum(${x})`,
    mean: `mean(${x})`,
    least: rank > 1 ? `max(nsmallest(${x}, ${rank}))` : `min(${x})`,
    most: rank > 1 ? `min(nlargest(${x}, ${rank}))` : `max(${x})`,
    count: `count(${x} ${when})`,
    longest: `max(runs(${x} ${when}))`,
    excess: `sum(max(${when.includes('>') ? `${x} - ${threshold}` : `${threshold} - ${x}`}, 0))`,
  }[operation]
  const [first, last = first] = normal.split('..')
  return normal === '' ? index : `season = ${index}; 100 * season / mean(years(season, ${first}, ${last}))`
}

/** Lists the readings of one part. @returns the formula that joins them: first the places, then the times */
function writePart(table: Table, rows: readonly Observation[], { places, each }: Settings): Content {
  const start = table.rows
  const [times, names, values] = [table.column('Time'), places && table.column('Place'), table.column('Reading')]
  const joined = places ? table.column(`The ${places} of the places`) : values
  for (const [time, group] of Map.groupBy(rows, row => row.time)) {
    const first = table.rows
    for (const [n, { value, attributes }] of group.entries()) {
      times.set(first + n, timeText(spanOf(time).from))
      names?.set(first + n, `${attributes['place'] ?? ''}`)
      values.set(first + n, Number(value))
    }
    if (places) joined.set(first, formula(`${JOINS[places]}(${values.range(first, group.length)})`))
  }
  return formula(`${JOINS[each ?? 'sum']}(${joined.range(start, rows.length)})`)
}

const shift = ({ from, to }: Window, seconds: number): Window => ({ from: from + seconds, to: to + seconds })

/** Null for the members of a forecast. */
export function translateSeries(run: { params: Params; dataset: Dataset; window: Window }) {
  const { days, members, ...params } = run.params
  if (members) return null
  const settings = readSettings(params)
  const { observations } = run.dataset
  const open = (season: Window): SeasonData => ({
    season,
    read(_, raw) {
      // All rows tell how many places there are.
      const readings = readingsOf(observations, settings).filter(reading => inside(reading, season))
      const parts = periodsOf(readings, season, settings)
      const byId = new Map(observations.map(row => [row.id, row]))
      const values = parts.map(({ value, ids }) => {
        if (value === null) return null
        const rows = ids.flatMap(id => byId.get(id) ?? [])
        return rows.length === 1 ? Number(rows[0]?.value) : writePart(raw(), rows, settings)
      })
      return { values, times: parts.map(({ from }) => from) }
    },
    members: () => [],
    otherYears(call) {
      const offset = offsetOf(season)
      const others = call.kind === 'call' ? listOtherSeasons(call, shift(season, -offset)) : []
      return others.map(other => open(shift(other, offset)))
    },
  })
  return {
    expression: toExpression(settings, `${params['when'] ?? ''}`),
    data: open(days ? daysFrom(`${days}`, run.window.to) : run.window),
  }
}
