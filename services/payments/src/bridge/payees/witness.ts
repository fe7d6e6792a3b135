/**
 * INV-PAYEE-4: a refusal makes room for another payment, and whoever writes the book could invent one there. So the bridge reads the provider's
 * files a second time, into a ledger beside them, and believes a refusal only if that ledger has it too.
 */
import { mkdirSync } from 'node:fs'
import path from 'node:path'
import { openStore, type Store } from '@nexus/runtime/database/sqlite'
import { isBank } from '../../formats/template.ts'
import { paymentFeesMigration } from '../../store/fees.ts'
import { heardDetailsMigration, heardMigration } from '../../store/heard.ts'
import { type History, ledgerHistory } from '../../store/history.ts'
import { ledgerMigrations, orClose, type Payment } from '../../store/ledger.ts'
import { answerFilesMigration, answerVersionsMigration, paymentIndexesMigration } from '../../store/tables/bridge.ts'
import { type Exchange, lastPart, providerAnswers } from '../../transfers/rail/provider-answers.ts'
import type { Rail } from '../../transfers/rail/rail.ts'

/** Applied in order; never edit one that was released. */
const migrations = [
  ...ledgerMigrations,
  answerFilesMigration,
  heardMigration,
  answerVersionsMigration,
  heardDetailsMigration,
  paymentFeesMigration,
  paymentIndexesMigration,
]

type Sent = Pick<Payment, 'id' | 'amount' | 'destination'>

const has = (store: Store, id: string): boolean => store.get('SELECT id FROM payments WHERE id = ?', id) !== undefined

/** @param book as the rail sees it */
export function openWitness(book: Store, exchange: Exchange) {
  mkdirSync(exchange.folder, { recursive: true, mode: 0o700 })
  const store = openStore(path.join(exchange.folder, '.answers.db'), migrations, { sharing: 'start' })
  const answers = providerAnswers(store, exchange)
  const isRefused = (id: string) => answers.ask(id).kind === 'refused'
  const forged = new Set<string>()

  /** Notes the payments of one file. */
  function expect(payments: readonly Sent[]): void {
    store.atomically(() => {
      const part = lastPart(store) + 1
      for (const { id, amount, destination } of payments.filter(one => !has(store, one.id)))
        answers.expect({
          id,
          part,
          amount: BigInt(amount),
          country: isBank(exchange.template) ? destination.slice(0, 2) : '',
        })
    })
  }

  // A new folder learns from the book what was sent, and never what was answered.
  orClose(store, () => {
    for (const { part } of book.all<{ part: number }>('SELECT DISTINCT part FROM transfers ORDER BY part'))
      expect(book.all<Sent>('SELECT id, amount, destination FROM payments WHERE part = ? ORDER BY row', part))
  })

  const [byBook, own] = [ledgerHistory(book), ledgerHistory(store)]
  const history: History = {
    ...byBook,
    isClosed: id => own.isClosed(id) || byBook.isClosed(id),
    refusalOf: own.refusalOf,
  }
  return {
    store,
    expect,
    history,
    has: (id: string): boolean => has(store, id),
    /** Whether the provider may have paid it, or may yet. */
    mayBePaid: (id: string): boolean => has(store, id) && !isRefused(id),
    /** Payments that only the book calls refused. */
    listForged: (): string[] =>
      [...forged].filter(
        id => !isRefused(id) && book.get("SELECT id FROM payments WHERE id = ? AND state = 'refused'", id),
      ),
    guardRail: (rail: Rail): Rail => ({
      ...rail,
      // A payment that the book has forgotten would get into a second file.
      send: transfers =>
        rail.send(transfers.map(one => (has(store, one.id) && !has(book, one.id) ? { ...one, isHeld: true } : one))),
      refresh() {
        const problems = rail.refresh()
        answers.refresh()
        return problems
      },
      ask(id) {
        const answer = rail.ask(id)
        if (answer.kind !== 'refused' || isRefused(id)) return answer
        forged.add(id)
        return { kind: 'unknown', isContradictory: true }
      },
    }),
    close: () => store.close(),
  }
}
export type Witness = ReturnType<typeof openWitness>
