import { randomUUID } from 'node:crypto'
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { readAccount, readPhone } from '@nexus/kit/destination'
import { writeFileDurably } from '@nexus/kit/durable'
import { readLimited } from '@nexus/kit/read-file'
import type { Store } from '@nexus/runtime/database/sqlite'
import { isBic, storedIbanProblem } from '../../formats/iso20022/iban.ts'
import { readPayee } from '../../formats/iso20022/payee.ts'
import { isBank, paysPhones, paysVouchers, type Template } from '../../formats/template.ts'
import type { Payee } from '../../people/vault/types.ts'
import { importOf, type Payment } from '../../store/ledger.ts'
import { templateProvider } from '../connections/provider-kind.ts'
import { transfersText } from '../iso20022/transfers.ts'
import { fileText } from '../send.ts'
import { type Exchange, lastPart, type ProviderAnswers, providerAnswers } from './provider-answers.ts'
import type { Rail, Transfer } from './rail.ts'

export { answerFolderMigration } from '../../store/tables/bridge.ts'
export {
  answerFilesMigration,
  answerVersionsMigration,
  type Exchange,
  type ProviderAnswers,
} from './provider-answers.ts'

/** As orders name it. */
export const railOf = (template: Template): string =>
  isBank(template) ? 'iso20022' : paysVouchers(template) ? 'cash' : 'spreadsheet'

const FOLDER_ID = '.folder-id'

/** Whether the files of this database lay in another folder, such as that of a computer that is gone. From then on, they lie in this one. */
function isOtherFolder(store: Store, folder: string): boolean {
  const file = path.join(folder, FOLDER_ID)
  if (!existsSync(file)) {
    mkdirSync(folder, { recursive: true, mode: 0o700 })
    writeFileSync(file, randomUUID(), { mode: 0o600, flush: true })
  }
  const id = readLimited(file).toString()
  const known = store.get<{ id: string }>('SELECT id FROM answer_folder')
  if (known?.id === id) return false
  store.run('DELETE FROM answer_folder')
  store.run('INSERT INTO answer_folder (id) VALUES (?)', id)
  return known !== undefined
}

type Assigned = Required<Parameters<ProviderAnswers['expect']>[0]>

/**
 * Pays by files: ISO 20022 for a bank, or the spreadsheet of a provider of mobile money.
 * @param keep stores new payments, for a store that is only a view
 */
export function fileRail(store: Store, exchange: Exchange, keep?: (payments: Assigned[]) => void): Rail {
  const { template, folder } = exchange
  const answers = providerAnswers(store, exchange)
  const maxPayments = isBank(template) ? template.maxPayments : template.file.maxRows
  const takesNumberOnce = templateProvider(template)?.takesNumberOnce

  /** New payments get a file, by its number, before it exists. So the same file is written again after a stop. */
  const assign = (transfers: readonly Transfer[]) =>
    store.atomically(() => {
      const fresh = transfers.filter(({ id }) => !store.get('SELECT id FROM payments WHERE id = ?', id))
      let part = lastPart(store)
      const assigned = (takesNumberOnce ? separateRepeats(fresh) : [fresh]).flatMap(group =>
        group.map(({ id, payee, amount }, place) => {
          if (place % maxPayments === 0) part++
          return { id, amount, country: isBank(template) ? payee.to.slice(0, 2) : '', part }
        }),
      )
      if (keep) keep(assigned)
      else for (const payment of assigned) answers.expect(payment)
    })

  return {
    name: railOf(template),
    currency: template.currency,
    refresh: answers.refresh,
    ask: answers.ask,
    // A file of which the provider has said anything has arrived. It knows copies of the others, or is asked before it gets them.
    lost: () =>
      isOtherFolder(store, folder)
        ? store
            .all<{ id: string }>(
              `SELECT id FROM payments WHERE part NOT IN
               (SELECT part FROM payments JOIN payment_answers ON payment = id WHERE part IS NOT NULL)`,
            )
            .map(({ id }) => id)
        : [],
    check(payee) {
      const read = readDestination(payee, template)
      return 'problem' in read ? read.problem : null
    },
    async send(transfers) {
      for (const group of Map.groupBy(transfers, ({ isHeld }) => isHeld === true).values()) assign(group)
      const byId = new Map(transfers.map(transfer => [transfer.id, transfer]))
      const parts = new Set(
        transfers.map(({ id }) => store.get<Payment>('SELECT * FROM payments WHERE id = ?', id)?.part ?? 0),
      )
      for (const part of parts) {
        const known = store.all<Payment>('SELECT * FROM payments WHERE part = ? ORDER BY row', part)
        const payments = known.flatMap(payment => {
          const transfer = byId.get(payment.id)
          if (!transfer) return []
          // INV-PAYEE-2: the amount is the signed order's, whatever the book says.
          const { id, payee, amount } = transfer
          return { ...payment, ...payee, id, amount: `${amount}`, destination: payee.to }
        })
        const [first] = payments
        // Somebody was erased from the vault since: another file than the first one could pay the others twice.
        if (!first || payments.length < known.length) continue
        const { layout, purpose } = importOf(store, first.import) // as it was when it was sent first
        const sentAt = byId.get(first.id)?.sentAt ?? ''
        const write = (form: Template) =>
          isBank(form)
            ? transfersText({ settings: form, purpose, sentAt, payments })
            : fileText(form, purpose, payments)
        const text = write(layout)
        // Others can write a book, and a layout can put any number into the phone's column.
        const isAltered = keep !== undefined && text !== write(template)
        // The provider is asked about the files in `sent/`, and never gets them.
        const isHeld = isAltered || payments.some(({ id }) => byId.get(id)?.isHeld)
        const name = `${isHeld ? `sent/held-${first.id}` : `in/payments-${part}`}.${isBank(layout) ? 'xml' : 'csv'}`
        exchange.beforeFile?.(payments)
        await writeFileDurably(path.join(folder, name), new TextEncoder().encode(text), 0o600)
      }
    },
  }
}

/** Groups without a number twice: the first payment to each number, then each second one, and so on. Two payments are never merged. */
function separateRepeats(transfers: readonly Transfer[]): Transfer[][] {
  const counts = new Map<string, number>()
  const groups = Map.groupBy(transfers, ({ payee: { to }, isHeld }) => {
    if (isHeld) return 0 // its file never leaves
    const count = counts.get(to) ?? 0
    counts.set(to, count + 1)
    return count
  })
  return [...groups.values()]
}

function readDestination({ name, to, bank, town, country }: Payee, template: Template) {
  const code = isBic(bank) ? { bic: bank } : { bic: '', clearing: bank }
  if (isBank(template)) return readPayee({ name, account: to, town, country, ...code }, template, storedIbanProblem)
  return paysPhones(template) ? readPhone(to, template.country) : readAccount(to, template.file.accountLength)
}
