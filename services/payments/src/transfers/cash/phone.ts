/** What a cell's phone does. The functions change a `Phone` in place; the caller stores it before it shows the result. */
import { inputError } from '@nexus/kit/errors'
import { Decrypter, generateHybridIdentity, identityToRecipient } from 'age-encryption'
import { z } from 'zod'
import { hashCode, listTag, readCode } from '../../formats/cash/codes.ts'
import {
  batchSchema,
  type CashList,
  documentId,
  type Enrolment,
  type Entry,
  type GaugeBatch,
  MAX_BATCHES,
  MAX_DOCUMENT_BYTES,
  newSecret,
  publicKey,
  type Report,
  readDocument,
  sign,
} from '../../formats/cash/documents.ts'
import { highGauges } from './gauges.ts'
import { type Breach, findBreach, replay, voucherUnits } from './log.ts'

export interface VoucherBook {
  id: string
  list: CashList
  log: Entry[]
}

/** As on the list's vouchers. */
export const bookTitle = ({ id, list }: VoucherBook): string => `${list.purpose} ${listTag(id)}`

/** Keys and logs are one value: storage that loses the logs loses the keys too. */
export interface Phone {
  secret: string
  identity: string
  enrolment: Enrolment
  books: VoucherBook[]
}

export async function newPhone(): Promise<Phone> {
  const secret = newSecret()
  const identity = await generateHybridIdentity()
  const enrolment = sign({ format: 'nexus-cash-phone/1', recipient: await identityToRecipient(identity) }, secret)
  return { secret, identity, enrolment, books: [] }
}

/** @throws NexusError `other-phone`, `bad-document`, `forged` */
export async function unsealList(phone: Phone, sealed: Uint8Array): Promise<CashList> {
  const problem = 'this is no list for this phone: ask the office for the right file'
  const decrypter = new Decrypter()
  decrypter.addIdentity(phone.identity)
  const text = await decrypter.decrypt(sealed, 'text').catch(cause => {
    throw inputError('other-phone', problem, {}, cause)
  })
  const list = readDocument(text)
  if (list.format !== 'nexus-cash-list/1' || list.phone !== publicKey(phone.secret))
    throw inputError('other-phone', problem)
  return list
}

/** INV-CASH-1: loading a list again keeps its log. @throws NexusError `other-office`, `same-vouchers` */
export function addList({ books }: Phone, list: CashList): VoucherBook {
  const id = documentId(list)
  const known = books.find(book => book.id === id)
  if (known) return known
  if (books.some(book => book.list.key !== list.key))
    throw inputError('other-office', 'another office signed this list than the first one: do not use it')
  const hashes = new Set(list.vouchers.map(({ hash }) => hash))
  if (books.some(book => book.list.vouchers.some(({ hash }) => hashes.has(hash))))
    throw inputError('same-vouchers', 'this phone has another list with these vouchers: tell the office')
  const book = { id, list, log: [] }
  books.push(book)
  return book
}

/** Appends an entry if the rules allow it. @returns the rule that forbids it, or null */
export function record({ list, log }: VoucherBook, entry: Entry): Breach | null {
  const breach = findBreach(list, replay(list, log), entry)
  if (breach === null) log.push(entry)
  return breach
}

interface Voucher {
  book: VoucherBook
  number: number
  units: bigint
}
export type Scanned =
  | ({ kind: 'payable'; code: string } & Voucher)
  | ({ kind: 'pay' } & Voucher)
  | ({ kind: 'paid-before'; paidAt: number } & Voucher)
  | { kind: 'released' }
  | { kind: 'refused'; why: Breach | 'mistyped' }

/** Looks at a voucher without paying it, or takes a release code. */
export function scan({ books }: Phone, text: string, at: number): Scanned {
  const code = readCode(text)
  if (code === null) return { kind: 'refused', why: 'mistyped' }
  const hash = hashCode(code)
  for (const book of books) {
    const { list, log } = book
    if (hash === list.releaseHash) {
      const why = record(book, { kind: 'release', at, code })
      return why === null || why === 'already-released' ? { kind: 'released' } : { kind: 'refused', why }
    }
    const number = list.vouchers.findIndex(voucher => voucher.hash === hash) + 1
    if (number === 0) continue
    const progress = replay(list, log)
    const units = voucherUnits(list, number)
    const paidAt = progress.paidAt.get(number)
    if (paidAt !== undefined) return { kind: 'paid-before', book, number, units, paidAt }
    const why = findBreach(list, progress, { kind: 'pay', at, number, code })
    return why === null ? { kind: 'payable', book, number, units, code } : { kind: 'refused', why }
  }
  return { kind: 'refused', why: 'unknown-code' }
}

/** Checks the voucher again, because another window may have paid it, and records the payment. */
export function pay(phone: Phone, text: string, at: number): Scanned {
  const found = scan(phone, text, at)
  if (found.kind !== 'payable') return found
  const { book, number, units, code } = found
  book.log.push({ kind: 'pay', at, number, code })
  return { kind: 'pay', book, number, units }
}

const readingsSchema = z.union([batchSchema, z.object({ batch: batchSchema }).transform(({ batch }) => batch)])

/** Reads a file of a gateway's stick, or a bare batch. @throws NexusError `bad-readings` */
export function readGaugeFile(text: string): GaugeBatch {
  try {
    return readingsSchema.parse(JSON.parse(text))
  } catch (cause) {
    throw inputError('bad-readings', 'this file has no signed readings: take those on the stick', {}, cause)
  }
}

/** @throws NexusError `too-large` if no report could carry the proof */
export function releaseLocally(
  book: VoucherBook,
  cards: string[],
  readings: readonly GaugeBatch[],
  at: number,
): Breach | null {
  const batches = highGauges(book.list, readings, at).slice(0, book.list.local?.minGauges).flat()
  if (batches.length > MAX_BATCHES || JSON.stringify(batches).length > MAX_DOCUMENT_BYTES / 2)
    throw inputError('too-large', 'these readings do not fit into a report: have the gateway write an empty stick')
  return record(book, { kind: 'local-release', at, cards: [...new Set(cards)], batches })
}

export const makeReport = ({ secret }: Phone, { id, log }: VoucherBook): Report =>
  sign({ format: 'nexus-cash-report/1', list: id, log: [...log] }, secret)
