import path from 'node:path'
import { inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { attempt } from '@nexus/payments/store/ledger'
import { MATCH_BY } from '@nexus/payments/transfers/replies/choice'
import { adviceIn, type Reason } from '@nexus/payments/transfers/replies/reasons'
import {
  type ReplyApplied,
  type ReplyChoice,
  type ReplyQuestion,
  readReply,
} from '@nexus/payments/transfers/replies/replies'
import { encodingOption } from '../shared/encoding.ts'
import { type Input, oneOf, optional, optionalRepeated } from '../shared/fields.ts'
import { readBytes } from '../shared/files.ts'
import { emit } from '../shared/output.ts'
import { byField } from './fields.ts'
import {
  count,
  lines,
  MAX_BYTES,
  nameOf,
  now,
  reasonLines,
  statesText,
  type TrialOptions,
  withFileErrors,
  withLedgerOf,
} from './shared.ts'

const column = (help: string) => optional('column', help)

/** How to read a reply that is not in the template's form. */
export const replyOptions = {
  referenceColumn: column('Match rows by this column, which has our ID of the payment'),
  numberColumn: column('Match rows by this column, which has the phone or account'),
  personColumn: column("Match rows by this column, which has the person's ID"),
  statusColumn: column('Column with the status'),
  paid: optionalRepeated('word', 'A status that means paid. Columns and words are kept for this provider'),
  refused: optionalRepeated('word', 'A status that means refused. Other words mean unknown'),
  returned: optionalRepeated('word', 'A status that means paid and taken back (default: reversed)'),
  amountColumn: column('Column with the amount. For this and the next four, usual names are found, and "" means none'),
  feeColumn: column('Column with the fee'),
  dateColumn: column('Column with the day of the payment'),
  reasonColumn: column('Column with the reason of a refusal'),
  receiptColumn: column("Column with the provider's own number of the payment"),
  dates: optional('order', 'Whether 03/04/2026 begins with the day or the month', oneOf(['dmy', 'mdy'])),
  day: optional('date', 'When the provider paid, if you match by number or person and the file has no dates'),
  ...encodingOption,
  by: byField,
}
export type ReplyOptions = Input<typeof replyOptions> & TrialOptions

export function choiceIn(options: ReplyOptions): Partial<ReplyChoice> {
  const [matchBy, other] = MATCH_BY.filter(one => options[`${one}Column`] !== undefined)
  if (other) throw inputError('bad-option', `give --${matchBy}-column or --${other}-column, not both`)
  const choice = {
    matchBy,
    key: matchBy && options[`${matchBy}Column`],
    status: options.statusColumn,
    paid: options.paid,
    refused: options.refused,
    returned: options.returned,
    amount: options.amountColumn,
    fee: options.feeColumn,
    date: options.dateColumn,
    reason: options.reasonColumn,
    receipt: options.receiptColumn,
    dates: options.dates,
  }
  return Object.fromEntries(Object.entries(choice).filter(([, value]) => value !== undefined))
}

/** Reconciles an import with one table of its provider. */
export async function readReplyFile(number: number, file: string, options: ReplyOptions): Promise<void> {
  const { day, encoding, dryRun = false } = options
  const bytes = await readBytes(file, MAX_BYTES)
  const choice = choiceIn(options)
  const by = Object.keys(choice).length > 0 ? nameOf(options.by) : (options.by ?? '')
  const request = { number, bytes, encoding, by, at: now(), choice, day }
  const { outcome, advice } = withLedgerOf(options, store =>
    attempt(store, dryRun, () => ({
      outcome: withFileErrors(file, () => readReply(store, request)),
      advice: adviceIn(store, number),
    })),
  )
  if (outcome.kind === 'question') throw questionError(file, outcome.question)
  const { kind: _, paidTwice: _listed, ...applied } = outcome
  emit(options.json === true, { number, ...applied, dryRun }, () =>
    appliedText(number, path.basename(file), outcome, advice, dryRun),
  )
}

/** It names columns and status words, and no other cell: errors end up in logs. */
function questionError(file: string, { about, message, isAboutDates, columns, choice }: ReplyQuestion) {
  const names = columns.map(({ name }) => name)
  const words =
    about === 'words' ? columns.find(({ name }) => name.toLowerCase() === choice.status?.toLowerCase())?.words : null
  const quoted = (texts: readonly string[]) => texts.map(text => `"${printable(text)}"`).join(', ')
  const key = `--${choice.matchBy ?? 'number'}-column "${choice.key ?? 'NAME'}"`
  const advice = {
    columns: `Add options such as ${key} --status-column "${choice.status ?? 'NAME'}" --paid WORD --refused WORD. The columns are ${quoted(names)}`,
    words: `Add --paid WORD and --refused WORD${words ? `. It has ${quoted(words.map(({ word }) => word))}` : ''}`,
    day: `Add --date-column NAME, or --day such as 2026-05-04. The columns are ${quoted(names)}`,
  }
  const next = isAboutDates ? 'Add --dates dmy or --dates mdy' : advice[about]
  return inputError(about === 'columns' ? 'no-column' : `which-${about}`, `${file}: ${message}. ${next}`, {
    file,
    columns: names,
  })
}

const MAX_ROWS = 10
const MAX_PROBLEMS = 100
const rowsText = (all: readonly number[]): string =>
  `${all.length === 1 ? 'row' : 'rows'} ${all.slice(0, MAX_ROWS).join(', ')}${all.length > MAX_ROWS ? ` and ${all.length - MAX_ROWS} more` : ''}`

function appliedText(
  number: number,
  name: string,
  applied: ReplyApplied,
  advice: Reason[] | null,
  dryRun: boolean,
): string {
  const { states, unmatched, unanswered, earlier, ambiguous, contradictions, problems, unknownWords } = applied
  return lines(
    statesText(states),
    applied.choice !== null &&
      !applied.choice.amount &&
      'Amounts were not compared, so a fee or a reversal can pass for a payment: add --amount-column NAME',
    unanswered > 0 && `${count(unanswered, 'payment')} not in the results: unknown until the provider answers`,
    unknownWords.length > 0 && `Neither paid nor refused: ${unknownWords.map(word => `"${word}"`).join(', ')}`,
    unmatched.length > 0 && `Not of import ${number}: ${rowsText(unmatched)} of ${name}`,
    earlier.length > 0 && `Of an earlier payment: ${rowsText(earlier)} of ${name}`,
    ambiguous.length > 0 &&
      `Can be another payment to the same person: ${rowsText(ambiguous)} of ${name}. Ask the provider`,
    contradictions.length > 0 &&
      `Refused now, but paid before: ${rowsText(contradictions)} of ${name}. Ask the provider`,
    ...problems.slice(0, MAX_PROBLEMS),
    problems.length > MAX_PROBLEMS && `and ${problems.length - MAX_PROBLEMS} more`,
    ...reasonLines(advice ?? []),
    !advice &&
      (states.refused ?? 0) > 0 &&
      'Next: correct the numbers of those refused in the spreadsheet, and import it again',
    dryRun && 'Nothing was written',
  )
}
