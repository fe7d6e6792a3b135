import { readdirSync, readFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import path from 'node:path'
import { parseMoney } from '@nexus/cover/backtest/money'
import { compareWithFloods, type PastPayment } from '@nexus/cover/plan/floods'
import { type History, type PhasePast, pastOf } from '@nexus/cover/plan/past'
import type { Plan } from '@nexus/cover/plan/schema'
import { writeFileDurably } from '@nexus/evidence/aep/durable'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { readInputFile } from '@nexus/evidence/packs/input-file'
import { refusalAsInputError } from '@nexus/evidence/packs/refusal'
import { inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { parseDay } from '../../../../oracles/shared/calendar.ts'
import { parse as parseSeries } from '../../../../oracles/sources/series/v2/parse.ts'
import { emit } from '../shared/output.ts'
import { planIn } from './file.ts'
import { pastPage } from './page.ts'
import { type PastRecord, type PhaseRecord, pastText } from './record.ts'

interface PastOptions {
  floods?: string
  within: string
  page?: string
  json?: true
}

export async function showPast(file: string, { floods, within, page, json }: PastOptions): Promise<void> {
  if (!/^\d{1,3}$/.test(within)) throw inputError('usage', `--within: "${within}" is not a number of days`)
  const plan = await planIn(file)
  const known = floods === undefined ? [] : await floodsIn(floods)
  const { seasons, phases } = await pastOf(plan, loadCatalogue(), historyOf(plan, path.dirname(file)))
  const compared = phases.map(({ paidOn, judged }) => compareWithFloods(seasons, paidOn, known, judged, Number(within)))
  const last = phases.at(-1)
  const record: PastRecord = {
    plan,
    seasons: seasons.map(({ name }) => name),
    phases: phases.map((phase, n) => recordOf(phase, compared[n]?.payments ?? [], seasons.length)),
    floods: compared.at(-1)?.floods ?? [],
    unknown: countsOf([...(last?.unknown.values() ?? [])]),
    judgedDays: last?.judged.size ?? 0,
  }
  if (page !== undefined) await writeFileDurably(page, new TextEncoder().encode(pastPage(record, floods !== undefined)))
  emit(json === true, { ...record, plan: plan.name }, () =>
    [...pastText(record, floods !== undefined), ...(page === undefined ? [] : [`Page for donors: ${page}`])]
      .map(printable)
      .join('\n'),
  )
}

function recordOf({ phase, paidOn }: PhasePast, payments: readonly PastPayment[], seasons: number): PhaseRecord {
  const budget = parseMoney(phase.budget, 'budget')
  const often =
    paidOn.size === 0 ? `in none of ${seasons} seasons` : `once in ${(seasons / paidOn.size).toFixed(1)} seasons`
  const yearlyAssets = seasons === 0 ? 0n : (budget.assets * BigInt(paidOn.size)) / BigInt(seasons)
  return { name: phase.name, payments, yearlyAssets, budget, often }
}

function countsOf(reasons: readonly string[]): Record<string, number> {
  const counts: Record<string, number> = {}
  for (const reason of reasons) counts[reason] = (counts[reason] ?? 0) + 1
  return counts
}

/** Days of floods, from any table with a column of dates. */
async function floodsIn(file: string): Promise<readonly string[]> {
  const text = new TextDecoder().decode(await readInputFile(file))
  const found = text.split(/\r?\n/).flatMap(line => /\b\d{4}-\d{2}-\d{2}\b/.exec(line)?.[0] ?? [])
  if (found.length === 0) throw inputError('no-floods', `${file} has no dates such as 2024-10-14`)
  return found.filter(day => parseDay(day) !== null).sort()
}

/** The files that the plan names as `history`. With `{issue}` in a name, there is one for each day. */
function historyOf(plan: Plan, folder: string): History {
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
  const days = [...patterns].flatMap(([name, pattern]) => (isWhole(name) ? [] : issuesOf(pattern)))
  const known = days.length > 0 ? days : [...patterns].flatMap(([name, file]) => daysOf(plan, name, file))
  if (known.length === 0) throw inputError('no-history', 'the files with the past have no days')
  return {
    ...{ first: Math.min(...known), end: Math.max(...known) + 1, isWhole },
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
function issuesOf(pattern: string): readonly number[] {
  const [before = '', after = ''] = path.basename(pattern).split(/\{issue(?:-compact)?\}/)
  return readdirSync(path.dirname(pattern)).flatMap(name => {
    if (!name.startsWith(before) || !name.endsWith(after)) return []
    const text = name.slice(before.length, name.length - after.length).replace(/^(\d{4})(\d{2})(\d{2})$/, '$1-$2-$3')
    return parseDay(text) ?? []
  })
}

/** First and last day of a series in one file. */
function daysOf(plan: Plan, name: string, file: string): readonly number[] {
  const source = plan.sources[name]
  if (source?.kind !== 'gauge') return []
  try {
    const { observations } = parseSeries(new Uint8Array(readFileSync(file)), source.options)
    return [observations[0], observations.at(-1)].flatMap(one => parseDay(one?.time.slice(0, 10) ?? '') ?? [])
  } catch (error) {
    throw refusalAsInputError(error)
  }
}
