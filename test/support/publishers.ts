/**
 * The services of the named sources on one local server, each below its name. The replies follow the publishers' documents and programs that
 * `checked` in packs/series/pack.json names. The values are made up.
 */
import { once } from 'node:events'
import { createServer, type IncomingHttpHeaders } from 'node:http'
import type { AddressInfo } from 'node:net'

const DAY_MS = 86_400_000
/** The reach that GEOGLOWS finds for any place. */
export const NEAREST_RIVER = 441_156_692
export const dayNumber = (text: string): number =>
  Date.parse(text.replace(/^(\d{4})(\d\d)(\d\d)$/, '$1-$2-$3')) / DAY_MS
export const dayText = (day: number): string => new Date(day * DAY_MS).toISOString().slice(0, 10)
/** What every service has for a day, in its own unit: the day of the month. */
const measured = (day: number): number => Number(dayText(day).slice(8))
const range = (first: number, last: number): number[] =>
  Array.from({ length: Math.max(0, last - first + 1) }, (_, n) => first + n)

interface Reply {
  status?: number
  headers?: Record<string, string>
  body: string | object
}
interface Request {
  url: URL
  query: (name: string) => string
  headers: IncomingHttpHeaders
  today: number
  /** The service has no rows. */
  isEmpty: boolean
}

const POWER_UNITS: Record<string, string> = {
  PRECTOTCORR: 'mm/day',
  T2M: 'C',
  T2M_MAX: 'C',
  T2M_MIN: 'C',
  WS10M: 'm/s',
  WS50M: 'm/s',
  ALLSKY_SFC_SW_DWN: 'kW-hr/m^2/day',
}

/** Days that are not there yet are −999. The sun is in MJ for the community AG. Rain grows towards the north. */
function nasaPower({ query, today, isEmpty }: Request): Reply {
  const code = query('parameters')
  const isSun = code.startsWith('ALLSKY')
  const unit = isSun && query('community') === 'AG' ? 'MJ/m^2/day' : POWER_UNITS[code]
  if (unit === undefined || query('format') !== 'CSV' || query('start') < '19810101')
    return {
      status: 422,
      body: { header: 'The POWER Daily API failed to complete your request', messages: ['bad start'] },
    }
  const scale = isSun ? 0.25 : query('latitude') === '14' ? 2 : 1
  const rows = range(dayNumber(query('start')), Math.min(dayNumber(query('end')), today)).map(day => {
    const value = isEmpty || day > today - 3 ? '-999.0' : measured(day) * scale
    return `${dayText(day).split('-').map(Number).join()},${value}`
  })
  const head = [
    '-BEGIN HEADER-',
    'NASA/POWER Source Native Resolution Daily Data ',
    'Dates (month/day/year): 01/01/2013 through 12/31/2024 in LST',
    `Location: latitude  ${query('latitude')}   longitude ${query('longitude')} `,
    'The value for missing source data that cannot be computed or is outside of the sources availability range: -999 ',
    'parameter(s): ',
    `${code}     MERRA-2 Something (${unit}) `,
    '-END HEADER-',
    `YEAR,MO,DY,${code}`,
  ]
  return { body: `${[...head, ...rows].join('\r\n')}\r\n` }
}

/** Wind is in km/h unless it is asked otherwise. A day after today is an error, and the last days are null. */
function openMeteo({ query, today, isEmpty }: Request): Reply {
  const [code, last] = [query('daily'), dayNumber(query('end_date'))]
  if (last > today)
    return { status: 400, body: { error: true, reason: "Parameter 'end_date' is out of allowed range" } }
  const wind = query('wind_speed_unit') === 'ms' ? 'm/s' : 'km/h'
  const unit = { precipitation: 'mm', temperature: '°C', wind, shortwave: 'MJ/m²' }[code.split('_')[0] ?? '']
  const days = range(dayNumber(query('start_date')), last)
  return {
    body: {
      latitude: 13.5,
      longitude: 2,
      utc_offset_seconds: 0,
      timezone: 'GMT',
      daily_units: { time: 'iso8601', [code]: unit },
      daily: { time: days.map(dayText), [code]: days.map(day => (isEmpty || day > today - 6 ? null : measured(day))) },
    },
  }
}

/** Lists side by side, with '' for no value. Member 52 is hourly and ends early, so the others have gaps. An empty table is an error. */
function geoglows({ url, query, today, isEmpty }: Request): Reply {
  const [product, river = ''] = url.pathname.split('/').slice(-2)
  if (product === 'getriverid') return { body: { river_id: NEAREST_RIVER } }
  if (Number(river) <= 110_000_000)
    return { status: 400, body: { error: 'Invalid request: river_id must be a 9 digit integer of a valid river ID' } }
  const metadata = { river_id: Number(river), series: [], units: { name: 'streamflow', short: 'cms' } }
  if (product === 'returnperiods')
    return {
      body: { return_periods: { 2: 2000, 5: 2500.25, 10: 3100.5 }, river_id: Number(river), units: metadata.units },
    }
  const timeAt = (hour: number) => `${new Date(hour * 3_600_000).toISOString().slice(0, 19)}+00:00`
  if (product === 'retrospectivedaily') {
    const days = range(dayNumber(query('start_date')), Math.min(dayNumber(query('end_date')), today - 9))
    if (isEmpty || days.length === 0)
      return { status: 500, body: { error: 'An unexpected error occurred: index 0 is out of bounds' } }
    return { body: { [river]: days.map(measured), datetime: days.map(day => timeAt(24 * day)), metadata } }
  }
  const issue = dayNumber(query('date'))
  if (issue >= today)
    return { status: 400, body: { error: `Invalid request: Data not found for date ${query('date')}00.` } }
  const hours = range(0, 360).filter(hour => hour % 24 === 0 || hour < 3)
  const members = range(1, 52).map(member => [
    `ensemble_${`${member}`.padStart(2, '0')}`,
    hours.map(hour => ((member === 52 ? hour <= 240 : hour % 24 === 0) ? member : '')),
  ])
  return { body: { datetime: hours.map(hour => timeAt(24 * issue + hour)), ...Object.fromEntries(members), metadata } }
}

const PAGE_SIZE = 20

/** Values are text, rows come in no order, and the last page has no link to a next one. */
function usgs({ url, query, today, isEmpty }: Request): Reply {
  const [first = '', last = ''] = query('time').split('/')
  const all = isEmpty ? [] : range(dayNumber(first), Math.min(dayNumber(last), today - 1)).reverse()
  const offset = Number(query('cursor'))
  const size = all.length > 400 ? Number(query('limit')) : PAGE_SIZE
  const features = all.slice(offset, offset + size).map(day => ({
    type: 'Feature',
    id: `row-${day}`,
    geometry: null,
    properties: {
      monitoring_location_id: query('monitoring_location_id'),
      parameter_code: query('parameter_code'),
      time: dayText(day),
      value: `${measured(day)}`,
      unit_of_measure: query('parameter_code') === '00060' ? 'ft^3/s' : 'ft',
      approval_status: 'Provisional',
    },
  }))
  const next = new URL(url)
  next.searchParams.set('cursor', `${offset + size}`)
  const links = [
    { rel: 'self', href: url.href },
    ...(offset + size < all.length ? [{ rel: 'next', href: next.href }] : []),
  ]
  return { body: { type: 'FeatureCollection', features, numberReturned: features.length, links } }
}

/** ArcGIS: errors have status 200, and the last page has no `exceededTransferLimit`. */
function portwatch({ query, today, isEmpty }: Request): Reply {
  const where = /^portid='(\w+)' AND date>=DATE '([\d-]+)' AND date<=DATE '([\d-]+)'$/.exec(query('where'))
  if (where === null) return { body: { error: { code: 400, message: 'Invalid query parameters.', details: [] } } }
  const [, portid, first = '', last = ''] = where
  const all = isEmpty ? [] : range(dayNumber(first), Math.min(dayNumber(last), today - 8))
  const [offset, size] = [Number(query('resultOffset')), all.length > 400 ? 1000 : PAGE_SIZE]
  const field = query('outFields').split(',').at(-1) ?? ''
  const features = all.slice(offset, offset + size).map(at => {
    const [year, month, day] = dayText(at).split('-').map(Number)
    return { attributes: { year, month, day, portid, [field]: measured(at) } }
  })
  return {
    body: {
      objectIdFieldName: 'ObjectId',
      features,
      ...(offset + size < all.length && { exceededTransferLimit: true }),
    },
  }
}

/** Centimetres at German times. It keeps 31 days, and gives an empty list for older ones. */
function pegelonline({ url, query, today, isEmpty }: Request): Reply {
  if (!url.pathname.endsWith('/stations/KAUB/W/measurements.json'))
    return { status: 404, body: { status: 404, message: 'Station not found' } }
  const quarter = (time: string) => Date.parse(time) / 900_000
  const quarters = range(
    Math.max(quarter(query('start')), (today - 31) * 96),
    Math.min(Math.floor(quarter(query('end'))), today * 96),
  )
  const body = quarters.map(at => ({
    timestamp: `${new Date(at * 900_000 + 7_200_000).toISOString().slice(0, 19)}+02:00`,
    value: measured(Math.floor(at / 96)),
  }))
  return { body: isEmpty ? [] : body }
}

/** HDX redirects to its store. The price is the number of the month; beside it stand others that must not count. */
function wfp({ url, today, isEmpty }: Request): Reply {
  if (!url.pathname.endsWith('wfp_food_prices_ken.csv')) return { status: 404, body: '<html>Not found</html>' }
  if (!url.pathname.includes('/store/'))
    return { status: 302, headers: { location: '/wfp/store/wfp_food_prices_ken.csv?Signature=1' }, body: '' }
  const row = (day: number, unit: string, flag: string, type: string, price: number) =>
    `${dayText(day)},Rift Valley,Turkana,Kalobeyei (Village 2),184,-1.28,36.82,cereals and tubers,Maize,51,${unit},${flag},${type},KES,${price},0.4`
  const months = isEmpty ? [] : range(today - 6 * 365, today + 90).filter(day => measured(day) === 15)
  const rows = months.flatMap(day => [
    row(day, 'KG', day > today - 30 ? 'forecast' : 'actual', 'Retail', Number(dayText(day).slice(5, 7))),
    row(day, '90 KG', 'actual', 'Wholesale', 4000),
  ])
  const head = [
    'date,admin1,admin2,market,market_id,latitude,longitude,category,commodity,commodity_id,unit,priceflag,pricetype,currency,price,usdprice',
    '#date,#adm1+name,#adm2+name,#loc+market+name,#loc+market+code,#geo+lat,#geo+lon,#item+type,#item+name,#item+code,#item+unit,#item+price+flag,#item+price+type,#currency+code,#value,#value+usd',
  ]
  return { body: [...head, ...rows, ''].join('\n') }
}

const mondayOf = (day: number): number => day - ((day + 3) % 7)

function isoWeek(monday: number): string {
  const year = dayText(monday + 3).slice(0, 4)
  return `${year}W${Math.floor((monday + 3 - dayNumber(`${year}-01-01`)) / 7) + 1}`
}

export const TOKEN = 'made-up-token'

/** Relative periods end before the one that holds `relativePeriodDate`. Rows are sorted as text. A week has the value of its Monday. */
function dhis2({ query, headers, today, isEmpty }: Request): Reply {
  if (headers.authorization !== `ApiToken ${TOKEN}`)
    return {
      status: 401,
      body: { httpStatus: 'Unauthorized', httpStatusCode: 401, status: 'ERROR', message: 'Unauthorized' },
    }
  const at = dayNumber(query('relativePeriodDate'))
  const weeks = range(1, 52).map(n => mondayOf(at) - 7 * n)
  const months = range(at - 400, at - measured(at)).filter(day => measured(day) === 1)
  const rows =
    query('dimension') === 'pe:LAST_52_WEEKS'
      ? weeks.filter(day => day < today - 14).map(day => [isoWeek(day), `${measured(day)}.0`])
      : months
          .slice(-12)
          .map(day => [dayText(day).slice(0, 7).replace('-', ''), `${Number(dayText(day).slice(5, 7))}.0`])
  const header = (name: string, column: string) => ({ name, column, meta: name === 'pe' })
  const pe = query('dimension') === 'pe:LAST_52_WEEKS' ? weeks.map(isoWeek) : rows.map(([period]) => period)
  const meta = query('skipMeta') !== 'true' && { metaData: { items: { pe: { name: 'Period' } }, dimensions: { pe } } }
  const given = isEmpty ? [] : rows.sort()
  return {
    body: {
      headers: [header('pe', 'Period'), header('value', 'Value')],
      ...meta,
      rows: given,
      height: given.length,
      width: 2,
    },
  }
}

/** A search that finds nothing has no `entry`. `ge` and `le` match the periods that reach into the range. */
function fhir({ url, query, today, isEmpty }: Request): Reply {
  const [first = '', last = ''] = url.searchParams.getAll('period').map(text => text.slice(2))
  const days = isEmpty ? [] : range(dayNumber(first) - 6, Math.min(dayNumber(last), today - 14))
  const mondays = days.filter(day => day === mondayOf(day))
  const [offset, size] = [Number(query('_offset')), mondays.length > 60 ? Number(query('_count')) : 3]
  const entry = mondays.slice(offset, offset + size).map(day => ({
    resource: {
      resourceType: 'MeasureReport',
      id: `r${day}`,
      status: 'complete',
      type: 'summary',
      measure: query('measure'),
      reporter: { reference: query('reporter') },
      period: { start: dayText(day), end: dayText(day + 6) },
      group: [{ population: [{ count: measured(day) }] }],
    },
    search: { mode: 'match' },
  }))
  const next = new URL(url)
  next.searchParams.set('_offset', `${offset + size}`)
  const link = [
    { relation: 'self', url: url.href },
    ...(offset + size < mondays.length ? [{ relation: 'next', url: next.href }] : []),
  ]
  return {
    body: {
      resourceType: 'Bundle',
      type: 'searchset',
      total: mondays.length,
      link,
      ...(entry.length > 0 && { entry }),
    },
  }
}

/**
 * Three years of storms: one in the Indian Ocean begins every fourth day. On 5 September of the year
 * before last, one of 130 kn goes west through 15° N 61° W.
 */
function ibtracs({ today }: Request): Reply {
  const year = Number(dayText(today).slice(0, 4))
  const storm = (first: number, count: number, lat: number, lon: number, knots: number) =>
    range(0, count - 1).map(n => {
      const time = new Date((first + n / 8) * DAY_MS).toISOString().slice(0, 19).replace('T', ' ')
      const agency = n % 2 === 0 ? 'tcvitals' : ' '
      return `${first}N${lat},${time.slice(0, 4)},UNNAMED,${time}, ,${agency},${lat},${lon - n / 2},${knots}`
    })
  const others = range(dayNumber(`${year - 3}-01-01`), today - 10).filter(day => day % 4 === 0)
  const rows = [
    `SID,SEASON,NAME,ISO_TIME,WMO_WIND,USA_AGENCY,USA_LAT,USA_LON,USA_WIND`,
    ` ,Year, , ,kts, ,degrees_north,degrees_east,kts`,
    ...storm(dayNumber(`${year - 2}-09-05`), 9, 15, -59, 130),
    ...others.flatMap(day => storm(day, 3, -15, 90, 50)),
  ]
  return { body: `${rows.join('\n')}\n` }
}

const SERVICES: Record<string, (request: Request) => Reply> = {
  'nasa-power': nasaPower,
  'open-meteo': openMeteo,
  geoglows,
  usgs,
  portwatch,
  pegelonline,
  wfp,
  dhis2,
  fhir,
  ibtracs,
}

export interface Publishers {
  /** The address of a service. */
  at(name: string): string
  asked: { url: URL; headers: IncomingHttpHeaders }[]
  today: number
  isEmpty: boolean
  /** Changes each reply, whose body is text by then. */
  alter: (reply: Reply & { body: string }, url: URL) => Reply
  reset(): void
  close(): Promise<void>
}

export async function startPublishers(today: number): Promise<Publishers> {
  const text = ({ body }: Reply): string => (typeof body === 'string' ? body : JSON.stringify(body))
  const server = createServer(({ url: path = '', headers }, response) => {
    const url = new URL(path, origin)
    state.asked.push({ url, headers })
    const query = (name: string) => url.searchParams.get(name) ?? ''
    const service = SERVICES[url.pathname.split('/')[1] ?? '']
    const usual = service?.({ url, query, headers, today: state.today, isEmpty: state.isEmpty }) ?? {
      status: 404,
      body: '',
    }
    const reply = state.alter({ ...usual, body: text(usual) }, url)
    response.writeHead(reply.status ?? 200, reply.headers).end(text(reply))
  })
  // a test can compute for longer than an idle connection lives, and would then find it reset
  server.keepAliveTimeout = 0
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const usual = () => ({ asked: [], today, isEmpty: false, alter: (reply: Reply) => reply })
  const state: Publishers = {
    ...usual(),
    at: name => `${origin}/${name}`,
    reset: () => void Object.assign(state, usual()),
    async close() {
      server.closeAllConnections()
      await once(server.close(), 'close')
    },
  }
  return state
}
