import { mkdir, readdir } from 'node:fs/promises'
import path from 'node:path'
import { readInputFile } from '@nexus/evidence/packs/input-file'
import { writeFileDurably } from '@nexus/kit/durable'
import { ExitCode, inputError, NexusError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import { orByInput } from '@nexus/kit/remedies'
import { formatDay, parseDay } from '../../../../oracles/shared/calendar.ts'
import { parseSeason, seasonsWithin } from '../backtest/season.ts'
import type { ReportedFlood } from './flood-list.ts'
import {
  forecastOptions,
  type Geoglows,
  getForecast,
  getIssueDays,
  getReturnPeriods,
  getSimulatedFlows,
} from './geoglows.ts'
import { readValues } from './read-values.ts'
import {
  compareThresholds,
  dailyPeaks,
  isJudged,
  joinSpans,
  type KnownFloods,
  type Peaks,
  type Skill,
  spansOf,
  type Threshold,
} from './thresholds.ts'

export interface StudyRequest {
  river: string
  season: string
  /** The plan's threshold: a flow in m3/s, or a return period in years. */
  threshold: { flow: string } | { years: number }
  /** Past forecasts are kept here as `YYYY-MM-DD.json`. Those that it has already are used too. */
  folder: string
  /** In order. Left out, the river floods when its simulated flow is above the plan's threshold. */
  floods?: readonly ReportedFlood[] | undefined
}

export interface RiverStudy {
  river: string
  /** The plan's threshold, in m3/s. */
  flow: string
  /** `seasons`: in how many the simulated flow was above it, of `simulatedSeasons`. */
  thresholds: readonly (Threshold & { seasons: number })[]
  simulatedSeasons: number
  /** Days of the forecasts that were compared. */
  forecasts: readonly string[]
  /** Forecasts that could not be had or read, with the reason. */
  leftOut: readonly { day: string; reason: string }[]
  floodsFrom: 'list' | 'simulation'
  /** First days. */
  floods: readonly string[]
  /** Reported floods that no forecast reaches, so that they are neither hits nor misses. */
  unjudgedFloods: readonly string[]
  /** Reported floods without a last day. They count as one day. */
  floodsWithoutEnd: readonly string[]
  skill: readonly Skill[]
}

/** Finds the return periods and past forecasts of a river, and compares thresholds on them. @throws NexusError */
export async function studyRiver(service: Geoglows, request: StudyRequest): Promise<RiverStudy> {
  const { river, threshold } = request
  const periods = await getReturnPeriods(service, river)
  const flow = 'flow' in threshold ? threshold.flow : periods.find(({ years }) => years === threshold.years)?.flow
  if (flow === undefined)
    throw inputError(
      'no-return-period',
      `GEOGLOWS has no such return period; use one of: ${periods.map(({ years }) => years).join(', ')}`,
    )
  if (Number(flow) === 0)
    throw refusal('no-river', `reach ${river} has no flow in the model: choose a point on the river`, {}, [
      orByInput('give', 'river'),
    ])
  const own = periods.some(one => Number(one.flow) === Number(flow)) ? [] : [{ flow, years: null }]
  const thresholds: Threshold[] = [...periods, ...own].sort((a, b) => Number(a.flow) - Number(b.flow))

  const flows = await getSimulatedFlows(service, river)
  const days = [...flows.keys()]
  const known = { first: days[0] ?? 0, last: days.at(-1) ?? 0 }
  const above = (limit: string) => days.filter(day => (flows.get(day) ?? 0) > Number(limit))
  const seasons = seasonsWithin(parseSeason(request.season), known.first, known.last + 1).filter(
    ({ first, end }) => first >= known.first && end <= known.last + 1,
  )
  const countSeasons = (high: readonly number[]) =>
    seasons.filter(({ first, end }) => high.some(day => day >= first && day < end)).length

  const { peaks, leftOut } = await collectForecasts(service, request)
  const floods = request.floods ? listedFloods(request.floods) : { floods: spansOf(above(flow)), known }
  return {
    river,
    flow,
    thresholds: thresholds.map(one => ({ ...one, seasons: countSeasons(above(one.flow)) })),
    simulatedSeasons: seasons.length,
    forecasts: [...peaks.keys()].map(formatDay),
    leftOut,
    floodsFrom: request.floods ? 'list' : 'simulation',
    floods: floods.floods.map(({ first }) => formatDay(first)),
    unjudgedFloods: (request.floods ? floods.floods : [])
      .filter(flood => !isJudged(peaks, thresholds, flood))
      .map(({ first }) => formatDay(first)),
    floodsWithoutEnd: (request.floods ?? []).flatMap(({ first, last }) => (last === null ? [first] : [])),
    skill: compareThresholds(peaks, thresholds, floods),
  }
}

/** A list says nothing of the years before its first flood and after its last. */
const listedFloods = (floods: readonly ReportedFlood[]): KnownFloods => ({
  floods: joinSpans(
    floods.map(({ first, last }) => ({ first: parseDay(first) ?? 0, last: parseDay(last ?? first) ?? 0 })),
  ),
  known: {
    first: parseDay(`${floods[0]?.first.slice(0, 4)}-01-01`) ?? 0,
    last: parseDay(`${floods.at(-1)?.first.slice(0, 4)}-12-31`) ?? 0,
  },
})

async function collectForecasts(service: Geoglows, { river, folder }: StudyRequest) {
  const offered = await getIssueDays(service)
  await mkdir(folder, { recursive: true })
  const kept = new Set((await readdir(folder)).flatMap(name => /^(\d{4}-\d\d-\d\d)\.json$/.exec(name)?.[1] ?? []))
  const peaks = new Map<number, Peaks>()
  const leftOut: { day: string; reason: string }[] = []
  for (const day of [...new Set([...kept, ...offered])].sort()) {
    const file = path.join(folder, `${day}.json`)
    try {
      const bytes = kept.has(day) ? await readInputFile(file) : await getForecast(service, river, day)
      const values = readValues(bytes, forecastOptions(river), file)
      const begins = values[0]?.time.slice(0, 10)
      if (begins !== day) throw inputError('other-issue', `it begins on ${begins}`)
      if (!kept.has(day)) await writeFileDurably(file, bytes)
      peaks.set(parseDay(day) ?? 0, dailyPeaks(values))
    } catch (error) {
      if (!(error instanceof NexusError) || error.exitCode === ExitCode.bug) throw error
      leftOut.push({ day, reason: error.message })
    }
  }
  return { peaks, leftOut }
}
