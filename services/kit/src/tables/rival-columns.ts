/** Finds the unread columns that could change what a list means. Lists of headers are never complete, so the cells decide. */

import { excerpt } from '../refusal.ts'
import { headerWith, labelOf, namesCount, namesMoney, namesOtherNumber, namesText, wordsOf } from './header-words.ts'
import { isAboutRelative, isActive, isApproval, isNo, isYes } from './status-words.ts'
import type { EachRecord } from './table.ts'
import { isPlaceholder, latinDigits, plainWords, wordSet } from './words.ts'

/**
 * What a column can hold that decides who gets what. The `mark` says which rows count, a `refund` that a gift went back, and a
 * `deduction` what may have to be taken off the amount.
 */
export type Role = 'account' | 'amount' | 'token' | 'mark' | 'refund' | 'network' | 'deduction'

export interface RoleColumn {
  role: Role
  /** The column that is read for it, or -1. */
  place: number
  /** Gives the same text for cells that mean the same. For a mark, it gives undefined for a cell that is none. */
  meaning?: ((text: string) => string | undefined) | undefined
}

export interface Rival {
  place: number
  /** A `note` has an unknown header, and text in only some rows. */
  role: Role | 'receipt' | 'note'
  /** The place of the column that is read instead, or -1. */
  readPlace: number
}

const namesAccount = headerWith('address, account, wallet, receiver, recipient, payee, adresse, compte, cuenta, conta')
const namesOtherAccount = headerWith(
  'token, contract, grant, project, round, initiator, approver, from, sender, payer, earlier, previous, old, former',
)
const namesToken = headerWith(
  'token, currency, ccy, coin, symbol, denomination, devise, monnaie, moneda, moeda, sarafu, العملة',
)
const namesTokenDetail = headerWith('type, id, decimals, price, rate, amount')
const namesMark = headerWith(
  'decision, verdict, remove, paid, pay, approved, approval, hold, skip, include, included, selected',
)
const asksIfApproved = wordSet('approved, is approved, approval, pay, to pay, to be paid, include, included, selected')
const countsByYes = headerWith(
  'decision, verdict, approved, approval, include, included, selected, verified, validated, confirmed',
)
const countsByNo = headerWith(
  'remove, hold, skip, not, don, dont, never, stop, refused, rejected, denied, duplicate, already',
)
const namesPaid = headerWith('paid, received, payé, payée, pagado, pago')

/**
 * Returns whether a cell under a header such as "Approved?" or "Paid" seems to let its row count, or undefined if the two do not say.
 * @param hasPayers the people of the list pay a premium
 */
export function readChoice(header: string, text: string, hasPayers = false): boolean | undefined {
  const answer = text === '' ? 'no' : readYesOrNo(text)
  if (answer === undefined) return undefined
  if (asksIfApproved(header) || (hasPayers && namesPaid(header) && !/\bnot\b/i.test(header))) return answer === 'yes'
  if (countsByNo(header) || namesPaid(header)) return answer === 'no'
  return countsByYes(header) ? answer === 'yes' : undefined
}
const namesOtherMark = headerWith('consent, photo, has, have, does, do, own, owns')
/** An entry here says that somebody was paid already, or has paid a premium. */
export const namesReceipt = (header: string): boolean =>
  /^(date paid|paid (on|at|date)|paye le|m ?pesa code|transaction|tx|txn|txid)$|\b(receipt|recu|recibo|risiti)\b|\b(transaction|txn?) (id|hash|ref|reference|code|no|number)\b/.test(
    wordsOf(header).join(' '),
  )
const namesPayment = headerWith('payment, paid, transfer, paiement, versement, pago, pagamento, malipo, الدفع')
const namesRefund = headerWith(
  'refund, refunds, refunded, chargeback, remboursé, remboursement, reembolso, reembolsado',
)
const namesNetwork = wordSet('network, chain, blockchain, chain id, réseau, rede')
const namesMethod = wordSet(
  'payment method, pay method, method of payment, payment mode, mode of payment, pay by, mode de paiement, forma de pago, forma de pagamento',
)
const namesDeduction = headerWith(
  'deduction, deductions, deduct, retenue, retenues, deducción, descuento, desconto, makato',
)
const namesNet = headerWith('net, neto, líquido')

export const ADDRESS = /^0x[\da-f]{40}$/i
const TOKEN_SYMBOL = /^([a-z]{0,2}(ETH|BTC|USD|EUR)[A-Za-z.]{0,3}|W(ETH|BTC|XDAI)|x?DAI|CELO|MATIC|POL|[$€£])$/
let currencies: Set<string> | undefined
function isCurrency(text: string): boolean {
  currencies ??= new Set(Intl.supportedValuesOf('currency'))
  return currencies.has(text) || TOKEN_SYMBOL.test(text)
}

/** The whole part of an amount, whichever marks it has. Dates, phone numbers and codes with a zero in front are NaN. */
export function sizeOf(text: string): number {
  const [, digits] =
    /^(?:[\p{L}\p{Sc}]{1,5}\.? ?)?(\d[\d\s.,'’]*)(?:[\p{L}\p{Sc}]{1,5}|\/[=-])?$/u.exec(latinDigits(text)) ?? []
  if (digits === undefined || /^0\d|^\d{9,}$|^\d\d?\.\d\d?\.\d{4}$/.test(digits) || /^\p{L}+\d+$/u.test(text))
    return Number.NaN
  return Number(
    digits
      .trim()
      .replace(/[.,](\d{1,2}|\d{4,})$/, '')
      .replace(/\D/g, ''),
  )
}

const readYesOrNo = (text: string): string | undefined =>
  /\d|^s$/i.test(text) ? undefined : isYes(text) || /^[✓✔]$/.test(text) ? 'yes' : isNo(text) ? 'no' : undefined

/** It sees each row's cell beside the one that is read, and then says whether the column is a rival. */
interface Watch {
  see(text: string, own: string): void
  isRival(): boolean
  /** If it is not the role that was watched for. */
  role?: Rival['role']
}

function watchAny(differs: (text: string, own: string) => boolean): Watch {
  let isFound = false
  return {
    see(text, own) {
      isFound ||= text !== '' && differs(text, own)
    },
    isRival: () => isFound,
  }
}

/** Running numbers are no amounts. Without a word for money in their header, neither are numbers far below every amount. */
function watchAmounts(isMoney: boolean): Watch {
  let [numbers, others, last, isRunning, isNear] = [0, 0, Number.NaN, true, false]
  return {
    see(text, own) {
      if (text === '') return
      const size = sizeOf(text)
      if (Number.isNaN(size)) return void others++
      isRunning &&= numbers === 0 ? size <= 1 : size === last + 1
      numbers++
      last = size
      const digits = (cell: string) => cell.replace(/[.,]0{1,2}$/, '').replace(/\D/g, '')
      isNear ||= digits(text) !== digits(own) && (isMoney || 10 * size >= sizeOf(own))
    },
    isRival: () => isNear && (isMoney || (numbers > others && !(isRunning && numbers > 1))),
  }
}

/** Where no column of marks is read, one of yes and no could choose the rows. It cannot if all rows are approved. */
function watchChoice(header: string): Watch {
  const seen = new Set<string | undefined>()
  return {
    see(text) {
      if (!seen.has(undefined)) seen.add(text === '' ? '' : readYesOrNo(text))
    },
    isRival: () =>
      !seen.has(undefined) &&
      (seen.size > 1 ||
        (namesMark(header) && !seen.has('') && seen.size > 0 && !(seen.has('yes') && asksIfApproved(header)))),
  }
}

/** Watches for a column that only some rows fill, with such a cell among them. Notes stand in at most half of the rows. */
function watchPart(role: 'receipt' | 'note', fits: (text: string) => boolean): Watch {
  let [empty, filled, isFound] = [0, 0, false]
  return {
    role,
    see(text) {
      if (text === '') return void empty++
      filled++
      isFound ||= fits(text)
    },
    isRival: () => isFound && empty >= (role === 'note' ? filled : 1),
  }
}

export const DATE = /^\d{1,4}([/.-])\d\d?\1\d{2,4}\b/
const HASH = /^0x[\da-f]{64}$/i

/** Says whether a cell has an entry: it is neither empty, nor zero, nor no. */
export const hasEntry = (text: string): boolean =>
  text !== '' && !isPlaceholder(text) && !isNo(text) && !/^\D{0,4}0[0.,]*\D{0,4}$/.test(latinDigits(text))

const namesTrait = headerWith(
  'status, occupation, nickname, organisation, organization, team, school, address, contact, link, url, website, signature, message',
)

/** Watches a column for what some rows alone may say, in whichever language. */
function watchEntries(header: string): Watch[] {
  if (namesPayment(header)) return [watchPart('receipt', text => DATE.test(text) || HASH.test(text))]
  const isKnown = [
    namesTrait,
    namesText,
    namesCount,
    namesOtherNumber,
    namesMoney,
    isAboutRelative,
    namesOtherMark,
    namesAccount,
  ]
  if (header.trim() === '' || isKnown.some(names => names(header))) return []
  return [watchStatuses(), watchPart('note', text => DATE.test(text) || (/\p{L}/u.test(text) && !ADDRESS.test(text)))]
}

/** A column of statuses has few values. */
const MAX_STATUSES = 10

/** Watches for a column that approves some rows, and says something else of others. */
function watchStatuses(): Watch {
  const seen = new Set<string>()
  return {
    see: text => void (text === '' || seen.size > MAX_STATUSES || seen.add(text)),
    isRival: () => seen.size <= MAX_STATUSES && [...seen].some(isApproval) && ![...seen].every(isActive),
  }
}

const METHODS = [/\b(cash|especes|efectivo|dinheiro|taslimu)\b/, /\b(cheque|check)\b/, /\b(bank|banque|banco|eft)\b/]

/** Says whether a cell names cash, a cheque or a bank as the method of payment. */
export const isOtherMethod = (header: string, text: string): boolean =>
  namesMethod(header) && METHODS.some(method => method.test(plainWords(text)))

/** One list is paid in one way. All that is not cash, a cheque or a bank counts as one way, as "M-Pesa" and "Airtel" do. */
function watchMethods(): Watch {
  const seen = new Set<number>()
  return {
    see(text) {
      if (text !== '') seen.add(METHODS.findIndex(method => method.test(plainWords(text))))
    },
    isRival: () => seen.size > 1,
  }
}

/** @returns null if the header says that the column is something else */
function watch(header: string, { role, place, meaning }: RoleColumn, ownHeader = ''): Watch | null {
  const isNamed = namesText(header) || namesCount(header) || namesOtherNumber(header)
  if (role === 'refund') return namesRefund(header) ? watchAny(hasEntry) : null
  if ((role === 'account' || role === 'network') && namesNetwork(header))
    return { ...watchAny((_, own) => ADDRESS.test(own)), role: 'network' }
  if (role === 'network') return null
  if (role === 'account') {
    if (namesOtherAccount(header) || (isNamed && !namesAccount(header))) return null
    return watchAny((text, own) => ADDRESS.test(text) && text.toLowerCase() !== own.toLowerCase())
  }
  if (
    (role === 'amount' || role === 'deduction') &&
    namesDeduction(header) &&
    !namesCount(header) &&
    !namesMoney(header)
  )
    return namesNet(ownHeader) ? null : { ...watchAny(text => /[1-9]/.test(latinDigits(text))), role: 'deduction' }
  if (role === 'deduction') return null
  if (role === 'amount')
    return namesCount(header) || (isNamed && !namesMoney(header)) ? null : watchAmounts(namesMoney(header))
  if (role === 'token') {
    const isToken = namesToken(header) && !namesTokenDetail(header)
    if (namesText(header) && !isToken) return null
    const read = meaning ?? plainWords
    return watchAny((text, own) => (isToken || isCurrency(text)) && read(text) !== read(own))
  }
  if (place === -1 && namesReceipt(header)) return { ...watchAny(() => true), role: 'receipt' }
  if (place === -1 && namesMethod(header)) return watchMethods()
  const isMark = namesMark(header)
  if (!isMark && (isNamed || namesOtherMark(header) || isAboutRelative(header))) return null
  if (place === -1 || !meaning) return watchChoice(header)
  return watchAny(
    (text, own) => meaning(text) !== meaning(own) && (isMark || (!/\d/.test(text) && meaning(text) !== undefined)),
  )
}

/** @param settled the places of the columns that are read, or that the user has called harmless */
export function findRivals(
  names: readonly string[],
  eachRecord: EachRecord,
  roles: readonly RoleColumn[],
  settled: readonly number[],
): Rival[] {
  const watched = names.flatMap((name, place) =>
    // Kobo's own columns begin with an underscore.
    settled.includes(place) || /^\s*_/.test(name)
      ? []
      : roles.flatMap(column => {
          const isOpen = column.role === 'mark' && column.place === -1
          return [watch(name, column, names[column.place]), ...(isOpen ? watchEntries(name) : [])].flatMap(one =>
            one ? { ...one, rival: { place, role: one.role ?? column.role, readPlace: column.place } } : [],
          )
        }),
  )
  if (watched.length === 0) return []
  const read = (cell = '') => (isPlaceholder(cell.trim()) ? '' : cell.trim())
  eachRecord(fields => {
    for (const { see, rival } of watched) see(read(fields[rival.place]), read(fields[rival.readPlace]))
  })
  const all = watched.flatMap(({ isRival, rival }) => (isRival() ? rival : []))
  // The number of a receipt can look like an amount.
  const rivals = all.filter(
    ({ place, role }) => role === 'receipt' || !all.some(one => one.place === place && one.role === 'receipt'),
  )
  return rivals.filter((one, n) => rivals[n - 1]?.place !== one.place)
}

const HOLDS: Readonly<Record<Rival['role'], string>> = {
  account: 'hold the accounts',
  amount: 'hold the amounts',
  deduction: 'hold what must be taken off the amounts. Nothing is deducted, so correct the amounts unless they are net',
  token: 'name another token or currency',
  mark: 'say which rows count',
  receipt: 'say who was paid already',
  refund: 'say which donations went back',
  network: 'name another network, and an address can have another owner there, or none',
  note: 'hold remarks',
}

/** One sentence for all doubtful columns. */
export function describeRivals(names: readonly string[], rivals: readonly Rival[]): string {
  const quote = (place: number) => `"${excerpt(labelOf(names, place))}"`
  const parts = [...new Set(rivals.map(({ role }) => role))].map(role => {
    const some = rivals.filter(one => one.role === role)
    const readPlace = role === 'deduction' || role === 'network' ? -1 : (some[0]?.readPlace ?? -1)
    const subject = `${some.map(({ place }) => quote(place)).join(' and ')} ${some.length > 1 ? 'are' : 'is'} not read`
    return `${subject}, and could ${HOLDS[role]}${readPlace === -1 ? '' : ` in place of ${quote(readPlace)}`}`
  })
  return parts.join('; ')
}
