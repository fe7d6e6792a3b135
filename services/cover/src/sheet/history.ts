/** Reads the variables of a term sheet from past measurements, with the adapter that operators run. */
import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { parseInputs } from '@nexus/evidence/packs/compute'
import { VARIABLES, variablesSource } from '@nexus/evidence/packs/feed-sources'
import { ExitCode, inputError, NexusError } from '@nexus/kit/errors'
import type { Dataset } from '@nexus/kit/observation'
import { readPlainDays } from '../backtest/history/plain-days.ts'
import { checkRainUnit, detectAdapter } from '../backtest/history/seasons.ts'
import { lookUp } from './language.ts'
import type { Reader, Variable } from './schema.ts'

/** The measurements of one station. */
export interface Table {
  file: string
  bytes: Uint8Array
  format: string | null
  /** How to read it: `name=value`. */
  settings: readonly string[]
  /** If it was cut from a file of several. Without a `column` of names, each station has its own. */
  station?: { name: string; column: string | null } | undefined
  /** Time counts, since there are many such tables. */
  isOneOfMany?: boolean
}

export interface ReadVariable {
  dataset: Dataset
  understood: string
  /** How operators read it from the whole file. */
  reader: Reader
}

const SERIES = 'series'
/** These know the exports of weather services and river gauges. */
const OWN_READERS: Readonly<Record<string, string>> = {
  tmax: 'temperature-csv',
  level: 'river-csv',
}
const REGION = ['south', 'area', 'gate']

/** @throws NexusError of the reader that came farthest */
export async function readVariable(
  catalogue: Catalogue,
  table: Table,
  name: string,
  variable: Variable,
): Promise<ReadVariable> {
  const errors: NexusError[] = []
  for (const reader of await listReaders(catalogue, table, name, variable))
    try {
      const { options } = variablesSource({ [name]: { ...reader, dataset: 'history' } })
      const inputs = [{ name: `${name}.txt`, bytes: table.bytes }]
      const asked = { source: catalogue.source(VARIABLES), options, inputs }
      const { dataset, read } = (table.isOneOfMany && (await readPlainDays(asked))) || (await parseInputs(asked))
      const understood = read.map(one => one.understood).join('; ')
      if (reader.adapter === 'csv') checkRainUnit(dataset, understood, reader.options)
      return { dataset, understood, reader: forStation(reader, table) }
    } catch (error) {
      if (!(error instanceof NexusError) || error.exitCode !== ExitCode.input) throw error
      // Only the reader of rain knows a column that numbers the pentads of a month.
      const mayBeNumbered = reader.adapter === SERIES && error.code === 'duplicate-time'
      if (!mayBeNumbered && !NOT_ITS_FORM.includes(error.code)) throw error
      errors.push(error)
    }
  const error =
    errors.find(({ code }) => code === 'duplicate-time') ?? errors.find(({ code }) => code === 'no-column') ?? errors[0]
  if (error?.code !== 'no-column') throw error
  const advice = `A design names the column in "variables": { "${name}": { "column": "…" } }`
  throw inputError(error.code, `${error.message}. ${advice}`, error.details, error)
}

/** Any other refusal is about the data, and a more lenient reader must not hide it. */
const NOT_ITS_FORM = ['no-column', 'unknown-param', 'bad-param']

async function listReaders(catalogue: Catalogue, table: Table, name: string, variable: Variable): Promise<Reader[]> {
  const { column, calendar = 'day', unit, quantity } = variable
  const given: Reader['options'] = {
    ...Object.fromEntries(table.settings.map(text => text.split(/=(.*)/s))),
    ...(column && { value: column }),
    ...variable.settings,
  }
  function createReader(adapter: string): Reader {
    if (adapter !== SERIES) return { adapter, options: given }
    // In every other reader, `unit` is that of the file.
    const { unit: sourceUnit, date: time, station, placeColumn = 'station', ...others } = given
    const step = lookUp({ event: 'events', dekad: 'dekad', pentad: 'pentad' }, calendar)
    const where = station === undefined ? undefined : `${placeColumn}=${station}`
    const stated = Object.entries({ value: name, unit, sourceUnit, time, step, where, ...others })
    return {
      adapter,
      options: Object.fromEntries(stated.flatMap(([key, value]) => (value === undefined ? [] : [[key, value]]))),
    }
  }
  const format = variable.format ?? table.format ?? (REGION.some(key => key in given) ? 'storms' : null)
  if (format !== null) return [createReader(format)]
  if (quantity === 'rain' && (name === 'rain' || column) && ['day', 'month'].includes(calendar)) {
    const found = await detectAdapter({ ...table, catalogue }, catalogue.model('rain-sum'))
    return [found, SERIES].map(createReader)
  }
  if (name === 'rain') return [SERIES, 'csv'].map(createReader)
  const own = calendar === 'day' ? lookUp(OWN_READERS, name) : undefined
  return [own ?? [], SERIES].flat().map(createReader)
}

function forStation({ adapter, options }: Reader, { station }: Table): Reader {
  if (station === undefined) return { adapter, options }
  const { name, column } = station
  if (adapter !== SERIES) return { adapter, options: { ...options, station: name } }
  if (column === null) return { adapter, options: { ...options, value: name } }
  return { adapter, options: { ...options, where: [options['where'] ?? [], `${column}=${name}`].flat().join('; ') } }
}
