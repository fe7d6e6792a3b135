import { plainName } from '@nexus/kit/tables/dialect'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { ColumnSample, Columns } from './table.ts'

export const MATCH_BY = ['reference', 'number', 'person'] as const

/** Columns are named as in the header. In a request, an empty name says that there is no such column. */
export interface ReplyChoice extends Columns {
  /** What the column `key` has: our ID of the payment, the phone or account, or the person's ID. */
  matchBy: (typeof MATCH_BY)[number]
  paid: string[]
  refused: string[]
  returned?: string[] | undefined
  /** Whether 03/04/2026 begins with the day or the month. */
  dates?: 'dmy' | 'mdy' | undefined
}

/** The newest first. */
export const keptChoices = (store: Store, provider: string): ReplyChoice[] =>
  store
    .all<{ choice: string }>('SELECT choice FROM reply_choices WHERE provider = ? ORDER BY number DESC', provider)
    .map(({ choice }) => JSON.parse(choice) as ReplyChoice) // written by `keepChoice`

export function keepChoice(store: Store, provider: string, choice: ReplyChoice, by: string, at: string): void {
  const text = JSON.stringify(choice)
  if (JSON.stringify(keptChoices(store, provider)[0]) === text) return
  store.run(
    'INSERT INTO reply_choices (provider, choice, chosenBy, chosenAt) VALUES (?, ?, ?, ?)',
    provider,
    text,
    by,
    at,
  )
}

const USUAL_NAMES = {
  status: /^((transaction|payment) )?(status|state|result)$|^(statut|état|estado|résultat|resultado|الحالة)$/,
  amount: /^(amount|withdrawn|paid out|montant|monto|importe|المبلغ)( \(\w+\))?$/,
  fee: /^((transaction )?(fees?|charges?)|frais|comisión|الرسوم)( \(\w+\))?$/,
  date: /^((transaction|payment|completion|value) )?(date|time|timestamp|date.time)$|^(fecha|التاريخ)$/,
  reason: /^((failure )?reason|error|motif|motivo|السبب)$/,
  receipt: /^(receipt( no\.?| number)?|transaction id|reçu|recibo)$/,
}
const USUAL_KEYS = {
  number: /phone|msisdn|mobile|account|iban|t[ée]l[ée]|compte|celular|الهاتف/,
  person: /^((person|household|beneficiary|member|national) )?id$/,
}

/** A column that the template of a reply does not name, if only one has a usual name. */
export function usualColumn(header: readonly string[], column: 'fee' | 'receipt'): string | undefined {
  const found = header.filter(name => USUAL_NAMES[column].test(plainName(name)))
  return found.length === 1 ? found[0] : undefined
}

/** The columns that have a usual name, where only one has it. No status word is ever guessed. */
export function suggestColumns(columns: readonly ColumnSample[]): Partial<ReplyChoice> {
  const only = (found: readonly ColumnSample[]) => (found.length === 1 ? found[0]?.name : undefined)
  const named = (usual: RegExp) => only(columns.filter(({ name }) => usual.test(plainName(name))))
  const keys = {
    reference: only(columns.filter(({ samples }) => samples.some(text => /\bN[0-9A-F]{19}\b/i.test(text)))),
    number: named(USUAL_KEYS.number),
    person: named(USUAL_KEYS.person),
  }
  const matchBy = MATCH_BY.find(one => keys[one] !== undefined)
  const found = Object.entries(USUAL_NAMES).map(([column, usual]) => [column, named(usual)])
  return { ...(matchBy && { matchBy, key: keys[matchBy] }), ...Object.fromEntries(found.filter(([, name]) => name)) }
}
