import { mkdir } from 'node:fs/promises'
import path from 'node:path'
import { parseMoney } from '@nexus/cover/backtest/money'
import { parseSeason, seasonDays } from '@nexus/cover/backtest/season'
import { feedOf } from '@nexus/cover/plan/feed'
import { checkService } from '@nexus/cover/plan/forecast-services'
import { LEAST_REPORTING_SECONDS } from '@nexus/cover/terms/terms'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { inputError, verificationError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { formatDay, SECONDS_PER_DAY } from '../../../../oracles/shared/calendar.ts'
import { writeJson } from '../shared/files.ts'
import { emit } from '../shared/output.ts'
import { parseAddress } from '../shared/suite.ts'
import { planIn } from './file.ts'

interface PoolOptions {
  year: string
  asset: string
  manager: string
  out?: string
  json?: true
}

const ONE = '1000000000000000000'
/** The donor has what was not needed back six weeks after that. */
const REPORT_DAYS = 30
/** All is paid at 1, and nothing below. */
const FORMULA = { rounding: 'down', knots: [{ x: '1', below: '0', at: ONE, above: ONE }] }

/** A plan as a pool of the donor with one cover a phase: any reading of the season pays it, once. */
export async function writePool(file: string, { year, asset, manager, out, json }: PoolOptions): Promise<void> {
  if (!/^\d{4}$/.test(year)) throw inputError('usage', `--year: "${year}" is not a year`)
  const plan = await planIn(file)
  const { first, end } = seasonDays(parseSeason(plan.season), Number(year))
  for (const [name, source] of Object.entries(plan.sources)) {
    if (source.kind !== 'forecast') continue
    const [refusal] = checkService(source.service, source.thresholdsFrom, formatDay(end - 1)).refusals
    if (refusal !== undefined) throw verificationError('thresholds-changed', `${name}: ${refusal}`, { source: name })
  }
  const catalogue = loadCatalogue()
  const [from, to] = [first * SECONDS_PER_DAY, end * SECONDS_PER_DAY]
  const phases = plan.phases.map(phase => ({
    ...{ name: phase.name, budget: parseMoney(phase.budget, 'budget'), payees: phase.payees },
    feed: feedOf(plan, phase, catalogue),
  }))
  const total = phases.reduce((sum, { budget }) => sum + budget.assets, 0n)
  const folder = out ?? path.join(path.dirname(file), `${path.basename(file, path.extname(file))}-${year}`)
  await mkdir(folder, { recursive: true })
  for (const { name, feed } of phases)
    await writeJson(path.join(folder, `${name}.json`), {
      ...{ version: 1, feed, xDecimals: 0, formula: FORMULA, coverAssets: '1', readings: 'any', waitingSeconds: 0 },
      window: { from: formatUtcSeconds(from), to: formatUtcSeconds(to) },
      minEql: plan.uncertainty === undefined ? 1 : 2,
      reportingDeadline: formatUtcSeconds(to + LEAST_REPORTING_SECONDS),
    })
  await writeJson(path.join(folder, 'pool.json'), {
    // nobody pays for these covers: who gives the money puts up none for complaints
    ...{ version: 1, asset, manager: parseAddress(manager), isManagerSeller: true, complaintBond: '0' },
    startsAt: formatUtcSeconds(from - SECONDS_PER_DAY),
    // friends of operators may be on the list, so a lie must cost more than it wins
    maxBondPercent: 100,
    offers: phases.map(({ name, budget }) => ({
      ...{ terms: `${name}.json`, premiumPercent: 0, reportDays: REPORT_DAYS },
      // rounded up, so that the whole budget fits
      maxPercent: Number((budget.assets * 10_000n + total - 1n) / total) / 100,
    })),
  })
  // For observatories of earlier releases, which do not follow the sold covers.
  // a reading for each day: what was known when it ended, with the forecast that was issued then
  const jobs = phases.flatMap(({ name, feed }) =>
    Array.from({ length: end - first }, (_, n) => ({
      ...{ name: `${plan.name}, ${name}, ${formatDay(first + n)}`, feed },
      window: {
        from: formatUtcSeconds(from + n * SECONDS_PER_DAY),
        to: formatUtcSeconds(from + (n + 1) * SECONDS_PER_DAY),
      },
    })),
  )
  await writeJson(path.join(folder, 'jobs.json'), jobs)
  emit(json === true, { folder, phases: phases.map(({ name }) => name), readings: jobs.length }, () =>
    [
      `Written to ${folder}: the pool, its ${phases.length} covers and ${jobs.length} readings for operators`,
      `Next: nexus pool offer ${path.join(folder, 'pool.json')}`,
    ].join('\n'),
  )
}
