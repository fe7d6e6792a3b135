import type { CatalogueModel } from '@nexus/evidence/packs/catalogue'
import { reasonsOf } from '@nexus/evidence/packs/waiting'
import type { Dataset, Observation } from '@nexus/kit/observation'
import { civilFromDays, SECONDS_PER_DAY } from '../../../../../oracles/shared/calendar.ts'
import type { SeasonDays } from '../season.ts'
import type { SeasonIndex } from '../season-total.ts'
import { observationDay } from './day-of.ts'

/**
 * The index of each season by a model. It gets the observations of that season only, so that the time for all seasons grows no faster than
 * the history.
 */
export async function indexByModel(
  dataset: Dataset,
  seasons: readonly SeasonDays[],
  model: CatalogueModel,
  params: Readonly<Record<string, unknown>>,
): Promise<(season: SeasonDays) => SeasonIndex> {
  const runner = await model.load()
  const normalised = model.normaliseParams(params)
  const byYear = new Map(seasons.map(season => [season.year, { season, observations: [] as Observation[] }]))
  for (const observation of dataset.observations) {
    const day = observationDay(observation.time)
    const { year } = civilFromDays(day)
    // a season that crosses New Year began in the year before
    const found = [year, year - 1].map(one => byYear.get(one)).find(one => one && holds(one.season, day))
    found?.observations.push(observation)
  }
  return ({ year, first, end }) => {
    // an index that compares with other years needs these too
    const observations =
      normalised['normal'] === undefined && model.id !== 'spi'
        ? (byYear.get(year)?.observations ?? [])
        : dataset.observations
    const window = { from: first * SECONDS_PER_DAY, to: end * SECONDS_PER_DAY }
    const result = runner.run({ ...dataset, observations }, normalised, window)
    const { index, quality } = result
    return {
      x: index.scaled === null ? null : BigInt(index.scaled),
      missingDays: quality.missingDays,
      date: index.time?.slice(0, 10) ?? null,
      reason: index.scaled === null ? [...reasonsOf(result), ...quality.flags.map(words)].join('; ') : '',
    }
  }
}

const holds = ({ first, end }: SeasonDays, day: number): boolean => first <= day && day < end
const words = (flag: string): string => flag.replaceAll('-', ' ')
