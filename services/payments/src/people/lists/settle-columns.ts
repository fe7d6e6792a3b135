import { excerpt } from '@nexus/kit/refusal'
import { recordsBelow } from '@nexus/kit/tables/table'
import { wordSet } from '@nexus/kit/tables/words'
import { latinDigits } from '../../formats/letters.ts'
import { isBank, paysCash, paysPhones, type Template, usesValue } from '../../formats/template.ts'
import { type Column, columnsOf, resembles, usualHeader, wordOf } from './columns.ts'
import { type Header, NAME_PARTS } from './header.ts'
import { type FieldChoice, Question } from './question.ts'
import { listTable, readListRecords } from './records.ts'
import { findDoubtfulColumns } from './rivals.ts'

const MAX_SAMPLES = 3
const MAX_SUGGESTED = 5

/** The columns that are read for a template. */
export const usedColumns = (template: Template): Column[] => [
  ...new Set<Column>([
    ...columnsOf(template),
    'name',
    ...NAME_PARTS,
    'multiplier',
    'currency',
    'country',
    'status',
    'eligible',
    'excluded',
    ...(isBank(template) ? (['bic', 'clearing', 'town'] as const) : []),
    ...(!isBank(template) && usesValue(template, 'network') ? (['network'] as const) : []),
    ...(!isBank(template) && usesValue(template, 'verification') ? (['verification'] as const) : []),
    'phone',
    'place',
    'language',
    'birthDate',
    'nationality',
    'nationalId',
  ]),
]

/** Lists often have several of these. Each column of currency, country and status is checked; of the others, the first counts. */
function takesSeveral(column: Column, template: Template): boolean {
  if (column === 'phone') return isBank(template) || !paysPhones(template)
  if (column === 'country') return !isBank(template)
  if (column === 'place') return !paysCash(template)
  return ['currency', 'status', 'eligible', 'excluded', 'language', 'network', 'clearing', 'nationalId'].includes(
    column,
  )
}

interface Doubt {
  code: 'no-column' | 'which-column' | 'doubtful-column'
  doubtful?: string[]
  columns: readonly Column[]
  message: string
  advice: string
}

/** Makes sure that each column has one place. @throws Question about `columns` */
export function requireSettled(
  text: string,
  header: Header,
  template: Template,
  { amount, isAmountGuessed }: { amount?: string | undefined; isAmountGuessed?: boolean | undefined },
): void {
  const doubt = findDoubt(text, header, template, amount) ?? findRivalDoubt(text, header, template, isAmountGuessed)
  if (!doubt) return
  const { names, places } = header
  const fields = usedColumns(template).map((column): FieldChoice => {
    const found = places[column].map(place => names[place] ?? '')
    // A form that sends this back must not decide unasked that amounts are multiplied.
    const isFactor = column === 'multiplier' && places.amount.length > 0 && header.mapping.multiplier === undefined
    const isOpen = isFactor || doubt.columns.includes(column) || (found.length > 1 && !takesSeveral(column, template))
    return {
      column,
      label: wordOf(column),
      isRequired: columnsOf(template).includes(column) && (found.length > 0 || header.missing.includes(column)),
      chosen: isOpen ? null : (found[0] ?? null),
      candidates: found.length > 0 ? found : suggest(header, column),
    }
  })
  const { code, message, advice, doubtful } = doubt
  throw new Question(
    { about: 'columns', code, message, headers: sampleColumns(text, header), fields, doubtful },
    advice,
  )
}

const quote = (names: readonly string[], word: string): string =>
  names.map(name => `"${excerpt(name)}"`).join(` ${word} `)
const option = (column: Column, header = 'HEADER'): string => `--column "${usualHeader(column)}=${header}"`
const suggest = ({ names }: Header, column: Column): string[] =>
  names.filter(name => resembles(name, column)).slice(0, MAX_SUGGESTED)

function findDoubt(text: string, header: Header, template: Template, amount: string | undefined): Doubt | null {
  const { names, places, mapping, missing } = header
  const used = usedColumns(template)
  const named = (column: Column) => places[column].map(place => names[place] ?? '')
  const absent = used.find(column => mapping[column] && places[column].length === 0)
  if (absent) {
    const message = `no column is called ${quote([mapping[absent] ?? ''], '')}`
    return { code: 'no-column', columns: [absent], message, advice: ': spell it as in the header' }
  }
  const [first] = missing
  if (first) {
    const likely = suggest(header, first)
    const advice = [
      `: call it "${usualHeader(first)}" in the header, or choose it with ${option(first)}`,
      likely.length > 0 && ` (${quote(likely, 'or')}?)`,
      missing.includes('amount') && '. If everybody gets the same, add --amount',
      first === 'person' && '. Give each person an ID that never changes: it keeps anybody from being paid twice',
      first === 'person' &&
        !paysCash(template) &&
        '. If the list has none, add --column id= to know people by their numbers',
    ]
    const message = `no column of the ${missing.map(wordOf).join(', ')}`
    return { code: 'no-column', columns: missing, message, advice: advice.filter(Boolean).join('') }
  }
  const which = (column: Column, message: string, advice: string): Doubt => ({
    code: 'which-column',
    columns: [column],
    message,
    advice,
  })
  const double = used.find(column => places[column].length > 1 && !takesSeveral(column, template))
  if (double) {
    const message = `${quote(named(double), 'and')} can both be the ${wordOf(double)}`
    return which(double, message, `: choose one with ${option(double)}`)
  }
  if (mapping.person && mapping.person !== header.keptMapping.person && isRowNumber(text, header))
    return which(
      'person',
      `${quote(named('person'), '')} only numbers the rows, so the next list would give these IDs to other people. Choose another column, or say that the list has no IDs`,
      ` with ${option('person', '')}`,
    )
  const [amountPlace] = places.amount
  if (amountPlace === undefined) return null
  const clash = used.find(
    column => ['person', 'phone', 'account'].includes(column) && places[column][0] === amountPlace,
  )
  if (clash) return which('amount', `${quote(named('amount'), '')} cannot be the ${wordOf(clash)} and the amount`, '')
  if (amount !== undefined && hasCell(text, header, amountPlace, /\S/)) {
    const message = `the list has amounts in ${quote(named('amount'), '')}, and there is an amount for everybody too`
    return which('amount', message, `: leave out --amount, or add ${option('amount', '')}`)
  }
  const [factor] = places.multiplier
  if (amount !== undefined || factor === undefined || mapping.multiplier !== undefined) return null
  if (!hasCell(text, header, factor, /^(?!1?$|1[.,]0+$)/)) return null
  return which(
    'multiplier',
    `${quote(named('amount'), '')} may or may not include ${quote(named('multiplier'), '')}`,
    `: to multiply, add ${option('multiplier', names[factor])}; if it does, add ${option('multiplier', '')}`,
  )
}

function findRivalDoubt(text: string, header: Header, template: Template, isAmountGuessed?: boolean): Doubt | null {
  const found = findDoubtfulColumns(text, header, template, isAmountGuessed)
  if (!found) return null
  const ignore = found.columns.map(name => `--ignore-column "${name}"`).join(' ')
  const advice = `: choose the right column with --column "FIELD=HEADER", or add ${ignore}`
  return { code: 'doubtful-column', columns: [], doubtful: found.columns, message: found.message, advice }
}

const namesRowNumber = wordSet(
  ', no, n, nr, nro, num, number, numéro, s/n, sn, s/no, sno, sl no, sr no, serial, serial no, row, line, na, رقم, م, ተ.ቁ',
)

/** Whether the column of IDs has a header such as "No", and counts 1, 2, 3. */
function isRowNumber(text: string, header: Header): boolean {
  const [place = -1] = header.places.person
  if (!namesRowNumber((header.names[place] ?? '').replace('°', ''))) return false
  let [count, isRunning] = [0, true]
  recordsBelow(
    listTable(text),
    header,
  )(fields => {
    const number = Number.parseInt(latinDigits(fields[place] ?? ''), 10)
    if (!Number.isNaN(number)) isRunning &&= number === ++count
  })
  return isRunning && count > 0
}

function hasCell(text: string, header: Header, place: number, pattern: RegExp): boolean {
  let isFound = false
  readListRecords(text, header, (fields, line) => {
    isFound ||= line > header.headerLine && pattern.test(latinDigits(fields[place] ?? '').trim())
  })
  return isFound
}

function sampleColumns(text: string, header: Header): { name: string; samples: string[] }[] {
  const columns = header.names.map(name => ({ name, samples: [] as string[] }))
  readListRecords(text, header, (fields, line) => {
    if (line === header.headerLine) return
    for (const [place, { samples }] of columns.entries()) {
      if (samples.length === MAX_SAMPLES) continue
      const sample = excerpt(fields[place]?.trim() ?? '')
      if (sample !== '' && !samples.includes(sample)) samples.push(sample)
    }
  })
  return columns.filter(({ name }) => name !== '')
}
