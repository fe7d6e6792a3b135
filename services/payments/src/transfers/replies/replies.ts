import { inputError } from '@nexus/kit/errors'
import { excerpt, Refusal } from '@nexus/kit/refusal'
import { type DateOrder, dateOrderOf, readDate } from '@nexus/kit/tables/dates'
import { formatDay } from '@nexus/kit/tables/days'
import { type Dialect, plainName } from '@nexus/kit/tables/dialect'
import { tableText, toUtf8 } from '@nexus/kit/tables/table-text'
import type { Store } from '@nexus/runtime/database/sqlite'
import { requireDay } from '../../formats/day.ts'
import { latinDigits } from '../../formats/letters.ts'
import { isBank, replyEncoding, type Template } from '../../formats/template.ts'
import { sourceOf } from '../../store/heard.ts'
import { attempt, countStates, importOf, type PaymentState } from '../../store/ledger.ts'
import { amountReader } from './amounts.ts'
import type { Applied } from './applied.ts'
import { byPayee, firstDay } from './by-payee.ts'
import { keepChoice, keptChoices, type ReplyChoice, suggestColumns } from './choice.ts'
import type { Match } from './reply.ts'
import { applyOwnReport, takeResults } from './results.ts'
import {
  COLUMNS,
  type ColumnSample,
  type EachRow,
  findHeader,
  guessHeader,
  OPTIONAL_COLUMNS,
  plainWord,
  replyRows,
  sampleColumns,
} from './table.ts'
import { byReference, type Taken, takeReply } from './take.ts'

export type { ReplyChoice } from './choice.ts'

export interface ReplyRequest {
  number: number
  bytes: Uint8Array
  /** That of the file. By default, the one in the import's template, or UTF-8. */
  encoding?: string | undefined
  by: string
  at: string
  /** What the officer chose. It is added to what is known of this provider, and kept. */
  choice?: Partial<ReplyChoice> | undefined
  /** When the provider paid, if a file that is matched by number or person has no dates. It is never kept. */
  day?: string | undefined
  isTrial?: boolean | undefined
}

export interface ReplyQuestion {
  about: 'columns' | 'words' | 'day'
  message: string
  /** The columns are known, but not the order of day and month. */
  isAboutDates?: true
  columns: ColumnSample[]
  /** What was chosen so far, with suggestions. */
  choice: Partial<ReplyChoice>
}

export interface ReplyApplied extends Omit<Taken, 'answered'> {
  kind: 'applied'
  states: Partial<Record<PaymentState, number>>
  /** How the file was read. Null for the form of the provider's template. */
  choice: ReplyChoice | null
}
export type ReplyOutcome = ReplyApplied | { kind: 'question'; question: ReplyQuestion }

/** Reconciles an import with any table of its provider, or asks how to read it. @throws Refusal, NexusError `not-sent`, `bad-words`, `bad-day` */
export function readReply(store: Store, request: ReplyRequest): ReplyOutcome {
  const { number, bytes, by, at } = request
  const given = withoutUndefined(request.choice ?? {})
  const day = request.day ? requireDay(request.day) : undefined
  return attempt(store, request.isTrial === true, () => {
    const { layout, sentAt } = importOf(store, number)
    if (sentAt === null)
      throw inputError('not-sent', `import ${number} has not been sent, so it has no results`, { number })
    const applied = (found: Applied & Partial<Taken>, choice: ReplyChoice | null): ReplyApplied => {
      const { answered: _, ...taken } = found
      return {
        kind: 'applied',
        states: countStates(store, number),
        earlier: [],
        ambiguous: [],
        unknownWords: [],
        ...taken,
        choice,
      }
    }
    const encoding = request.encoding ?? replyEncoding(layout)
    const reported = applyOwnReport(store, number, toUtf8(bytes, encoding))
    if (reported) return applied(reported, null)
    const text = tableText(bytes, encoding)
    const known = knownChoice(store, layout, text)
    const isChosen = Object.keys(given).length > 0
    if (known?.isTemplate && !isChosen) return applied(takeResults(store, number, bytes, { text }), null)

    const planned = plan(text, known?.choice, given, day)
    if ('about' in planned) return { kind: 'question', question: planned }
    const taken = take(store, number, bytes, planned, Boolean(given.paid ?? given.refused ?? given.returned))
    keepChoice(store, layout.title, planned.choice, by, at)
    return applied(taken, planned.choice)
  })
}

const withoutUndefined = (choice: Partial<ReplyChoice>): Partial<ReplyChoice> =>
  Object.fromEntries(Object.entries(choice).filter(([, value]) => value !== undefined))

const namesIn = (choice: Partial<ReplyChoice>): string[] => COLUMNS.flatMap(column => choice[column] || [])

/** A way to read this file that the ledger or the template has. One with our reference comes first. */
function knownChoice(store: Store, layout: Template, text: string) {
  const kept = keptChoices(store, layout.title).find(choice => findHeader(text, namesIn(choice)))
  const fromKept = kept && { choice: kept, isTemplate: false }
  if (isBank(layout) || kept?.matchBy === 'reference') return fromKept
  const { reference: key, status, amount, paid, refused, returned } = layout.results
  const choice: ReplyChoice = { matchBy: 'reference', key, status, amount, paid, refused, returned }
  if (!findHeader(text, namesIn(choice))) return fromKept
  // A provider's own reference can stand in a column of that name.
  if (kept && !/\bN[0-9A-F]{19}\b/i.test(text)) return fromKept
  for (const column of OPTIONAL_COLUMNS) {
    const name = layout.results[column]
    if (name !== undefined && findHeader(text, [key, status, name])) choice[column] = name
  }
  return { choice, isTemplate: true }
}

interface Plan {
  choice: ReplyChoice
  eachRow: EachRow
}

function plan(
  text: string,
  known: ReplyChoice | undefined,
  given: Partial<ReplyChoice>,
  day: string | undefined,
): Plan | ReplyQuestion {
  const isOtherStatus = given.status !== undefined && plainName(given.status) !== plainName(known?.status ?? '')
  const chosen = { ...(isOtherStatus ? {} : withoutUndefined(known ?? {})), ...given }
  const found = chosen.key && chosen.status ? findHeader(text, namesIn(chosen)) : null
  const dialect: Dialect | null = found ?? guessHeader(text)
  if (!dialect)
    throw new Refusal('no-column', "this is no table with a header: give the provider's results as CSV or .xlsx")
  const columns = sampleColumns(text, dialect)
  const draft = { ...suggestColumns(columns), ...chosen }
  const ask = (about: ReplyQuestion['about'], message: string): ReplyQuestion => ({
    about,
    message,
    columns,
    choice: draft,
  })

  const missing = namesIn(chosen).find(name => !columns.some(column => plainName(column.name) === plainName(name)))
  if (missing !== undefined) return ask('columns', `the file has no column "${excerpt(missing)}"`)
  const { matchBy, key } = chosen
  const { status, paid = [], refused = [] } = draft
  if (!matchBy || !key || !status)
    return ask(
      'columns',
      "choose the column with our reference, the phone or account, or the person's ID, and the column with the status",
    )
  if (paid.length + refused.length === 0)
    return ask('words', `say which words of "${status}" mean paid, and which mean refused`)
  const choice: ReplyChoice = { ...draft, matchBy, key, status, paid, refused }
  requireDistinctWords(choice)
  const names = Object.fromEntries(OPTIONAL_COLUMNS.map(column => [column, choice[column] || undefined]))
  const eachRow = replyRows(text, dialect, { ...names, key, status })
  if (matchBy === 'reference') return { choice, eachRow }

  if (!choice.date && day === undefined)
    return ask(
      'day',
      'a phone or ID does not tell one payout from another: choose the column with the date, or say on which day the provider made these payments',
    )
  try {
    choice.dates = dateOrder(eachRow, given.dates ?? choice.dates)
  } catch (error) {
    if (!(error instanceof Refusal) || error.code !== 'ambiguous-date') throw error
    const message = `${error.details['problem']}: say whether dates begin with the day or the month`
    return { ...ask('columns', message), isAboutDates: true }
  }
  return {
    choice,
    eachRow: visit =>
      eachRow(row => visit({ ...row, date: choice.date ? dayIn(row.date, choice.dates ?? null) : (day ?? '') })),
  }
}

const EXCEL_DAYS_TO_1970 = 25_569

/** Empty if the text is no day. */
function dayIn(text: string, order: DateOrder | null): string {
  // A cell without its format has Excel's count of days.
  if (/^[4-6]\d{4}([.,]\d+)?$/.test(text)) return formatDay(Number(text.slice(0, 5)) - EXCEL_DAYS_TO_1970)
  const read = readDate(latinDigits(text.normalize('NFKC')), order)
  return read?.kind === 'day' ? formatDay(read.position) : ''
}

/** The same list and purpose give the same references in a new ledger, so last year's file has them too. */
function sinceSending(match: Match, sentAt: string, { dates }: ReplyChoice): Match {
  const first = firstDay(sentAt)
  const orders = dates ? [dates] : (['dmy', 'mdy'] as const)
  return (row, status) => {
    const target = match(row, status)
    const days = orders.map(order => dayIn(row.date, order)).filter(Boolean)
    return typeof target !== 'string' && days.length > 0 && days.every(day => day < first) ? 'earlier' : target
  }
}

function requireDistinctWords({ paid, refused, returned = [] }: ReplyChoice): void {
  const words = [paid, refused, returned].flatMap(list => [...new Set(list.map(plainWord))])
  const wrong = words.find((word, place) => word === '' || words.indexOf(word) < place)
  if (wrong === undefined) return
  const problem = wrong === '' ? 'an empty status is always unknown' : `"${wrong}" can have only one meaning`
  throw inputError('bad-words', `${problem}: correct the words for paid and refused`)
}

/** What the file's own dates show comes before what was chosen for earlier files. @throws Refusal `ambiguous-date` */
function dateOrder(eachRow: EachRow, chosen: ReplyChoice['dates']): ReplyChoice['dates'] {
  const cells = new Map<string, { date: string; line: number }>()
  eachRow(({ date, line }) => {
    const [day] = /^\d{1,2}[-/.]\d{1,2}[-/.]\d{4}/.exec(date) ?? []
    if (day !== undefined && !cells.has(day)) cells.set(day, { date: day, line })
  })
  try {
    return dateOrderOf([...cells.values()]) ?? chosen
  } catch (error) {
    if (chosen) return chosen
    throw error
  }
}

function take(store: Store, number: number, bytes: Uint8Array, { choice, eachRow }: Plan, hasNewWords: boolean): Taken {
  const { currency, sentAt } = importOf(store, number)
  const { matchBy } = choice
  const amounts = choice.amount ? amountReader(currency, true) : null
  const matching =
    matchBy === 'reference'
      ? { match: sinceSending(byReference(store, number), sentAt ?? '', choice), source: sourceOf(bytes) }
      : byPayee(store, { number, matchBy, eachRow, isDated: Boolean(choice.date), amounts })
  const taken = takeReply(store, { number, currency, eachRow, words: choice, hasNewWords, amounts, ...matching })
  if (taken.answered > 0) return taken
  const { earlier, ambiguous } = taken
  const names = matchBy !== 'reference' && choice.amount ? [choice.key, choice.amount] : [choice.key]
  const compared = names.map(name => `"${excerpt(name)}"`).join(' and ')
  const why = [
    ...(earlier.length > 0 ? [`rows of earlier payments: ${earlier.length}`] : []),
    ...(ambiguous.length > 0
      ? [`rows that have no readable date or fit another payment too: ${ambiguous.length}`]
      : []),
  ]
  throw new Refusal(
    'no-match',
    `no row is clearly about import ${number} by ${compared}${why.length > 0 ? ` (${why.join('; ')})` : ''}: ${ambiguous.length > 0 ? 'ask the provider, and let two people decide: open the payment on the desk, or see decisions.csv in the manual' : 'look whether these are the results of another import'}`,
  )
}
