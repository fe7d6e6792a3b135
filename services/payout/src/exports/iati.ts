/** A donor's report as one activity of IATI 2.03. Money is summed by day, and no transaction names a person or an account. */
import { scaleDecimal, trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import { escaped } from '@nexus/kit/markup'
import { UNKNOWN } from '../report/facts.ts'
import type { Report } from '../report/report.ts'
import type { IatiActivity, IatiOrganisation } from './iati-activity.ts'

const TransactionType = { incomingFunds: 1, outgoingCommitment: 2, disbursement: 3, expenditure: 4 } as const
const ACCOUNTABLE_ROLE = 2
/** Funding and implementing. */
const ROLES = { funder: 1, recipient: 4 } as const
const ACTUAL_START = 2
const OUTPUT_RESULT = 1
const UNIT_MEASURE = 1
const PERCENT_MEASURE = 2
/** Enough for each token. */
const DECIMALS = 36

/**
 * By the `what` of a report's row. Incoming funds less disbursements and expenditure equal the change of what the pools hold.
 * A list's payments to its households are left out, because the payment to the list counts already.
 */
const MOVEMENTS: Readonly<Record<string, [type: keyof typeof TransactionType, sign: bigint, text: string]>> = {
  deposit: ['incomingFunds', 1n, 'Capital put into pools'],
  'capital returned': ['incomingFunds', -1n, 'Capital and earnings returned to depositors'],
  'subsidy budget': ['incomingFunds', 1n, "Sponsors' budgets for premiums"],
  'budget returned': ['incomingFunds', -1n, 'Unspent budgets returned to sponsors'],
  premium: ['incomingFunds', 1n, 'Premiums paid by buyers'],
  subsidy: ['incomingFunds', -1n, 'Premiums paid by buyers'],
  refund: ['incomingFunds', -1n, 'Premiums returned for cancelled covers'],
  repayment: ['incomingFunds', 1n, 'Repayments to pools'],
  compensation: ['incomingFunds', 1n, 'Compensation received for holders'],
  'payout due': ['outgoingCommitment', 1n, 'Payout due'],
  'to a holder': ['disbursement', 1n, 'Paid to holders of covers'],
  'to a group': ['disbursement', 1n, 'Paid to holders of covers'],
  'to a list of households': ['disbursement', 1n, 'Paid to lists of households'],
  'premium share paid': ['expenditure', 1n, 'Commissions and other premium shares'],
}

/** XML 1.0 has no way to write these characters. */
const NOT_XML = /[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu
const xmlText = (value: string | number | boolean) => escaped(`${value}`.replace(NOT_XML, '\ufffd'))

type Lines = string[]

/** @param content a text, which is escaped, or child elements */
function element(
  name: string,
  attributes: Record<string, string | number | boolean | undefined>,
  content: string | Lines[] = '',
): Lines {
  const pairs = Object.entries(attributes).map(([key, value]) =>
    value === undefined ? '' : ` ${key}="${xmlText(value)}"`,
  )
  const start = `<${name}${pairs.join('')}`
  if (typeof content !== 'string') return [`${start}>`, ...content.flat().map(line => `  ${line}`), `</${name}>`]
  return [content === '' ? `${start}/>` : `${start}>${xmlText(content)}</${name}>`]
}

const narrative = (text: string, language?: string) => [element('narrative', { 'xml:lang': language }, text)]

function sumByDay({ tables }: Report, { currencies }: IatiActivity) {
  const sums = new Map<string, { day: string; type: number; text: string; currency: string; units: bigint }>()
  for (const row of [tables.capital, tables.premiums, tables.payouts, tables.payments].flat()) {
    const { what, time, unit: token, amount, name, cover, place, reason } = row
    const movement = MOVEMENTS[`${what}`]
    if (!movement) continue
    const currency = currencies[`${token}`]
    if (currency === undefined)
      throw inputError(
        'bad-activity',
        `the activity names no currency for the token ${token}: add it to "currencies"`,
        { token },
      )
    const [type, sign, title] = movement
    const text = reason ? `${title}: ${name ?? `cover ${cover}`}, ${place}. Reason: ${reason}` : title
    const day = `${time}`.slice(0, 10)
    const key = `${day} ${currency} ${text}`
    const units = (sums.get(key)?.units ?? 0n) + sign * scaleDecimal(`${amount}`, DECIMALS)
    sums.set(key, { day, type: TransactionType[type], text, currency, units })
  }
  return [...sums.values()].filter(({ units }) => units !== 0n).sort((a, b) => a.day.localeCompare(b.day))
}

function participants({ tables }: Report, activity: IatiActivity, side: keyof typeof ROLES): Lines[] {
  const accounts = new Set(tables.covers.flatMap(row => (row[side] ? `${row[side]}`.split(' ') : [])))
  const named = activity[side]
  const all: IatiOrganisation[] = named ? [named] : [...accounts].map(name => ({ name }))
  return all.map(({ ref, type, name }) =>
    element('participating-org', { ref, type, role: ROLES[side] }, narrative(name)),
  )
}

/** Each figure of the report is an indicator. */
function resultElement({ figures, period, lastBlock }: Report): Lines {
  const lastDay = new Date(Date.parse(period.to) - 1).toISOString().slice(0, 10)
  const indicators = figures.map(({ title, unit, value }) =>
    element('indicator', { measure: unit === '%' ? PERCENT_MEASURE : UNIT_MEASURE }, [
      element('title', {}, narrative(unit ? `${title} (${unit})` : title, 'en')),
      element('period', {}, [
        element('period-start', { 'iso-date': period.from.slice(0, 10) }),
        element('period-end', { 'iso-date': lastDay }),
        value === UNKNOWN ? [] : element('actual', { value }),
      ]),
    ]),
  )
  const title = `Computed from public records, as of block ${lastBlock.number} (${lastBlock.hash})`
  return element('result', { type: OUTPUT_RESULT }, [element('title', {}, narrative(title, 'en')), ...indicators])
}

/** @throws NexusError `bad-activity` if a token has no currency */
export function toIati(report: Report, activity: IatiActivity): string {
  const { reportingOrg, language = 'en', status = 2, humanitarian } = activity
  const { ref, type, name } = reportingOrg
  const transactions = sumByDay(report, activity).map(({ day, type: code, text, currency, units }) =>
    element('transaction', {}, [
      element('transaction-type', { code }),
      element('transaction-date', { 'iso-date': day }),
      element('value', { currency, 'value-date': day }, trimDecimal(unscaleDecimal(units, DECIMALS))),
      element('description', {}, narrative(text, 'en')),
    ]),
  )
  const { time } = report.lastBlock
  const root = element('iati-activities', { version: '2.03', 'generated-datetime': time }, [
    element('iati-activity', { 'last-updated-datetime': time, 'xml:lang': language, humanitarian }, [
      element('iati-identifier', {}, activity.identifier),
      element('reporting-org', { ref, type }, narrative(name)),
      element('title', {}, narrative(activity.title)),
      element('description', {}, narrative(activity.description)),
      element('participating-org', { ref, type, role: ACCOUNTABLE_ROLE }, narrative(name)),
      ...participants(report, activity, 'funder'),
      ...participants(report, activity, 'recipient'),
      element('activity-status', { code: status }),
      element('activity-date', { type: ACTUAL_START, 'iso-date': report.period.from.slice(0, 10) }),
      element('recipient-country', { code: activity.country, percentage: 100 }),
      element('sector', { vocabulary: 1, code: activity.sector, percentage: 100 }),
      ...transactions,
      resultElement(report),
    ]),
  ])
  return `<?xml version="1.0" encoding="UTF-8"?>\n${root.join('\n')}\n`
}
