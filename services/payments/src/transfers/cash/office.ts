/** The office's secret, its cells and their lists, as the ledger keeps them. */
import { createHmac } from 'node:crypto'
import { inputError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import { hashText, makeCode, RELEASE_BITS, shortId, VOUCHER_BITS } from '../../formats/cash/codes.ts'
import { type CashList, newSecret, readDocument } from '../../formats/cash/documents.ts'
import { findParts, joinParts } from '../../formats/cash/qr-parts.ts'
import { plainText } from '../../formats/same-person.ts'
import { personal } from '../../store/encryption/personal.ts'
import { importOf, type Payment } from '../../store/ledger.ts'

export interface Cell {
  phone: string
  name: string
  recipient: string
}

export interface Issued {
  id: string
  import: number
  list: CashList
  recipient: string
  releasedAt: string | null
  closedAt: string | null
}

/** Who does something, and when. */
export interface Act {
  by: string
  at: string
}

const MAX_NAME = 40
const MAX_REASON = 1_000

/** @throws NexusError `no-reason` */
export function requireReason(reason: string): string {
  if (reason.trim() !== '' && reason.length <= MAX_REASON) return reason.trim()
  throw inputError('no-reason', `give a reason of at most ${MAX_REASON} characters`)
}

export function officeSecret(store: Store): string {
  const found = store.get<{ secret: string }>('SELECT secret FROM cash_office')
  if (!found) throw inputError('no-such-cell', 'this ledger has no cell yet: nexus pay cash cell NAME FILE')
  return found.secret
}

/** Codes are derived and never stored, so a restored ledger makes the same ones. */
export function officeCodes(store: Store) {
  const secret = officeSecret(store)
  const derive = (bits: number, ...about: unknown[]) =>
    makeCode(createHmac('sha256', secret).update(JSON.stringify(about)).digest(), bits)
  return {
    voucher: (phone: string, payment: string) => derive(VOUCHER_BITS, 'voucher', phone, payment),
    release: (vouchers: CashList['vouchers']) =>
      derive(
        RELEASE_BITS,
        'release',
        vouchers.map(({ hash }) => hash),
      ),
    card: (releaseHash: string, name: string) => derive(VOUCHER_BITS, 'card', releaseHash, name),
  }
}

export const findCell = (store: Store, name: string): Cell | undefined =>
  store.get<Cell>('SELECT * FROM cash_cells WHERE cell = ? AND closedAt IS NULL', plainText(name))

/**
 * INV-CASH-1: a cell has one phone, and a phone one cell. Safe to repeat.
 * @param text the phone's file, or the texts of its QR codes
 * @throws NexusError `bad-name`, `bad-document`, `cell-exists`, `phone-in-use`
 */
export function addCell(store: Store, given: string, text: string, { by, at }: Act): { cell: string; phoneId: string } {
  const name = given.trim()
  if (!/^[^:=\p{Cc}]+$/u.test(name) || name.length > MAX_NAME)
    throw inputError('bad-name', `a cell's name has 1 to ${MAX_NAME} characters, without ":" and "="`)
  const parts = findParts(text)
  const read = parts.length > 0 ? joinParts(parts) : { whole: readDocument(text) }
  if ('missing' in read) throw inputError('bad-document', `QR codes are missing: scan ${read.missing.join(', ')} too`)
  if (read.whole.format !== 'nexus-cash-phone/1')
    throw inputError('bad-document', 'this is a list or report: give the file that the app saves under "This phone"')
  const { key, recipient } = read.whole
  store.atomically(() => {
    const known = findCell(store, name)
    if (known?.phone === key) return
    if (known)
      throw inputError('cell-exists', `${name} has another phone: close the cell first, with \`nexus pay cash close\``)
    const other = store.get<Cell>('SELECT * FROM cash_cells WHERE phone = ?', key)
    if (other) throw inputError('phone-in-use', `this phone was registered for ${other.name}: use another one`)
    if (!store.get('SELECT 1 FROM cash_office'))
      store.run('INSERT INTO cash_office (secret) VALUES (?)', personal(store, newSecret()))
    store.run(
      'INSERT INTO cash_cells (phone, cell, name, recipient, addedBy, addedAt) VALUES (?, ?, ?, ?, ?, ?)',
      key,
      plainText(name),
      name,
      recipient,
      by,
      at,
    )
  })
  return { cell: name, phoneId: shortId(hashText(key)) }
}

export function findLists(store: Store, column: 'id' | 'import' | 'phone', value: string | number): Issued[] {
  return store
    .all<Omit<Issued, 'list'> & { body: string }>(
      `SELECT id, import, body, recipient, releasedAt, closedAt FROM cash_lists JOIN cash_cells ON cash_cells.phone = cash_lists.phone
       WHERE cash_lists.${column} = ? ORDER BY import, cell`,
      value,
    )
    .map(({ body, ...row }) => ({ ...row, list: JSON.parse(body) }))
}

/** The lists of an import, or those of some of its cells. @throws NexusError `no-such-import`, `not-issued`, `no-such-cell` */
export function requireLists(store: Store, number: number, cells: readonly string[] = []): Issued[] {
  importOf(store, number)
  const all = findLists(store, 'import', number)
  if (all.length === 0)
    throw inputError('not-issued', `import ${number} has no vouchers: see \`nexus pay cash issue\``, { number })
  if (cells.length === 0) return all
  return cells.map(name => {
    const found = all.find(({ list }) => plainText(list.cell) === plainText(name))
    if (found) return found
    const known = all.map(({ list }) => list.cell).join(', ')
    throw inputError('no-such-cell', `import ${number} has no cell "${name}": use one of ${known}`)
  })
}

/** In the order of the list's vouchers. */
export const listPayments = (store: Store, id: string): Payment[] =>
  store.all<Payment>(
    'SELECT payments.* FROM cash_vouchers JOIN payments ON id = payment WHERE list = ? ORDER BY serial',
    id,
  )
