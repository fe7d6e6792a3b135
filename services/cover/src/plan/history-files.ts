import { readdirSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import path from 'node:path'
import { readIntactFile } from '@nexus/evidence/packs/intact-file'
import { refusalAsInputError } from '@nexus/evidence/packs/refusal'
import { inputError } from '@nexus/kit/errors'
import { readLimited } from '@nexus/kit/read-file'
import { Refusal } from '@nexus/kit/refusal'
import type { DateOrder } from '@nexus/kit/tables/dates'
import { toUtf8 } from '@nexus/kit/tables/table-text'
import { parseDay } from '../../../../oracles/shared/calendar.ts'
import { parseWarnings } from '../../../../oracles/sources/plan/v2/warnings.ts'
import { parseFloods, type ReportedFlood } from './flood-list.ts'
import type { History } from './past.ts'
import { readValues } from './read-values.ts'
import type { Plan } from './schema.ts'

/** Floods, from any table with a column of dates. */
export async function readFloods(
  file: string,
  order?: DateOrder,
  encoding?: string,
): Promise<readonly ReportedFlood[]> {
  const bytes = await readIntactFile(file)
  try {
    return parseFloods(toUtf8(bytes, encoding), order)
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    const { code, message, remedies } = error
    throw new Refusal(
      code,
      `${file}: ${message.replaceAll('dates=', '--dates ')}`,
      { file },
      { remedies, cause: error },
    )
  }
}

/** The files that the plan names as `history`. With `{issue}` in a name, there is one for each day. */
export function openPlanHistory(plan: Plan, folder: string): History {
  const patterns = new Map(
    Object.entries(plan.sources).flatMap(([name, { history }]) =>
      history === undefined ? [] : [[name, path.resolve(folder, history)] as const],
    ),
  )
  const without = Object.values(plan.conditions).find(({ source }) => !patterns.has(source))
  if (without !== undefined)
    throw inputError(
      'no-history',
      `the source ${without.source} has no "history": write the file with its past into the plan`,
    )
  const isWhole = (source: string) => !/\{issue/.test(patterns.get(source) ?? '')
  const days = [...patterns].flatMap(([name, pattern]) => (isWhole(name) ? [] : issueDays(pattern)))
  const daysBy = (read: typeof firstAndLastDay) =>
    [...patterns].flatMap(([name, file]) => (isWhole(name) ? read(plan, name, file) : []))
  const measured = days.length > 0 ? days : daysBy(firstAndLastDay)
  const known = measured.length > 0 ? measured : daysBy(warningDays)
  if (known.length === 0)
    throw inputError(
      'no-history',
      'the files with the past have no days: name past forecasts, readings of a gauge, or a list with dated warnings as "history"',
    )
  return {
    first: Math.min(...known),
    end: Math.max(...known) + 1,
    isWhole,
    async documentOf(source, day) {
      const file = (patterns.get(source) ?? '')
        .replace('{issue-compact}', day.replaceAll('-', ''))
        .replace('{issue}', day)
      const bytes = await readFile(file).catch((error: NodeJS.ErrnoException) => {
        if (error.code === 'ENOENT' && !isWhole(source)) return null
        throw inputError('no-such-file', `${file} cannot be read: ${error.message}`, { file }, error)
      })
      return bytes === null ? null : new Uint8Array(bytes)
    },
  }
}

/** The days for which there is a file. */
function issueDays(pattern: string): readonly number[] {
  const [before = '', after = ''] = path.basename(pattern).split(/\{issue(?:-compact)?\}/)
  return readdirSync(path.dirname(pattern)).flatMap(name => {
    if (!name.startsWith(before) || !name.endsWith(after)) return []
    const text = name.slice(before.length, name.length - after.length).replace(/^(\d{4})(\d{2})(\d{2})$/, '$1-$2-$3')
    return parseDay(text) ?? []
  })
}

/** First and last day of a series in one file. */
function firstAndLastDay(plan: Plan, name: string, file: string): readonly number[] {
  const source = plan.sources[name]
  if (source?.kind !== 'gauge') return []
  const observations = readValues(new Uint8Array(readLimited(file)), source.options, file)
  return [observations[0], observations.at(-1)].flatMap(one => parseDay(one?.time.slice(0, 10) ?? '') ?? [])
}

/** A list of warnings does not say which time it covers: that is from its first message to the day after its last. */
function warningDays(plan: Plan, name: string, file: string): readonly number[] {
  const source = plan.sources[name]
  if (source?.kind !== 'warning') return []
  try {
    const { observations } = parseWarnings(new Uint8Array(readLimited(file)), source.options)
    const days = observations.flatMap(({ time }) => parseDay(time.slice(0, 10)) ?? []).sort((a, b) => a - b)
    return [...days.slice(0, 1), ...days.slice(-1).map(day => day + 1)]
  } catch (error) {
    throw refusalAsInputError(error, { input: file })
  }
}
