import * as fc from 'fast-check'

/** Header and row, with D for the date, V for the amount, and | for the delimiter. */
const FORMS = [
  ['station|date|rain (mm)', 'Say|D|V'],
  ['date|station|rain', 'D|Say|V'],
  ['"station"|"date"|"rain_mm"', '"Tillabéri 2"|"D"|"V"'],
  ['station|lat|lon|date|snow|rain (mm)|unit', 'Say|13.1|2.3|D|0|V|mm'],
  ['station|date|rain\n||mm', 'Say|D|V'],
  ['station|date|rain (mm)|flag', 'Say|D|V|'],
  ['station|date|precip', 'Say|D 00:00:00|V'],
  ['station|date|rain (mm)|days', 'Say|D|V|2'],
  ['timestamp|record|station|rain (mm)', 'D 00:00:00|1|Say|V'],
  ['station|date|prcp', 'Say|D|V'],
] as const

const ODD_CELLS = ['', 'NA', 'nan', 'T', '-99', '-99.0', '1e1', '007', '1200.5', '+3', '0.1234567', '***', '.5', '5.']
const BAD_CELLS = ['999', '999.9', '2000', '1,234', '1,5', '1.5', '3 mm', ' 4', 'x', '-0', '"5"', '1;2', '1.234.567']
const OPTIONS = [{ unit: 'mm' }, { unit: 'in' }, { missing: '-99' }, { missing: 'x,999' }, { missing: '0' }]

const rarely = <T>(rare: fc.Arbitrary<T>, usual: T) =>
  fc.oneof({ arbitrary: fc.constant(usual), weight: 3 }, { arbitrary: rare, weight: 1 })
const cells = (texts: readonly string[]) => fc.array(fc.tuple(fc.nat(), fc.constantFrom(...texts)), { maxLength: 3 })

/** Tables of one station's rain, with options to read them: most are plain, and many have a flaw somewhere. */
export const rainTables = (maxRows: number) =>
  fc
    .record({
      form: fc.constantFrom(...FORMS, ...FORMS.slice(0, 4)),
      delimiter: fc.constantFrom(',', ',', ';', ';', '\t', '|', ' '),
      end: fc.constantFrom('\n', '\r\n'),
      isMonthly: rarely(fc.constant(true), false),
      mark: rarely(fc.constant(','), '.'),
      start: fc.noBias(fc.integer({ min: -26_000, max: 20_000 })),
      length: fc.noBias(fc.integer({ min: 20, max: maxRows })),
      decimals: fc.constantFrom(0, 1, 1, 2, 3, 6),
      wettest: rarely(fc.constant(3), 30),
      seed: fc.integer({ min: 1, max: 2 ** 31 - 2 }),
      /** Of each day, in per cent. */
      lost: fc.constantFrom(0, 0, 1, 10),
      repeats: fc.array(fc.tuple(fc.nat(), fc.constantFrom(6, 7, 7, 33, 38, 70), fc.constantFrom('0', '3')), {
        maxLength: 3,
      }),
      odd: cells(ODD_CELLS),
      bad: rarely(cells(BAD_CELLS), []),
      /** A code for a missing value, written like the amounts. */
      hasCode: rarely(fc.boolean(), false),
      /** A character of the rows that another one replaces. */
      typo: rarely<[number, string] | null>(fc.tuple(fc.nat(), fc.constantFrom(...'01239-.,;" #\n', '')), null),
      options: rarely<Record<string, string>>(fc.constantFrom(...OPTIONS), {}),
    })
    .map(({ form: [header, row], delimiter, end, isMonthly, length, decimals, typo, options, ...table }) => {
      let state = table.seed
      const random = () => {
        state = (state * 48_271) % 2_147_483_647 // Park & Miller 1988
        return state / 2_147_483_647
      }
      const most = table.wettest * (isMonthly ? 35 : 1)
      const amounts = Array.from({ length }, () =>
        (random() < 0.5 ? 0 : most * random()).toFixed(decimals).replace('.', table.mark),
      )
      for (const [at, count, text] of table.repeats) amounts.fill(text, at % length, (at % length) + count)
      if (table.hasCode) amounts[length >> 1] = (999).toFixed(decimals).replace('.', table.mark)
      for (const [at, text] of [...table.odd, ...table.bad]) amounts[at % length] = text
      const dateOf = (n: number) =>
        isMonthly
          ? new Date(Date.UTC(1900, Math.abs(table.start % 900) + n)).toISOString().slice(0, 7)
          : new Date((table.start + n) * 86_400_000).toISOString().slice(0, 10)
      const line = (text: string) => `${text.replaceAll('|', delimiter)}\n`.replaceAll('\n', end)
      const rows = amounts
        .map((amount, n) => line(row).replace('D', dateOf(n)).replace('V', amount))
        .filter(() => 100 * random() >= table.lost)
        .join('')
      const at = (typo?.[0] ?? 0) % rows.length
      const text = line(header) + (typo === null ? rows : rows.slice(0, at) + typo[1] + rows.slice(at + 1))
      return { text, bytes: new TextEncoder().encode(text), options }
    })
