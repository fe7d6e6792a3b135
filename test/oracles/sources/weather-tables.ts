/** Makes tables of weather in many forms from a seed. Many are damaged. */

/** The variable, the lines above the rows, and a row: D is the date, V the value, N a number that varies, F a flag, and | the delimiter. */
const LAYOUTS: readonly (readonly [variable: string, head: string, row: string, flags?: readonly string[]])[] = [
  ['rain', 'station|date|rain (mm)', 'say|D|V'],
  ['rain', 'date|rain', 'D|V'],
  ['rain', 'rain (in)|date', 'V|D'],
  ['rain', 'date|PrecipitationIn', 'D|V'],
  ['rain', '|date|rain_mm|observer', 'N|D|V|F', ['a', 'b', '', 'Aïssa', '"a, b"']],
  ['rain', '"station"|"date"|"rain_mm"', '"tillabéri 2"|"D"|"V"'],
  ['rain', 'Rain at Say\nMissing values: -999\n\nvillage|lat|date|snow|rain (mm)|unit', 'say|13.125|D|N|V|mm'],
  ['rain', 'station|date|rain\n||mm', 'say|D|V'],
  ['rain', 'station|year|month|day|rain (mm)', 'say|Y|M|T|V'],
  ['rain', 'day|month|year|rain (mm)|', 'T|M|Y|V|'],
  ['rain', 'year|month|rain (mm)', 'Y|M|V'],
  ['rain', 'year|doy|rain (mm)', 'Y|J|V'],
  ['rain', 'year|dekad|rain (mm)', 'Y|K|V'],
  ['rain', 'date|tp', 'D|V'],
  ['rain', 'date|rain (mm)|days', 'D|V|F', ['1', '1', '1', '3', '']],
  ['rain', 'date|rain (mm)|status', 'D|V|F', ['final', 'final', 'preliminary']],
  ['rain', 'date|rain|unit', 'D|V|F', ['mm', 'mm', 'mm', '', 'in']],
  ['rain', 'gebiet|date|rain (mm)', 'F|D|V', ['say']],
  ['rain', 'timestamp|record|rain (mm)', 'D 00:00:00|N|V'],
  ['rain', '"TOA5"|"say"\n"TIMESTAMP"|"RECORD"|"rain"\n"TS"|"RN"|"mm"\n""|""|"Tot"', '"D 00:00:00"|N|V'],
  ['rain', 'date|prcp', 'D|V'],
  ['rain', 'STATION|DATE|PRCP', 'USW00024233|D|V'],
  ['rain', 'STATION|DATE|PRCP', '72793024233|D|V'],
  ['rain', 'STATION|DATE|PRCP|PRCP_ATTRIBUTES', 'USW00024233|D|V|"F"', [',,7', ',,7', 'T,,7', ',I,7', ',,S', ',,H']],
  ['rain', 'STATION|DATE|PRCP|PRCP_ATTRIBUTES', '72793024233|D|V|F', ['G', 'G', 'D', 'I']],
  ['rain', 'DATE|RR|Q_RR', 'D|  V|    F', ['0', '0', '0', '1', '9']],
  ['rain', '# STN|YYYYMMDD|RH', '  260|D|   V'],
  ['rain', 'id|date|element|data_value|m_flag|q_flag|s_flag', 'say|D|PRCP|V||F|7', ['', '', 'I']],
  ['rain', 'latitude|longitude\n13.1|2.3\n\ntime|precipitation_sum (mm)', 'D|V'],
  ['tmax', 'station|date|tmax (°C)|tmin (°C)', 'say|D|V|N'],
  ['tmax', 'date|rain|tmax\n|mm|°F', 'D|N|V'],
  ['tmax', 'date|Max TemperatureF', 'D|V'],
  ['tmax', 'STATION|DATE|TMAX|PRCP', 'USW00024233|D|V|N'],
  ['tmax', 'STATION|DATE|TMAX|TMAX_ATTRIBUTES', 'USW00024233|D|V|"F"', [',,7', ',,7', ',I,7']],
  ['tmax', 'DATE|TX|Q_TX', 'D|V|F', ['0', '0', '1', '9']],
  ['tmin', 'year|month|day|tmin|version', 'Y|M|T|V|F', ['final', 'final', 'forecast']],
  ['humidity', 'date|humidity (%)', 'D|V'],
  ['wind', 'date|wind|units', 'D|V|F', ['km/h', 'km/h', 'kn', '']],
  ['level', 'date|level (m)|quality', 'D|V|F', ['Good', 'Good', 'Unchecked', 'Suspect', '']],
  ['level', 'datetime|stage (ft)', 'D 06:00|V'],
  ['cases', 'date|cases', 'D|V'],
]

const pad = (n: number) => `${n}`.padStart(2, '0')
const MONTHS = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ')
export const DATE_FORMS: Record<string, (y: number, m: number, d: number) => string> = {
  '1984-01-31': (y, m, d) => `${y}-${pad(m)}-${pad(d)}`,
  '1984/1/31': (y, m, d) => `${y}/${m}/${d}`,
  '19840131': (y, m, d) => `${y}${pad(m)}${pad(d)}`,
  '31/01/1984': (y, m, d) => `${pad(d)}/${pad(m)}/${y}`,
  '1/31/1984': (y, m, d) => `${m}/${d}/${y}`,
  '31.01.1984': (y, m, d) => `${pad(d)}.${pad(m)}.${y}`,
  '31-Jan-1984': (y, m, d) => `${d}-${MONTHS[m - 1]}-${y}`,
  '1984-01-31T00:00:00Z': (y, m, d) => `${y}-${pad(m)}-${pad(d)}T00:00:00Z`,
}
const MONTH_FORMS = [(y: number, m: number) => `${y}-${pad(m)}`, (y: number, m: number) => `${y}${pad(m)}`]

const CELLS = [
  ...['', ' ', 'NA', '#N/A', '-', '***', 'T', 'trace', 'x', '-99', '-99.9', '-999', '999', '999.9', '99.99', '-9999'],
  ...['-1', '-0', '-0.0', '007', '+3', '.5', '5.', '1e1', '3e-17', '9.96921e+36', '101.5', '107', '2000', '65535'],
  ...['1,234', '1.900', '1,5', '1.5', '1.234.567', '1 234', '3 mm', '12 °C', '−3', '٣', ' 4 ', '"5"', '"1,5"', '1;2'],
  ...['0.1234567', '0.30000000000000004', '123456789012345.123456789', '12345678', '123456789'],
]
const BYTES = [...'01239-./,;|\t" #\n\rJa'].map(sign => sign.charCodeAt(0)).concat(0, 0xe9, 0xc3)
const OPTIONS: readonly Record<string, string | number>[] = [
  ...['mm', 'in', '0.1mm', '°F', 'kg/m2/s', 'yards'].map(unit => ({ unit })),
  ...['-99', 'x,999', '0', '-9999,NA'].map(missing => ({ missing })),
  ...['dmy', 'mdy', 'ymd'].map(dates => ({ dates })),
  ...['end', 'begin', 'noon'].map(stamp => ({ stamp })),
  ...['say', 'Kollo'].map(station => ({ station })),
  ...['.', ','].map(decimalMark => ({ decimalMark })),
  { placeColumn: 'gebiet', station: 'say' },
  { date: 'date' },
  { value: 'snow' },
  { sheet: '1' },
  { finalAfterDays: 3 },
  { min: '1', max: '20' },
]

export function weatherTable(seed: number) {
  let state = seed
  const random = () => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0
    return (Math.imul(state ^ (state >>> 15), 0x85eb_ca6b) >>> 0) / 2 ** 32
  }
  const below = (count: number) => Math.floor(random() * count)
  const pick = <T>(list: readonly T[]) => list[below(list.length)]
  const isRare = (oneIn: number) => below(oneIn) === 0

  const [variable, head, row, flags = ['']] = pick(LAYOUTS)
  const delimiter = isRare(30) ? ' ' : pick([',', ',', ',', ';', ';', '\t', '|'])
  const mark = delimiter !== ',' && isRare(3) ? ',' : '.'
  const step =
    head.includes('dekad') || isRare(15) ? 'dekad' : /^year\|month\|r/.test(head) || isRare(12) ? 'month' : 'day'
  const dateForm = pick(step === 'month' && !isRare(4) ? MONTH_FORMS : Object.values(DATE_FORMS))
  const [year, start, decimals] = [1899 + below(125), below(365), pick([0, 1, 1, 1, 2, 3, 6])]
  const [highest, lowest] = [pick([3, 30, 30, 110, 400]), variable.startsWith('t') ? -10 : 0]
  const amounts = Array.from({ length: 12 }, () => (lowest + (isRare(3) ? 0 : highest * random())).toFixed(decimals))
  const oddShare = pick([0, 0, 0.03, 0.03, 0.3])
  const odd = [pick(CELLS), pick(CELLS), pick(CELLS)]
  const lostShare = pick([0, 0, 0.1])

  const rows = Array.from({ length: isRare(20) ? below(4) : 5 + below(40) }, (_, n) => {
    const parts = { day: [0, 1 + start + n], month: [n, 1], dekad: [Math.floor(n / 3), 1 + 10 * (n % 3)] }[step]
    const date = new Date(Date.UTC(year, parts[0], parts[1]))
    const [Y, M, T] = [date.getUTCFullYear(), date.getUTCMonth() + 1, date.getUTCDate()]
    const V = random() < oddShare ? pick(odd) : pick(amounts).replace('.', mark)
    const J = 1 + (date.getTime() - Date.UTC(Y, 0)) / 86_400_000
    const cells = { D: dateForm(Y, M, T), V, N: n, F: pick(flags), Y, M, T, J, K: 1 + (n % 36) }
    return row.replaceAll('|', delimiter).replace(/\b[DVNFYMTJK]\b/g, name => `${cells[name as keyof typeof cells]}`)
  }).filter(() => random() >= lostShare)

  if (isRare(6)) rows.reverse()
  for (let count = pick([0, 0, 0, 1, 1, 2]); count > 0 && rows.length > 0; count--) {
    const at = isRare(4) ? rows.length - 1 : below(rows.length)
    const own = rows[at]
    const damages = [
      [own, own],
      [own, pick(rows).replace(/\d(?=\D*$)/, '7')],
      ['', own],
      [`#${own}`],
      [own.replace(/say|\d{11}|USW/, 'kollo')],
      [own + delimiter],
      [`${own + delimiter}1`],
      [own.slice(0, below(own.length))],
      [own, `Total${delimiter}${delimiter}12`],
      [own.replace(/\b(?:0?1|2\d)\b/, pick(['00', '13', '29', '30', '31', '32', '001']))],
      [own.replace(/[^,;|\t]*$/, '"$&"')],
    ]
    rows.splice(at, 1, ...pick(damages))
  }
  const end = pick(['\n', '\n', '\r\n'])
  const lines = [...head.replaceAll('|', delimiter).split('\n'), ...rows]
  const text = lines.join(end) + pick([end, end, end, '', end + end, '\r'])
  const bytes = isRare(8)
    ? Buffer.from(text, 'latin1')
    : isRare(40)
      ? Buffer.from(`\ufeff${text}`, 'utf16le')
      : Buffer.from(isRare(4) ? `\ufeff${text}` : text)
  if (isRare(5)) bytes[below(bytes.length)] = pick(BYTES)
  const options = { ...(variable === 'cases' && { unit: 'mm' }), ...(isRare(3) && pick(OPTIONS)) }
  return { variable, bytes: new Uint8Array(bytes), options }
}
