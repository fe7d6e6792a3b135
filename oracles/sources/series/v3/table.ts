import { statedCodes } from '../../../shared/guards/codes.ts'
import { unitNamed, withoutBrackets } from '../../../shared/guards/units.ts'
import { dialectOf, plainName } from '../../../shared/intake/dialect.ts'
import { readRecords } from '../../../shared/intake/records.ts'
import { excerpt, Refusal } from '../../../shared/refusal.ts'
import type { Row } from '../rows.ts'
import type { Document, Layout } from './document.ts'
import { WHOLE } from './pages.ts'

/** What the USGS writes in place of a value. */
const USGS_CODES = ['Eqp', 'Ice', 'Mnt', 'Dis', 'Ssn', 'Bkw', 'Rat', '***']
/** By the parameter code in the name of a column. */
const USGS_UNITS: { readonly [code: string]: string } = {
  '00010': '°C',
  '00045': 'in',
  '00060': 'ft³/s',
  '00065': 'ft',
}

/** A table, with what stands above its header. @throws Refusal */
export function tableDocument(text: string, { needed, isHeader }: Layout): Document {
  const wanted = needed.map(plainName)
  const dialect = dialectOf(text, names => wanted.every(name => placeOf(names, name) >= 0) && isHeader(names))
  if (dialect === null)
    throw new Refusal('no-column', `no header has all of the columns ${needed.map(excerpt).join(', ')}`)
  let names: readonly string[] = []
  const places = new Map<string, number>()
  const place = (name: string): number => {
    const at = places.get(name) ?? placeOf(names.map(plainName), plainName(name))
    places.set(name, at)
    return at
  }
  const rows: Row[] = []
  let units: readonly string[] = []
  readRecords(text, dialect, (fields, line) => {
    if (names.length === 0) {
      names = fields.map(name => name.trim())
      return
    }
    if (rows.length === 0 && isAboutColumns(fields)) return
    if (rows.length === 0 && units.length === 0 && areUnits(fields)) {
      units = fields.map(bareUnit)
      return
    }
    if (dialect.delimiter !== ' ' && fields.slice(names.length).some(field => field.trim() !== ''))
      throw new Refusal(
        'bad-row',
        `line ${line}: ${fields.length} fields, and the header has ${names.length}; put a value with "${dialect.delimiter}" in quotes`,
        { line },
      )
    rows.push({ line, names, cell: name => (place(name) < 0 ? null : (fields[place(name)] ?? '').trim()) })
  })
  const twice = wanted.find(name => names.filter(other => plainName(other) === name).length > 1)
  if (twice !== undefined) throw new Refusal('duplicate-column', `column "${excerpt(twice)}" comes twice`)
  const head = text.split('\n', dialect.headerLine - 1).map(line => line.trim())
  const isUsgs = place('agency_cd') >= 0
  return {
    rows,
    names,
    page: WHOLE,
    missing: [...statedCodes(head.join('\n')), ...(isUsgs ? USGS_CODES : [])],
    unitOf(field) {
      const name = names[place(field)] ?? field
      return isUsgs
        ? (USGS_UNITS[/^(?:\d+_)?(\d{5})(?:_\d{5})?$/.exec(name)?.[1] ?? ''] ?? null)
        : units[place(field)] || unitAbove(head, name)
    },
    zone: zoneAbove(head),
  }
}

/** `wind` also finds `wind (km/h)`, if only one column is called so. -1 for none. */
function placeOf(names: readonly string[], name: string): number {
  if (names.includes(name)) return names.indexOf(name)
  const bare = names.map(withoutBrackets)
  return bare.indexOf(name) === bare.lastIndexOf(name) ? bare.indexOf(name) : -1
}

/** A line below the header with HXL tags such as `#date`, or with the widths of an RDB table such as `20d`. */
const isAboutColumns = (fields: readonly string[]): boolean =>
  fields.every(field => /^(?:#[a-z].*)?$/i.test(field.trim())) || fields.every(field => /^\d+[sdn]$/.test(field.trim()))

const bareUnit = (field: string): string => field.replace(/[()[\]]/g, '').trim()

/** A line below the header with units, as loggers and ERDDAP write it. */
const areUnits = (fields: readonly string[]): boolean =>
  fields.some(field => unitNamed(bareUnit(field)) !== null) &&
  fields.every(field => !/\d/.test(field) || unitNamed(bareUnit(field)) !== null)

/** NASA POWER: `WS2M   MERRA-2 Wind Speed at 2 Meters (m/s)`. */
function unitAbove(head: readonly string[], name: string): string | null {
  if (!head.some(line => line.includes('-END HEADER-'))) return null
  const line = head.find(one => /^"?([^\s,;]+)/.exec(one)?.[1]?.toLowerCase() === name.toLowerCase())
  return /\(([^()]+)\)[\s",;]*$/.exec(line ?? '')?.[1] ?? null
}

/** Open-Meteo has a small table about the place above its data. */
function zoneAbove(head: readonly string[]): Document['zone'] {
  if (head.some(line => /^"?Dates .* in LST/.test(line))) return 'solar'
  const [names = [], values = []] = head.map(line => line.split(/[,;\t]/))
  const seconds = values[names.indexOf('utc_offset_seconds')] ?? ''
  return /^-?\d{1,5}$/.test(seconds) ? Number(seconds) / 60 : null
}
