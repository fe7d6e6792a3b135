import { existsSync } from 'node:fs'
import { mkdir } from 'node:fs/promises'
import path from 'node:path'
import { createPlanPool } from '@nexus/cover/plan/pool'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { inputError } from '@nexus/kit/errors'
import { type Input, jsonOption, optional, required } from '../shared/fields.ts'
import { writeJson } from '../shared/files.ts'
import { emit } from '../shared/output.ts'
import { parseAddress } from '../shared/suite.ts'
import { planIn } from './file.ts'

export const poolOptions = {
  year: required('year', 'year in which the season begins'),
  asset: required('symbol', 'token of the pool, as the manifest of the chain names it'),
  manager: required('address', 'account of the donor, who alone buys the covers'),
  out: optional('folder', 'folder to write to (default: named after the plan and the year)'),
  ...jsonOption,
}

export async function writePool(
  file: string,
  { year, asset, manager, out, json }: Input<typeof poolOptions>,
): Promise<void> {
  if (!/^\d{4}$/.test(year)) throw inputError('usage', `--year: "${year}" is not a year`)
  const plan = await planIn(file)
  const { terms, pool, jobs } = createPlanPool(plan, loadCatalogue(), {
    year: Number(year),
    asset,
    manager: parseAddress(manager),
  })
  const folder = out ?? path.join(path.dirname(file), `${path.basename(file, path.extname(file))}-${year}`)
  await mkdir(folder, { recursive: true })
  for (const one of terms) await writeJson(path.join(folder, `${one.name}.json`), one.json)
  // The rehearsal compares each gauge with the past on which its threshold was chosen.
  const histories = Object.entries(plan.sources).flatMap(([dataset, { kind, history }]) => {
    const past = kind === 'gauge' && history !== undefined ? path.resolve(path.dirname(file), history) : null
    return past && existsSync(past) ? { dataset, data: path.relative(folder, past).replaceAll(path.sep, '/') } : []
  })
  await writeJson(path.join(folder, 'pool.json'), { ...pool, ...(histories.length > 0 && { histories }) })
  await writeJson(path.join(folder, 'jobs.json'), jobs)
  emit(json === true, { folder, phases: terms.map(({ name }) => name), readings: jobs.length }, () =>
    [
      `Written to ${folder}: the pool, its ${terms.length} covers and ${jobs.length} readings for operators`,
      `Next: nexus pool create ${path.join(folder, 'pool.json')}`,
    ].join('\n'),
  )
}
