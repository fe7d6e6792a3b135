import { format } from '../../../shared/decimal.ts'
import type { WaitingResult } from '../../../shared/reading.ts'
import type { Dataset, Observation, Params, Window } from '../../../types.ts'
import { rounded } from '../fraction.ts'
import { readThreshold } from '../operations.ts'
import { amount, decimals } from '../settings.ts'
import { runSeries } from './series.ts'

/** The percentage of the members of a forecast whose index passes a threshold. */
export function shareOf(dataset: Dataset, members: string, given: Params, window: Window): WaitingResult {
  // thresholds of members are compared with indices that are not rounded yet
  const { decimals: asked, minPlaces, ...params } = given
  const places = Number(asked ?? decimals)
  const { passes } = readThreshold(members, amount)
  const byMember = new Map<string, Observation[]>()
  for (const observation of dataset.observations) {
    const name = `${observation.attributes['place'] ?? ''}`
    const own = byMember.get(name)
    if (own === undefined) byMember.set(name, [observation])
    else own.push(observation)
  }
  const results = [...byMember.values()].map(observations =>
    runSeries({ ...dataset, observations }, { ...params, decimals: 9 }, window),
  )
  const known = results.filter(({ index }) => index.value !== null)
  const without = results.find(({ index }) => index.value === null)
  const needed = Number(minPlaces ?? 0) || results.length
  const isKnown = known.length > 0 && known.length >= needed
  const beyond = known.filter(({ index }) => passes(amount(index.value ?? '')))
  const scaled = isKnown ? rounded({ n: 100n * BigInt(beyond.length), d: BigInt(known.length) }, 0, places) : null
  const used = isKnown ? [...new Set(known.flatMap(result => result.used))].sort() : []
  const notUsed = dataset.observations.length - used.length
  const value = scaled === null ? null : format(scaled, places)
  const last =
    known
      .map(({ index }) => index.time ?? '')
      .sort()
      .at(-1) ?? null
  return {
    series: [],
    index: { time: isKnown ? last : null, value, scaled: scaled === null ? null : `${scaled}`, decimals: places },
    used,
    quality: {
      used: used.length,
      excluded: notUsed > 0 ? { 'not-used': notUsed } : {},
      missingDays: without?.quality.missingDays ?? 0,
      coverage: results.length === 0 ? 0 : known.length / results.length,
      flags: isKnown ? [] : (without?.quality.flags ?? ['no-values']),
    },
    waitingFor: isKnown ? [] : (without?.waitingFor ?? []),
  }
}
