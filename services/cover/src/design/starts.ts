import { inputError } from '@nexus/kit/errors'
import { civilFromDays } from '../../../../oracles/shared/calendar.ts'
import { parseSeason, type Season, seasonDays, seasonText } from '../backtest/season.ts'
import { writtenNumber } from '../backtest/written-number.ts'

/** The model of phases that are counted from the start. */
export const START_MODEL = 'rain-after-start'

/** The rain that starts a season, and the days in which it can come. */
export interface Start {
  mm: string
  days: number
  search: Season
}

/** The index of a phase, and its time. */
export interface PhaseTime {
  /** The days that its index needs. */
  season: Season
  /** In words. */
  when: string
  /** Of the model. */
  params: Readonly<Record<string, string>>
}

/** Not a leap year, so that the days of a phase also fit into the years that have a day less. */
const YEAR = 2001

/** Reads `20 mm in 2 days, 11-01..12-31`. @throws NexusError `bad-start` */
export function parseStart(text: string): Start {
  const refuse = (problem: string) => inputError('bad-start', `starts: ${problem}`, { starts: text })
  const [, amount, days, search] = /^([\d.,]+) ?mm (?:with)?in (\d{1,2}) days?[,;]? (?:from )?(.+)$/i.exec(text) ?? []
  if (amount === undefined || search === undefined)
    throw refuse(
      `cannot read "${text}": write the rain and the days in which it can come, such as "20 mm in 2 days, 11-01..12-31"`,
    )
  const mm = writtenNumber(amount, refuse)
  if (!/^\d{1,4}(\.\d)?$/.test(mm) || Number(mm) === 0) throw refuse(`${amount} mm must be 0.1 to 9999.9 mm`)
  if (Number(days) < 1 || Number(days) > 31) throw refuse(`${days} days must be 1 to 31`)
  return { mm, days: Number(days), search: parseSeason(search) }
}

/** Reads `day 1..35` of a season that starts with rain. @throws NexusError `bad-season` */
export function phaseAfter(start: Start, text: string): PhaseTime {
  const [, from = '', to = ''] = /^days? (\d{1,3}) ?(?:\.{2,}|…|–|-|to) ?(?:day )?(\d{1,3})$/i.exec(text) ?? []
  const [fromDay, toDay] = [Number(from), Number(to)]
  if (from === '' || fromDay < 1 || toDay < fromDay || toDay > MAX_DAYS)
    throw inputError(
      'bad-season',
      `invalid season "${text}": after a start, count its days, such as "day 1..35"; at most ${MAX_DAYS}`,
      { season: text },
    )
  const search = seasonDays(start.search, YEAR)
  const { month, day } = civilFromDays(search.end - 1 + toDay)
  return {
    season: { from: start.search.from, to: { month, day } },
    when: `day ${fromDay} to ${toDay} after ${start.mm} mm in ${start.days} ${start.days === 1 ? 'day' : 'days'} (${seasonText(start.search)})`,
    params: {
      startMm: start.mm,
      startDays: `${start.days}`,
      searchDays: `${search.end - search.first}`,
      fromDay: from,
      toDay: to,
    },
  }
}

const MAX_DAYS = 200

/** A phase with fixed dates. @throws NexusError `bad-season` */
export function fixedPhase(text: string): PhaseTime {
  const season = parseSeason(text)
  return { season, when: seasonText(season), params: {} }
}
