/** Complaints by phone. Numbers, texts and answers are encrypted with the vault's key, and never reach the chain or the log. */
import { randomInt } from 'node:crypto'
import { fromHex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import type { Sms } from '@nexus/runtime/notify/sms'
import { createCipher } from '../encryption/cipher.ts'
import { decrypting } from '../personal.ts'
import type { SellerDeps } from '../premiums/deps.ts'
import { findSales } from '../premiums/sales.ts'
import { createVoice } from '../sms/phrases.ts'
import type { SmsLanguage } from '../sms/text.ts'

export { complaintsMigration } from '../book/bridge-tables.ts'

const MAX_OPEN = 3
const KEPT_MS = 365 * 86_400_000
const OPEN = 'reference NOT IN (SELECT reference FROM complaint_answers)'

interface Received {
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
  /** Her account on chain. */
  holder: string | null
  answers: Answer[]
}

export interface Complaints {
  /** The same open complaint again keeps its reference. @returns null if this number has too many open ones */
  add(complaint: Received): string | null
  list(): Complaint[]
  /** Each different answer is sent once. @throws NexusError `no-such-complaint` */
  answer(reference: string, answer: string, officer: string): void
  countOpen(): number
  /** Those that the gateway has not yet taken or refused. */
  messages(): Sms[]
  /** Erases answered ones after a year, or with their person. */
  prune(): void
}

export const noSuchComplaint = () =>
  inputError('no-such-complaint', 'no complaint has this reference: see `nexus fiat sales --complaints`')

export function openComplaints(deps: Pick<SellerDeps, 'store' | 'buyers' | 'clock' | 'config'>): Complaints {
  const { buyers, clock, config } = deps
  const cipher = createCipher(fromHex(buyers.recipientKey('\0complaints')), '')
  const store = decrypting(deps.store, () => cipher)
  const seal = cipher.encryptText
  const exists = (reference: string) => store.get('SELECT sale FROM complaints WHERE reference = ?', reference)
  const findSale = (id: string) => findSales(store, 'id = ?', id)[0]
  const isUnsent = (id: string) => `NOT EXISTS (SELECT 1 FROM sms WHERE id = ${id} AND state <> 'asked')`

  const list = (): Complaint[] =>
    store.all<Row>('SELECT * FROM complaints ORDER BY madeAtMs').map(({ words, ...row }) => {
      const { cover = null, holder = null } = findSale(row.sale) ?? {}
      const answers = store.all<Answer>(
        'SELECT number, answer, officer, answeredAtMs FROM complaint_answers WHERE reference = ? ORDER BY number',
        row.reference,
      )
      return { ...row, text: words, cover, holder, answers }
    })

  return {
    list,
    add({ phone, text, language, sale }) {
      const words = text.replace(/\p{Cc}/gu, ' ')
      const open = store.all<Row>(`SELECT * FROM complaints WHERE phone = ? AND ${OPEN}`, seal(phone))
      const same = open.find(one => one.words === words && one.sale === sale)
      if (same || open.length >= MAX_OPEN) return same?.reference ?? null
      let reference = ''
      while (reference === '' || exists(reference)) reference = `C${randomInt(1_000_000, 10_000_000)}`
      store.run(
        'INSERT INTO complaints VALUES (?, ?, ?, ?, ?, ?)',
        reference,
        seal(phone),
        seal(words),
        language,
        sale,
        clock.nowMs(),
      )
      return reference
    },
    answer(reference, answer, officer) {
      if (!exists(reference)) throw noSuchComplaint()
      store.run(
        'INSERT OR IGNORE INTO complaint_answers (reference, answer, officer, answeredAtMs) VALUES (?, ?, ?, ?)',
        reference,
        seal(answer),
        officer,
        clock.nowMs(),
      )
    },
    countOpen: () => store.get<{ count: number }>(`SELECT count(*) AS count FROM complaints WHERE ${OPEN}`)?.count ?? 0,
    messages() {
      const receipts = store.all<Row & Partial<Answer>>(
        `SELECT * FROM complaints WHERE ${isUnsent("reference || ':0'")}`,
      )
      const answers = store.all<Row & Answer>(
        `SELECT * FROM complaints JOIN complaint_answers USING (reference) WHERE ${isUnsent("reference || ':' || number")} ORDER BY number`,
      )
      return [...receipts, ...answers].map(({ reference, phone, language, number = 0, answer = '' }) => ({
        id: `${reference}:${number}`,
        phone,
        text: `${config.sms.seller}: ${createVoice(language).say(answer ? 'answer' : 'complaint', { reference, answer })}`,
      }))
    },
    prune() {
      for (const { reference, sale, answers } of list()) {
        const last = answers.at(-1)
        const payee = findSale(sale)?.payee
        const isErased = payee !== undefined && !buyers.get(payee)
        if (!last || (!isErased && clock.nowMs() - last.answeredAtMs < KEPT_MS)) continue
        store.atomically(() => {
          store.run('DELETE FROM complaint_answers WHERE reference = ?', reference)
          store.run('DELETE FROM complaints WHERE reference = ?', reference)
        })
      }
    },
  }
}

/** The claim for the grievance rail. Arbiters read it, so it leaves out her number. */
export const claimText = ({ reference, madeAtMs, cover, holder, text, answers }: Complaint): string =>
  [
    `Complaint ${reference}, made by phone on ${new Date(madeAtMs).toISOString().slice(0, 10)}`,
    ...(cover ? [`Cover ${cover}, account ${holder}`] : []),
    text,
    ...answers.map(({ answer, officer }) => `Answer by ${officer}: ${answer}`),
    '',
  ].join('\n')
