/** `nexus source check` for a grid: cuts the newest months that must be there, as an operator does. */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parsePlace } from '@nexus/cover/grid/areas'
import type { Choices, NamedSource } from '@nexus/evidence/packs/named-sources'
import { ExitCode, NexusError } from '@nexus/kit/errors'
import { DAY_MS } from '@nexus/kit/time'
import { bad, type Finding, good, unknown } from '@nexus/runtime/doctor/finding'
import { type DownloadOptions, downloadCells } from './download.ts'

/** In degrees. Covers name cells of this size. */
const CELL_SIZES: Readonly<Record<string, string>> = { 'chirps-v3': '0.05', era5: '0.25' }
const REMEDY = 'Sell nothing on this source until its description in the pack fits the service again.'

/** @param choices complete, as `bindSource` gives them. @throws NexusError `no-login`, `usage` */
export async function checkGrid(
  { id, service }: NamedSource,
  { variable = 'rain', latitude, longitude }: Choices,
  options: Pick<DownloadOptions, 'mirror' | 'login'>,
): Promise<{ findings: readonly Finding[]; isComplete: boolean }> {
  const due = new Date(Date.now() - (service.delayDays + 1) * DAY_MS)
  const month = new Date(Date.UTC(due.getUTCFullYear(), due.getUTCMonth() - 1)).toISOString().slice(0, 7)
  const areas = [parsePlace(`${latitude}, ${longitude}`)]
  const terms = unknown('terms', `revisions, rate limit and licence cannot be asked: compare with ${service.docs}`)
  const folder = await mkdtemp(join(tmpdir(), 'nexus-check-'))
  try {
    const asked = { ...options, source: id, areas, variable, from: month, to: month }
    const { values, origin } = await downloadCells(join(folder, 'check.csv'), asked)
    const [min, max] = service.variables[variable]?.range ?? [-Infinity, Infinity]
    const rows = [...values.rowsOf(values.places[0] ?? '')]
    const odd = rows.find(([, value]) => value === '' || Number(value) < min || Number(value) > max)
    const findings = [
      odd === undefined
        ? good(variable, `${rows.length} values of ${month}, all from ${min} to ${max}`)
        : bad(variable, `${odd[0]} has ${odd[1] || 'no value'}, expected ${min} to ${max}`, REMEDY),
      origin?.size === CELL_SIZES[id]
        ? good('cells', `${origin?.size}°`)
        : bad('cells', `they have ${origin?.size}°, expected ${CELL_SIZES[id]}°`, REMEDY),
    ]
    return { findings: [...findings, terms], isComplete: true }
  } catch (error) {
    if (!(error instanceof NexusError) || ['usage', 'no-login', 'bad-login'].includes(error.code)) throw error
    const isGap = error.code === 'source-gap'
    if (!isGap && error.exitCode === ExitCode.tryAgain)
      return { findings: [unknown(variable, error.message)], isComplete: false }
    const found = isGap ? `${month} is not whole ${service.delayDays} days after its end` : error.message
    return { findings: [bad(isGap ? 'delay' : variable, found, REMEDY), terms], isComplete: true }
  } finally {
    await rm(folder, { recursive: true, force: true })
  }
}
