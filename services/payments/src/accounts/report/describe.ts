import { unscaleDecimal } from '@nexus/kit/decimal'
import { refusal } from '@nexus/kit/refusal'
import type { Store } from '@nexus/runtime/database/sqlite'
import { currencyDecimals } from '../../formats/currency.ts'
import { requireDay } from '../../formats/day.ts'
import { add, roundHalfUp, whole } from '../../formats/fraction.ts'
import { personKey, plainText } from '../../formats/same-person.ts'
import { importFees, type StatedFees } from '../../store/fees.ts'
import { eachPayment, type ImportRow, importOf } from '../../store/ledger.ts'
import { type Converter, openConverter, type Rate } from '../../store/rates.ts'
import { type AdoptedRules, rulesHistory } from '../../transfers/rules/adopt.ts'
import { FIGURES, type FigureName, paidTwiceIn, tallyImport } from '../../transfers/tally.ts'
import { cashNotes } from './cash.ts'
import { type Breakdown, countPeople, type Traits } from './people.ts'
import { type ScreeningRecord, screeningRecord } from './screening.ts'

export interface ReportRequest {
  import?: number | undefined
  purpose?: string | undefined
  /** The first day, and the day after the last, on which imports were sent (or approved, if they are not sent yet). */
  from?: string | undefined
  to?: string | undefined
  /** The donor's. */
  currency?: string | undefined
  /** By the people's IDs: see `readTraits`. */
  traits?: ReadonlyMap<string, Traits> | undefined
  at: string
}

/** Amounts are decimal text. Null always means unknown. */
export interface Figure {
  payments: number | null
  amount: string | null
  /** In the donor's currency. */
  converted: string | null
}

export interface Total {
  currency: string
  figures: Record<FigureName, Figure>
  /** Those that were charged in this currency. */
  fees: string | null
}

export interface ImportReport {
  number: number
  purpose: string
  provider: string
  currency: string
  /** Whose exchange rate counts: the day it was sent, or else approved. */
  day: string
  importedBy: string
  importedAt: string
  /** The AI agent that prepared it. */
  agent: string | null
  approvedBy: string
  approvedAt: string
  sentAt: string | null
  erasedAt: string | null
  rulesHash: string | null
  /** Null if nobody was screened. */
  screening: ScreeningRecord | null
  /** Null if it is unknown or not needed. */
  rate: Rate | null
  figures: Record<FigureName, Figure>
  fees: {
    /** Whether `known` is all of them. */
    isComplete: boolean
    known: { amount: string; currency: string }[]
    /** Payments whose fee nobody named. */
    missing: number | null
    converted: string | null
    stated: Omit<StatedFees, 'amount' | 'currency'> | null
  }
}

export interface LedgerReport {
  version: 1
  madeAt: string
  scope: { import: number | null; purpose: string | null; from: string | null; to: string | null }
  /** The donor's currency. */
  currency: string | null
  rounding: string
  /** Different people, by their ID. */
  peoplePaid: number | null
  /** Only with `traits`, and while no import is erased. */
  people?: Breakdown[]
  /** The IDs of payments that replaced another, where both were paid. */
  paidTwice: { payment: string; earlier: string }[]
  /** Cash that cells paid twice or cannot account for, and open complaints. */
  cashNotes: string[]
  /** One for each currency. */
  totals: Total[]
  /** In the donor's currency. Null without one. */
  converted: Record<FigureName | 'fees', string | null> | null
  imports: ImportReport[]
  /** Every rate that was used. */
  rates: Rate[]
  rules: Omit<AdoptedRules, 'text' | 'file'>[]
}

const ROUNDING =
  "Each figure of an import is converted at the rate of its day, and rounded half up to the currency's smallest unit. Totals add the rounded figures."

/** INV-PAY-42: the one description of what a ledger paid, for a donor. It has nothing of any payee. @throws NexusError `nothing-to-report` */
export function describeLedger(store: Store, request: ReportRequest): LedgerReport {
  const currency = request.currency?.toUpperCase() || null
  if (currency !== null) currencyDecimals(currency)
  return store.atomically(() => {
    const rates = openConverter(store)
    const imports = importsIn(store, request).map(one => describeImport(store, one, currency, rates))
    const converted = (name: FigureName | 'fees', some: readonly ImportReport[]) =>
      currency &&
      sumDecimals(
        currency,
        some.map(one => (name === 'fees' ? one.fees : one.figures[name]).converted),
      )
    const hashes = new Set(imports.map(({ rulesHash }) => rulesHash))
    return {
      version: 1,
      madeAt: request.at,
      scope: {
        import: request.import ?? null,
        purpose: request.purpose || null,
        from: request.from || null,
        to: request.to || null,
      },
      currency,
      rounding: ROUNDING,
      peoplePaid: countPeoplePaid(store, imports),
      ...(request.traits &&
        imports.every(({ erasedAt }) => erasedAt === null) && {
          people: countPeople(listPeoplePaid(store, imports), request.traits),
        }),
      paidTwice: imports.flatMap(({ number }) => paidTwiceIn(store, number)),
      cashNotes: imports.flatMap(({ number }) => cashNotes(store, number, request.at)),
      totals: totalsByCurrency(imports, converted),
      converted: currency === null ? null : byName([...FIGURES, 'fees'], name => converted(name, imports)),
      imports,
      rates: rates.used(),
      rules: rulesHistory(store)
        .filter(({ hash }) => hashes.has(hash))
        .map(({ hash, sentences, adoptedBy, adoptedAt }) => ({ hash, sentences, adoptedBy, adoptedAt })),
    }
  })
}

const dayOf = ({ sentAt, approvedAt }: ImportRow): string => (sentAt ?? approvedAt ?? '').slice(0, 10)

function importsIn(store: Store, { import: number, purpose, from, to }: ReportRequest): ImportRow[] {
  for (const day of [from, to]) if (day) requireDay(day)
  if (number !== undefined) importOf(store, number)
  const found = store
    .all<ImportRow>('SELECT * FROM imports WHERE approvedAt IS NOT NULL ORDER BY number')
    .filter(one => number === undefined || one.number === number)
    .filter(one => !purpose || plainText(one.purpose) === plainText(purpose))
    .filter(one => (!from || dayOf(one) >= from) && (!to || dayOf(one) < to))
  if (found.length > 0) return found
  throw refusal('nothing-to-report', 'no approved import has this number, purpose or period', {}, [
    { name: 'showImports', value: true },
  ])
}

function describeImport(store: Store, row: ImportRow, donor: string | null, rates: Converter): ImportReport {
  const { number, purpose, currency, importedBy, importedAt, agent, sentAt, erasedAt, rulesHash } = row
  const day = dayOf(row)
  const convert = (amounts: Iterable<readonly [string, bigint]>): string | null => {
    if (donor === null) return null
    let total = whole(0n)
    for (const [from, units] of amounts) {
      const value = units === 0n ? whole(0n) : rates.convert(units, from, donor, day)
      if (!value) return null
      total = add(total, value)
    }
    return decimalText(roundHalfUp(total), donor)
  }
  const tally = erasedAt === null ? tallyImport(store, number) : null
  const { sums, missing, stated } = importFees(store, number, currency)
  const isComplete = stated !== null || (tally !== null && missing === 0)
  return {
    number,
    purpose,
    provider: importOf(store, number).layout.title,
    currency,
    day,
    importedBy,
    importedAt,
    agent,
    approvedBy: row.approvedBy ?? '',
    approvedAt: row.approvedAt ?? '',
    sentAt,
    erasedAt,
    rulesHash,
    screening: screeningRecord(store, number),
    rate: donor === null || donor === currency ? null : rates.rateOn(currency, donor, day),
    figures: byName(FIGURES, name => {
      if (!tally) return { payments: null, amount: null, converted: null }
      const { payments, units } = tally[name]
      return { payments, amount: decimalText(units, currency), converted: convert([[currency, units]]) }
    }),
    fees: {
      isComplete,
      known: [...sums]
        .filter(([, units]) => units > 0n || (isComplete && sums.size === 1))
        .map(([of, units]) => ({ amount: decimalText(units, of), currency: of })),
      missing: tally && missing,
      converted: isComplete ? convert(sums) : null,
      stated: stated && { source: stated.source, statedBy: stated.statedBy, statedAt: stated.statedAt },
    },
  }
}

function totalsByCurrency(
  imports: readonly ImportReport[],
  converted: (name: FigureName, some: readonly ImportReport[]) => string | null,
): Total[] {
  const fees = imports.flatMap(one => one.fees.known)
  return [...new Set([...imports, ...fees].map(({ currency }) => currency))].map(currency => {
    const own = imports.filter(one => one.currency === currency)
    const figures = byName(FIGURES, name => {
      const all = own.map(one => one.figures[name])
      const isKnown = all.every(({ payments }) => payments !== null)
      return {
        payments: isKnown ? all.reduce((count, { payments }) => count + (payments ?? 0), 0) : null,
        amount: sumDecimals(
          currency,
          all.map(({ amount }) => amount),
        ),
        converted: converted(name, own),
      }
    })
    const charged = fees.filter(fee => fee.currency === currency).map(({ amount }) => amount)
    return { currency, figures, fees: own.every(one => one.fees.isComplete) ? sumDecimals(currency, charged) : null }
  })
}

function countPeoplePaid(store: Store, imports: readonly ImportReport[]): number | null {
  if (imports.some(({ erasedAt }) => erasedAt !== null)) return null
  if (imports.length === 1) return imports[0]?.figures.paid.payments ?? null // an import has each person once
  return listPeoplePaid(store, imports).size
}

function listPeoplePaid(store: Store, imports: readonly ImportReport[]): Set<string> {
  const people = new Set<string>()
  for (const { number } of imports)
    for (const { person, state } of eachPayment(store, number, { columns: 'row, person, state' }))
      if (state === 'paid') people.add(personKey(person))
  return people
}

const decimalText = (units: bigint, currency: string): string => unscaleDecimal(units, currencyDecimals(currency))

/** Unknown if any part is. The parts have all decimals of the currency. */
function sumDecimals(currency: string, amounts: readonly (string | null)[]): string | null {
  let units = 0n
  for (const amount of amounts) {
    if (amount === null) return null
    units += BigInt(amount.replace('.', ''))
  }
  return decimalText(units, currency)
}

const byName = <K extends string, V>(names: readonly K[], value: (name: K) => V): Record<K, V> =>
  Object.fromEntries(names.map(name => [name, value(name)])) as Record<K, V> // it has each name
