/** Gives each cell its part of an import, and later the code that releases it. */

import { canonicalBytes, canonicalJson } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import type { Store } from '@nexus/runtime/database/sqlite'
import { parseConfig } from '@nexus/runtime/service/config'
import { grouped, hashCode } from '../../formats/cash/codes.ts'
import { type CashList, documentId, expiryMs, listSchema, MAX_VOUCHERS, sign } from '../../formats/cash/documents.ts'
import { currencyDecimals, moneyText, readTypedMoney } from '../../formats/currency.ts'
import { requireDay } from '../../formats/day.ts'
import { plainText } from '../../formats/same-person.ts'
import { sealList } from '../../formats/sealed.ts'
import { paysCash } from '../../formats/template.ts'
import { personal } from '../../store/encryption/personal.ts'
import { importOf, type Payment, totalOf } from '../../store/ledger.ts'
import { markSent } from '../send.ts'
import type { LocalPlan } from './local-rules.ts'
import { clearReissuedLists, requireMissingListFirst, requireNoMissingList, retriesVouchers } from './missing-lists.ts'
import {
  type Act,
  type Cell,
  findCell,
  findLists,
  type Issued,
  officeCodes,
  officeSecret,
  requireLists,
  requireReason,
} from './office.ts'
import { duplicateWarnings } from './retries.ts'

export interface IssueRequest extends Act {
  number: number
  /** The first day; by default that of the approval. */
  from?: string | undefined
  expires: string
  /** By cell. Without one, a cell gets the sum of its vouchers. */
  limits?: ReadonlyMap<string, string>
  local?: ReadonlyMap<string, LocalPlan>
  /** Where phones reach `nexus pay serve`. */
  url?: string | undefined
}

/**
 * INV-CASH-1: marks an import as sent, and binds each payment to one phone permanently. The same request gives the same lists, also in a
 * restored ledger.
 * @throws NexusError `not-cash`, `not-approved`, `no-such-cell`, `bad-day`, `bad-limit`, `already-issued`
 */
export function issueLists(store: Store, request: IssueRequest): Issued[] {
  const { number, by, at } = request
  return store.atomically(() => {
    if (!paysCash(importOf(store, number).layout))
      throw refusal('not-cash', `import ${number} is for another provider`, { number }, [
        { name: 'template', value: 'cash' },
      ])
    let codes: ReturnType<typeof officeCodes> | undefined
    const { payments, isRepeated } = markSent(store, number, at, ({ id, bank }) => {
      const cell = findCell(store, bank)
      if (!cell) return id // refused below
      codes ??= officeCodes(store)
      return codes.voucher(cell.phone, id)
    })
    const byCell = Map.groupBy(payments, ({ bank }) => bank)
    for (const name of [...(request.limits?.keys() ?? []), ...(request.local?.keys() ?? [])])
      if (!byCell.has(plainText(name)))
        throw inputError(
          'no-such-cell',
          `import ${number} has no cell "${name}": use one of ${[...byCell.keys()].join(', ')}`,
        )
    if (isRepeated) return requireSame(store, request, byCell)
    for (const [name, own] of byCell) {
      const cell = findCell(store, name)
      if (!cell)
        throw inputError(
          'no-such-cell',
          `the cell "${name}" of row ${own[0]?.row} has no phone: add it with \`nexus pay cash cell\`, or reject the import and correct the list`,
        )
      const list = makeList(store, request, cell, own)
      // A restored ledger must be able to repeat an old list.
      if (request.from === undefined && expiryMs(list) <= Date.parse(at))
        throw inputError('bad-day', `${list.expires} is over: choose a later last day`)
      const id = documentId(list)
      requireMissingListFirst(store, id, list)
      store.run(
        'INSERT INTO cash_lists (id, import, phone, body, issuedBy) VALUES (?, ?, ?, ?, ?)',
        id,
        number,
        cell.phone,
        canonicalJson(list),
        by,
      )
      for (const [index, { hash }] of list.vouchers.entries())
        store.run(
          'INSERT INTO cash_vouchers (payment, list, serial, hash) VALUES (?, ?, ?, ?)',
          own[index]?.id ?? null,
          id,
          index + 1,
          hash,
        )
    }
    if (!clearReissuedLists(store) && retriesVouchers(store, number)) requireNoMissingList(store)
    return findLists(store, 'import', number)
  })
}

function requireSame(store: Store, request: IssueRequest, byCell: ReadonlyMap<string, Payment[]>): Issued[] {
  const issued = findLists(store, 'import', request.number)
  for (const { id, list } of issued) {
    const again = makeList(
      store,
      request,
      { name: list.cell, phone: list.phone },
      byCell.get(plainText(list.cell)) ?? [],
    )
    if (documentId(again) !== id)
      throw inputError(
        'already-issued',
        `${list.cell} has its list, from ${list.from} to ${list.expires} with ${moneyText(BigInt(list.limit), list.currency)}, and it cannot change: repeat the first command's options`,
      )
  }
  return issued
}

function makeList(
  store: Store,
  request: IssueRequest,
  cell: Omit<Cell, 'recipient'>,
  payments: readonly Payment[],
): CashList {
  const { purpose, currency, approvedAt } = importOf(store, request.number)
  const { name, phone } = cell
  if (payments.length > MAX_VOUCHERS)
    throw inputError(
      'too-many',
      `${name} has more than ${MAX_VOUCHERS} households: reject the import, and divide them among more cells`,
    )
  const from = requireDay(request.from ?? (approvedAt ?? '').slice(0, 10))
  if (requireDay(request.expires) < from)
    throw inputError('bad-day', `the last day, ${request.expires}, is before the first, ${from}: choose a later one`)
  const setting = <T>(byCell: ReadonlyMap<string, T> = new Map()) =>
    [...byCell].find(([other]) => plainText(other) === plainText(name))?.[1]
  const readLimit = (what: string, text: string, max: bigint): bigint => {
    const units = readTypedMoney(text, currency)
    if (units > 0n && units <= max) return units
    throw inputError('bad-limit', `the ${what} of ${name} must be above 0 and at most ${moneyText(max, currency)}`)
  }
  const given = setting(request.limits)
  const limit = given === undefined ? totalOf(payments) : readLimit('cash limit', given, totalOf(payments))
  const plan = setting(request.local)
  if (plan && [request.by, ...plan.people].map(plainText).includes(plainText(plan.agreedBy)))
    throw inputError(
      'same-person',
      `"agreedBy" for ${name} must name the funder's person: neither you nor one who releases`,
    )
  const codes = officeCodes(store)
  const vouchers = payments.map(({ id, amount }) => ({ hash: hashCode(codes.voucher(phone, id)), amount }))
  const releaseHash = hashCode(codes.release(vouchers))
  const local = plan && {
    ...plan,
    limit: `${readLimit('local limit', plan.limit, limit)}`,
    people: plan.people.map(person => ({ name: person, hash: hashCode(codes.card(releaseHash, person)) })),
  }
  const content = {
    format: 'nexus-cash-list/1',
    cell: name,
    phone,
    purpose,
    currency,
    decimals: currencyDecimals(currency),
    from,
    expires: request.expires,
    limit: `${limit}`,
    releaseHash,
    local: local ?? null,
    reportTo: request.url === undefined ? null : reportUrl(request.url),
    vouchers,
  }
  return parseConfig(sign(content, officeSecret(store)), listSchema, `the list of ${name}`)
}

function reportUrl(text: string): string {
  const url = URL.parse(`${text.replace(/(\/cash)?\/*$/, '')}/cash/reports`)
  if (url?.protocol === 'https:' || (url && ['localhost', '127.0.0.1'].includes(url.hostname))) return url.href
  throw inputError('bad-url', `invalid address "${text}": phones need one such as https://pay.example.org`)
}

export const sealForPhone = ({ list, recipient }: Issued): Promise<Uint8Array> =>
  sealList(canonicalBytes(list), [recipient])

export interface ReleaseRequest extends Act {
  number: number
  /** All open ones if it is empty. */
  cells: readonly string[]
  approvedBy: string
  reason: string
}

/** Records the release before anyone sees its code. It cannot be taken back. @throws NexusError `same-person`, `cell-closed` */
export function releaseLists(
  store: Store,
  request: ReleaseRequest,
): { cell: string; code: string; warnings: string[] }[] {
  const { number, cells, by, approvedBy, at } = request
  const reason = requireReason(request.reason)
  if (['', plainText(by)].includes(plainText(approvedBy)))
    throw inputError('same-person', 'a release takes two different people: name who approved it')
  return store.atomically(() => {
    const named = requireLists(store, number, cells)
    const open = named.filter(({ closedAt }) => closedAt === null)
    const closed = named.find(({ closedAt }) => closedAt !== null)
    if (closed && (cells.length > 0 || open.length === 0))
      throw inputError('cell-closed', `${closed.list.cell} is closed, so its list gets no code: decide its payments`)
    return open.map(issued => {
      const { id, list } = issued
      store.run(
        'UPDATE cash_lists SET releasedBy = ?, releasedAt = ?, reason = ? WHERE id = ? AND releasedAt IS NULL',
        `${by}, ${approvedBy}`,
        at,
        personal(store, reason),
        id,
      )
      return {
        cell: list.cell,
        code: grouped(officeCodes(store).release(list.vouchers)),
        warnings: duplicateWarnings(store, issued),
      }
    })
  })
}
