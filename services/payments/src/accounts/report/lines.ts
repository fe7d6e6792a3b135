import { scaleDecimal } from '@nexus/kit/decimal'
import { currencyDecimals, moneyText } from '../../formats/currency.ts'
import { rateText } from '../../store/rates.ts'
import { FIGURES, type FigureName } from '../../transfers/tally.ts'
import type { Figure, ImportReport, LedgerReport } from './describe.ts'
import { screeningText } from './screening.ts'

export const UNKNOWN = 'unknown'

export const FIGURE_TITLES: Record<FigureName, string> = {
  paid: 'Paid',
  refused: 'Refused',
  unknown: 'Result unknown',
  sent: 'Sent, no answer yet',
  approved: 'Not sent yet',
  owed: 'Still owed',
}

/** One row of a table of figures. Null is unknown; an empty text does not apply. */
export interface Line {
  title: string
  payments: string | null
  amount: string | null
  currency: string
  converted: string | null
}

/** The words and figures of a part of the report, which the page, the table and the command show alike. */
export interface Section {
  title: string
  import: number | null
  lines: Line[]
  facts: (readonly [string, string])[]
}

export const amountText = (amount: string | null, currency: string): string =>
  amount === null ? UNKNOWN : amount && moneyText(scaleDecimal(amount, currencyDecimals(currency)), currency)

export function reportTitle({ scope }: LedgerReport): string {
  const parts = [
    scope.purpose,
    scope.import !== null && `import ${scope.import}`,
    scope.from && `from ${scope.from}`,
    scope.to && `until before ${scope.to}`,
  ].filter(Boolean)
  return `Payments to people: ${parts.join(', ') || 'the whole ledger'}`
}

export const reportSections = (report: LedgerReport): Section[] => [
  totalSection(report),
  ...report.imports.map(one => importSection(report, one)),
  ...report.rules.map(({ hash, sentences, adoptedBy, adoptedAt }) => ({
    title: `Rules adopted by ${adoptedBy}, ${timeText(adoptedAt)}`,
    import: null,
    lines: [],
    facts: [['SHA-256', hash] as const, ...sentences.map(sentence => ['Rule', sentence] as const)],
  })),
]

const timeText = (at: string): string => `${at.slice(0, 16).replace('T', ' ')} UTC`

const figureLines = (figures: Record<FigureName, Figure>, currency: string, donor: string | null): Line[] =>
  FIGURES.map(name => {
    const { payments, amount, converted } = figures[name]
    const title = FIGURE_TITLES[name]
    return {
      title,
      payments: payments === null ? null : `${payments}`,
      amount,
      currency,
      converted: donor ? converted : '',
    }
  })

export const paidTwiceFacts = (paidTwice: LedgerReport['paidTwice']): [string, string][] =>
  paidTwice.map(({ payment, earlier }) => ['Paid twice', `one person got payments ${earlier} and ${payment}`])

export const peopleFacts = (people: LedgerReport['people'] = []): [string, string][] =>
  people.flatMap(({ by, groups, hidden }) =>
    [...groups, ...(hidden > 0 ? [{ name: 'hidden, to protect small groups', people: hidden }] : [])].map(
      (group): [string, string] => [`By ${by}: ${group.name}`, `${group.people}`],
    ),
  )

function totalSection({
  people,
  totals,
  converted,
  currency: donor,
  peoplePaid,
  paidTwice,
  cashNotes,
  rates,
  rounding,
  imports,
}: LedgerReport): Section {
  const isOne = totals.length === 1
  const lines = totals.flatMap(({ currency, figures, fees }) => [
    ...(imports.some(one => one.currency === currency) ? figureLines(figures, currency, donor) : []),
    { title: 'Fees', payments: '', amount: fees, currency, converted: converted && isOne ? converted.fees : '' },
  ])
  if (converted && !isOne)
    for (const name of [...FIGURES, 'fees'] as const) {
      const title = `${name === 'fees' ? 'Fees' : FIGURE_TITLES[name]}, all currencies`
      lines.push({ title, payments: '', amount: '', currency: '', converted: converted[name] })
    }
  return {
    title: 'Total',
    import: null,
    lines,
    facts: [
      ['People paid', peoplePaid === null ? UNKNOWN : `${peoplePaid}`],
      ...peopleFacts(people),
      ...paidTwiceFacts(paidTwice),
      ...cashNotes.map(note => ['Cash', note] as const),
      ...rates.map(rate => ['Rate', rateText(rate)] as const),
      ...(donor ? [['Rounding', rounding] as const] : []),
    ],
  }
}

function importSection({ currency: donor }: LedgerReport, one: ImportReport): Section {
  const { number, currency, fees, rate } = one
  const [only, other] = fees.known
  const isSingle = fees.isComplete && only && !other
  const feesLine = {
    title: 'Fees',
    payments: '',
    amount: isSingle ? only.amount : fees.isComplete ? '' : null,
    currency: isSingle ? only.currency : currency,
    converted: donor ? fees.converted : '',
  }
  const facts: [string, string | false | null][] = [
    ['Provider', one.provider],
    ['Prepared by', one.agent],
    ['Imported by', `${one.importedBy}, ${timeText(one.importedAt)}`],
    ['Approved by', `${one.approvedBy}, ${timeText(one.approvedAt)}`],
    ['Sent', one.sentAt === null ? 'not yet' : timeText(one.sentAt)],
    ['Erased', one.erasedAt && timeText(one.erasedAt)],
    ['Rules', one.rulesHash === null ? 'none' : `SHA-256 ${one.rulesHash}`],
    ['Screening', screeningText(one.screening)],
    ['Rate', donor && donor !== currency && (rate ? rateText(rate) : `${UNKNOWN} for ${one.day}`)],
    ['Fees', feesText(one)],
  ]
  return {
    title: `Import ${number}: ${one.purpose}`,
    import: number,
    lines: [...figureLines(one.figures, currency, donor), feesLine],
    facts: facts.flatMap(([name, text]) => (text ? [[name, text] as const] : [])),
  }
}

function feesText({ fees: { known, missing, stated, isComplete } }: ImportReport): string {
  const sums = known.map(({ amount, currency }) => amountText(amount, currency)).join(' and ')
  if (stated) return `${sums} (${stated.source}; stated by ${stated.statedBy})`
  if (isComplete) return `${sums}, by the provider's replies`
  if (!missing) return UNKNOWN
  return `${UNKNOWN} for ${missing} ${missing === 1 ? 'payment' : 'payments'}${sums && `; ${sums} for the others`}`
}
