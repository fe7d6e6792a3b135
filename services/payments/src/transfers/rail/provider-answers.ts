import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import path from 'node:path'
import { canonicalJson } from '@nexus/kit/canonical'
import { csvLines } from '@nexus/kit/csv'
import { writeFileDurably } from '@nexus/kit/durable'
import { Refusal } from '@nexus/kit/refusal'
import { tableText } from '@nexus/kit/tables/table-text'
import { isUndecodable } from '@nexus/kit/tables/text'
import type { Store } from '@nexus/runtime/database/sqlite'
import { isReason } from '../../formats/iso20022/reasons.ts'
import { chunksOf } from '../../formats/iso20022/xml.ts'
import { isBank, replyEncoding, type Template } from '../../formats/template.ts'
import { contradictionsIn, heardOf } from '../../store/heard.ts'
import type { Payment } from '../../store/ledger.ts'
import { verdictOf } from '../../store/verdict.ts'
import { explainFailure } from '../connections/failure.ts'
import { applyBankFile } from '../iso20022/results.ts'
import { takeDecisions } from '../replies/decisions.ts'
import { applyResults } from '../replies/results.ts'
import type { RailAnswer } from './rail.ts'

export { answerFilesMigration, answerVersionsMigration } from '../../store/tables/bridge.ts'

/** Where files are exchanged with a provider, and what they look like. */
export interface Exchange {
  template: Template
  /** The text that people read on their statements. */
  purpose: string
  /** Files for the provider are in `in/`, its answers in `out/`. `decisions.csv` has what two people found out themselves. */
  folder: string
  /** The approved account of a payment, to compare it with that on a statement. The database has none. */
  accountOf?: (payment: string) => string | undefined
  /** Finds a payment that a decision names by its account. */
  paymentFor?: (account: string) => string | undefined
  /** Told after each look at `decisions.csv` what in it cannot be used. */
  onDecisions?: (file: string, unusable: readonly string[]) => void
  /** Told after each look at `out/` which replies cannot be decoded. They stay there, and are read again. */
  onUnreadable?: (folder: string, problems: readonly string[]) => void
  /** Told of the payments of each file, before it is written. */
  beforeFile?: (payments: readonly Pick<Payment, 'id' | 'amount' | 'destination'>[]) => void
}

export interface ProviderAnswers {
  /** Makes a payment known, so that its answers are recognised. Safe to repeat. */
  expect(payment: { id: string; amount: bigint; country?: string; part?: number }): void
  refresh(): number
  ask(id: string): RailAnswer
}

const versionOf = (file: string): string => {
  const { size, ctimeNs } = statSync(file, { bigint: true })
  return `${size} ${ctimeNs}`
}

/** Files are numbered, and each payment is in one. */
export const lastPart = (store: Store): number =>
  store.get<{ last: number | null }>('SELECT max(part) AS last FROM payments')?.last ?? 0

/** A provider's answers, in a ledger without names and account numbers. */
export function providerAnswers(
  store: Store,
  { template, purpose, folder, accountOf, paymentFor, onDecisions, onUnreadable }: Exchange,
): ProviderAnswers {
  const layout = canonicalJson(template)
  const importNumber = (): number => {
    const found = store.get<{ number: number }>('SELECT number FROM imports WHERE template = ?', layout)
    if (found) return found.number
    store.run(
      `INSERT INTO imports (purpose, file, template, currency, importedBy, importedAt, sentAt) VALUES (?, 'chain', ?, ?, 'chain', '', '')`,
      ...[purpose, layout, template.currency],
    )
    return importNumber()
  }
  const outgoing = path.join(folder, 'out')
  const ending = isBank(template) ? /^[^.].*\.xml$/i : /^[^.].*\.(csv|xlsx)$/i
  const about = { accountOf: ({ id }: Payment) => accountOf?.(id), reasonOf: codeOf }
  /** @returns how many answers somebody has to look at */
  const take = (file: string): number => {
    if (isBank(template)) return applyBankFile(store, chunksOf(file), about).problemCount
    importNumber()
    // A changed template begins another import. The payments of both can be in one report.
    const bytes = readFileSync(file)
    const encoding = replyEncoding(template) ?? 'utf-8'
    tableText(bytes, encoding) // its refusal is about the file, and must not pass for one about an import
    const found = store.all<{ number: number }>('SELECT number FROM imports').flatMap(({ number }) => {
      try {
        return [new Set(applyResults(store, number, bytes, codeOf, encoding).unmatched)]
      } catch (error) {
        if (error instanceof Refusal) return [] // of another provider, or of another form
        throw error
      }
    })
    const [first] = found
    return first ? [...first].filter(row => found.every(rows => rows.has(row))).length : 1 // contradictions are counted below
  }
  /** Whether a file was read as it is now. */
  const isRead = (name: string, version: string): boolean => {
    const found = store.get<{ version: string }>('SELECT version FROM answer_files WHERE name = ?', name)
    if (found?.version === '') store.run('UPDATE answer_files SET version = ? WHERE name = ?', version, name)
    return found !== undefined && (found.version === '' || found.version === version)
  }
  const keepVersion = (name: string, version: string) =>
    store.run(
      'INSERT INTO answer_files (name, version) VALUES (?, ?) ON CONFLICT (name) DO UPDATE SET version = excluded.version',
      ...[name, version],
    )
  /** @returns how many problems there are, or 1 if it cannot be read: cut off, or still being written */
  const reading = (work: () => number, onRefused: (refusal: Refusal) => void): number => {
    try {
      return store.atomically(work)
    } catch (error) {
      if (!(error instanceof Refusal)) throw error
      onRefused(error)
      return 1
    }
  }
  function readDecisions(): number {
    const file = path.join(folder, 'decisions.csv')
    const unusable: string[] = []
    const note = (problem: string) => unusable.push(problem)
    const take = () => takeDecisions(store, readFileSync(file), codeOf, paymentFor, note).problems.length
    const problems = existsSync(file)
      ? reading(take, refusal =>
          note(isUndecodable(refusal) ? `${refusal.details['problem']}: save the table as CSV UTF-8` : refusal.message),
        )
      : 0
    onDecisions?.(file, unusable)
    return problems
  }
  return {
    expect({ id, amount, country = template.currency === 'EUR' ? 'DE' : '', part = lastPart(store) + 1 }) {
      const number = importNumber()
      store.run(
        `INSERT OR IGNORE INTO payments (id, import, row, person, name, destination, bank, amount, part, state)
         SELECT ?, ?, coalesce(max(row), 0) + 1, '', '', ?, '', ?, ?, 'sent' FROM payments WHERE import = ?`,
        ...[id, number, country && `${country}00`, `${amount}`, part, number],
      )
    },
    refresh() {
      let problems = 0
      const unreadable: string[] = []
      const names = existsSync(outgoing) ? readdirSync(outgoing).sort() : []
      for (const name of names) {
        if (!ending.test(name)) continue
        const file = path.join(outgoing, name)
        const version = versionOf(file) // before it is read: a change in between is read next time
        if (isRead(name, version)) continue
        problems += reading(
          () => {
            const found = take(file)
            // A file that names an unknown payment is read again: its order may not have been seen yet.
            if (found === 0) keepVersion(name, version)
            return found
          },
          refusal => isUndecodable(refusal) && unreadable.push(`${name}: ${refusal.details['problem']}`),
        )
      }
      onUnreadable?.(outgoing, unreadable)
      problems += readDecisions()
      return (
        problems + contradictionsIn(store).filter(id => store.get('SELECT id FROM payments WHERE id = ?', id)).length
      )
    },
    ask(id) {
      const verdict = verdictOf(heardOf(store, id))
      if (verdict === 'paid') return { kind: 'paid' }
      if (verdict !== 'unpaid') return { kind: 'unknown', isContradictory: verdict === 'contradiction' }
      const { reason = '' } = store.get<Payment>('SELECT * FROM payments WHERE id = ?', id) ?? {}
      return { kind: 'refused', reason }
    },
  }
}

/** Lists payments for a provider that is asked for each of them. Whoever only checks them has no file that was sent. */
export async function listPayments(folder: string, payments: readonly { id: string; amount: string }[]): Promise<void> {
  const text = csvLines([['paymentID', 'amount'], ...payments.map(({ id, amount }) => [id, amount])])
  await writeFileDurably(path.join(folder, 'sent', 'asked.csv'), new TextEncoder().encode(text), 0o600)
}

/** Of the reasons that a provider or people gave, only codes are kept: words can name the person. */
const codeOf = (reason: string): string => {
  const code = reason.match(/\b[A-Z]{2}(?:\d\d|[A-Z]{2})\b/g)?.find(isReason)
  return reason && (code ?? (explainFailure(reason).code || 'refused'))
}
