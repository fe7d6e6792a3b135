import { readdir } from 'node:fs/promises'
import path from 'node:path'
import { addFolder } from '@nexus/edge-bridge/setup'
import { readInputFile } from '@nexus/evidence/packs/input-file'
import { type InstrumentTable, instrumentTable, instrumentText } from '@nexus/evidence/stations/instrument'
import {
  type ColumnOfValue,
  columnsOf,
  type InstrumentReading,
  readingsIn,
  tipsIn,
} from '@nexus/evidence/stations/instrument-readings'
import { METRICS, type Metric } from '@nexus/evidence/stations/signed/reading'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { action } from '../shared/define.ts'
import { type Input, jsonOption, oneOf, optional, optionalList, required, withDefault } from '../shared/fields.ts'
import { emit, rows } from '../shared/output.ts'
import { datesField } from './options.ts'

const importOptions = {
  device: required('name', 'Name of the logger'),
  dir: withDefault(optional('folder', 'Folder of the gateway'), 'station'),
  rain: optional('column', 'Column of the rain'),
  temperature: optional('column', 'Column of the temperature'),
  battery: optional('column', 'Column of the battery'),
  level: optional('column', 'Column of the water level'),
  time: optionalList('column', 'Column of the time, or those of date and time'),
  scale: optional('number', 'Rain for each count, such as 0.2'),
  total: optional('since', 'The rain counts up, for ever or from midnight on', oneOf(['ever', 'midnight'])),
  zone: optional('offset', "Time zone of the logger's clock, such as +03:00 (default: as the file says, or UTC)"),
  dates: datesField,
  stamp: withDefault(
    optional('which', 'The time of a row is the end of its interval, or the beginning', oneOf(['end', 'begin'])),
    'end',
  ),
  ...jsonOption,
}

type Options = Input<typeof importOptions> & Partial<Record<Metric, string>>

export const importFiles = action({
  description:
    'Sign the readings in the files of a logger: Campbell, HOBO, Davis, OTT, Kisters, Vaisala, or any table. The gateway reads the folder, and then whatever comes new. It asks once which columns count.',
  example: '/srv/loggernet/ahero --device ahero --dir gateway --zone +03:00',
  args: { folder: required('folder', 'Folder with the files of one logger') },
  options: importOptions,
  run: input => run(input.folder, input),
})

async function run(folder: string, options: Options): Promise<void> {
  const { dir, device, time, zone, dates, stamp, json } = options
  const { file, table } = await sampleOf(folder)
  const values = valuesOf(table, options)
  const map = { ...(time && { time }), ...(zone && { zone }), ...(dates && { dates }), stamp }
  const { readings, badLines } = readingsIn(table, { ...map, values })
  await addFolder(dir, { folder: path.resolve(folder), device, ...map, values })
  const found = { file, columns: values, readings: readings.length, badLines: badLines.length }
  emit(json === true, found, () =>
    [
      rows(`${file}: ${readings.length} readings of "${device}"`, [
        ...values.map(({ metric, column }) => [metric, column] as const),
        ...edgesOf(readings),
      ]),
      `If this is right, start the gateway again: nexus station run --dir ${dir}`,
    ].join('\n'),
  )
}

/** So that everybody sees at once whether time zone, dates and unit are right. */
function edgesOf(readings: readonly InstrumentReading[]) {
  const text = ({ at, metric, value }: InstrumentReading) => `${formatUtcSeconds(at)} ${metric} ${value ?? 'no value'}`
  const [first, last] = [readings[0], readings.at(-1)]
  return first && last
    ? ([
        ['first', text(first)],
        ['last', text(last)],
      ] as const)
    : []
}

async function sampleOf(folder: string): Promise<{ file: string; table: InstrumentTable }> {
  const names = await readdir(folder, { recursive: true }).catch((cause: Error) => {
    throw inputError('no-such-folder', `${folder} cannot be read: ${cause.message}`, { folder }, cause)
  })
  for (const name of names.filter(one => /\.(?:dat|csv|txt|tsv|xlsx|zrxp?|mis)$/i.test(one)).sort()) {
    const table = instrumentTable(instrumentText(await readInputFile(path.join(folder, name))))
    if (table) return { file: name, table }
  }
  throw inputError('no-readings', `${folder} has no file with times and values`, { folder })
}

function valuesOf(table: InstrumentTable, options: Options) {
  const named = (Object.keys(METRICS) as Metric[]).flatMap((metric): ColumnOfValue[] => {
    const column = options[metric]
    return column === undefined ? [] : [{ metric, column }]
  })
  const { scale, total } = options
  const tips = named.length === 0 ? tipsIn(table) : undefined
  if (tips !== undefined && scale === undefined)
    throw inputError('which-scale', `"${tips}" counts tips: how much rain is one? Add --scale 0.2, for 0.2 mm`)
  const ofTips: ColumnOfValue[] = tips === undefined ? [] : [{ metric: 'rain', column: tips, isTotal: true }]
  const values = named.length > 0 ? named : ofTips.length > 0 ? ofTips : columnsOf(table)
  return values.map(({ isTotal, ...one }) => {
    if (one.metric !== 'rain') return one
    const kind = total === undefined ? isTotal : total === 'ever' || 'daily'
    return { ...one, ...(scale && { scale }), ...(kind === undefined ? {} : { isTotal: kind }) }
  })
}
