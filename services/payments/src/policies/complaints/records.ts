/** The rows of complaints. Numbers, texts and answers are encrypted with the vault's key, and never reach the chain or the log. */
import { randomInt } from 'node:crypto'
import { fromHex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import type { SmsLanguage } from '@nexus/kit/sms-languages'
import type { Store, Value } from '@nexus/runtime/database/sqlite'
import type { Vault } from '../../people/vault/types.ts'
import { createCipher } from '../../store/encryption/cipher.ts'
import { decrypting, personal } from '../../store/encryption/personal.ts'
import { findSales } from '../premiums/sales.ts'

export const MAX_OPEN = 3
export const MAX_ANSWER = 400
export const IS_OPEN = 'reference NOT IN (SELECT reference FROM complaint_answers)'

export interface Received {
  phone: string
  text: string
  language: SmsLanguage
  /** Empty if her number has none. */
  sale: string
}
type Row = Omit<Received, 'text'> & { reference: string; words: string; madeAtMs: number }
type Answer = { number: number; answer: string; officer: string; answeredAtMs: number }

export interface Complaint extends Received {
  reference: string
  madeAtMs: number
  cover: string | null
  /** Her account on chain, or her group's. */
  holder: string | null
  /** Her ID in that group's lists. */
  member?: string
  policy?: string
  answers: Answer[]
}

export const noSuchComplaint = () =>
  inputError('no-such-complaint', 'no complaint has this reference: see the list of complaints')

/** A reference as somebody typed it, with or without its letter. */
export function parseReference(typed: string): string | null {
  const digits = /^C?(\d{7})$/i.exec(typed.replace(/[\s.-]/g, ''))?.[1]
  return digits ? `C${digits}` : null
}

export const countComplaints = (store: Store, where: string): number =>
  store.get<{ count: number }>(`SELECT count(*) AS count FROM complaints WHERE ${where}`)?.count ?? 0

export function openComplaintRecords(book: Store, vault: Pick<Vault, 'recipientKey'>) {
  const cipher = createCipher(fromHex(vault.recipientKey('\0complaints')), '')
  const store = decrypting(book, () => cipher)
  const seal = cipher.encryptText

  /** @param where SQL, which may end with an order and a limit */
  const find = (where: string, ...values: Value[]): Complaint[] =>
    store.all<Row>(`SELECT * FROM complaints WHERE ${where}`, ...values).map(({ words, ...row }) => {
      const { cover = null, holder = null, policy, member } = findSales(book, 'id = ?', row.sale)[0] ?? {}
      const answers = store.all<Answer>(
        'SELECT number, answer, officer, answeredAtMs FROM complaint_answers WHERE reference = ? ORDER BY number',
        row.reference,
      )
      return { ...row, text: words, cover, holder, ...(member && { member }), ...(policy && { policy }), answers }
    })
  const get = (reference: string): Complaint | undefined => find('reference = ?', reference)[0]
  const fromPhone = (phone: string) => find('phone = ?', seal(phone))

  return {
    find,
    get,
    fromPhone,
    /** Those about her policies, and those from her numbers that are about none. Newest first. */
    ofPerson(person: string, phones: readonly string[]): Complaint[] {
      const own = 'sale IN (SELECT id FROM sales WHERE policy IN (SELECT number FROM policies WHERE person = ?))'
      return [
        ...(person ? find(own, personal(book, person)) : []),
        ...[...new Set(phones)].flatMap(fromPhone).filter(({ sale }) => sale === ''),
      ].sort((a, b) => b.madeAtMs - a.madeAtMs)
    },
    /** The same open complaint again keeps its reference. @returns null if this number has too many open ones */
    add: ({ phone, text, language, sale }: Received, nowMs: number, maxOpen = MAX_OPEN): string | null =>
      store.atomically(() => {
        const words = text.replace(/\p{Cc}/gu, ' ')
        const open = fromPhone(phone).filter(({ answers }) => answers.length === 0)
        const same = open.find(one => one.text === words && one.sale === sale)
        if (same || open.length >= maxOpen) return same?.reference ?? null
        let reference = ''
        while (reference === '' || get(reference)) reference = `C${randomInt(1_000_000, 10_000_000)}`
        store.run(
          'INSERT INTO complaints VALUES (?, ?, ?, ?, ?, ?)',
          reference,
          seal(phone),
          seal(words),
          language,
          sale,
          nowMs,
        )
        return reference
      }),
    /** The same answer again is ignored. @throws NexusError `no-such-complaint` */
    answer: (reference: string, answer: string, officer: string, nowMs: number): void =>
      store.atomically(() => {
        if (!get(reference)) throw noSuchComplaint()
        store.run(
          'INSERT OR IGNORE INTO complaint_answers (reference, answer, officer, answeredAtMs) VALUES (?, ?, ?, ?)',
          reference,
          seal(answer),
          officer,
          nowMs,
        )
      }),
    remove: (reference: string): void =>
      store.atomically(() => {
        store.run('DELETE FROM complaint_answers WHERE reference = ?', reference)
        store.run('DELETE FROM complaints WHERE reference = ?', reference)
      }),
  }
}
