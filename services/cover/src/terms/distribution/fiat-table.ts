import { excerpt, Refusal } from '@nexus/kit/refusal'
import { accountOf } from '@nexus/kit/tables/account'
import { findColumns } from '@nexus/kit/tables/header'
import { openList } from '@nexus/kit/tables/list'
import type { Table } from '@nexus/kit/tables/table'
import type { FiatRecipient, FiatRecipients } from './fiat.ts'
import { MAX_HOUSEHOLDS } from './households.ts'

/** The columns that `nexus fiat import --accounts` writes beside the weight. */
export const FIAT_COLUMNS = ['account', 'recipient id', 'initiator', 'approver'] as const

const columns = Object.fromEntries(
  FIAT_COLUMNS.map(name => [name, { names: [name], ifMissing: `no column "${name}"` }]),
)

function findHeader(text: string) {
  const header = findColumns(text, columns)
  return header?.missing.length === 0 ? header : null
}

type Officers = Omit<FiatRecipients, 'recipients'>

/**
 * Visits each recipient of a table. Rows without a recipient ID are wallets.
 * @returns undefined for a table without these columns @throws Refusal
 */
export function visitFiatRecipients(table: Table, visit: (recipient: FiatRecipient) => void): Officers | undefined {
  if (!findHeader(table.start)) return undefined
  let found: Officers | undefined
  let checked: string | undefined
  openList(table, { noun: 'households', maxRows: MAX_HOUSEHOLDS, columns }).readRows(({ cell, line }) => {
    const [account = '', id = '', first = '', second = ''] = FIAT_COLUMNS.map(cell)
    if (id === '') return
    if (!/^0x[0-9a-f]{64}$/i.test(id))
      throw new Refusal(
        'bad-recipient',
        `line ${line}: "${excerpt(id)}" is no recipient ID: expected 0x and 64 hex digits`,
        { line },
      )
    // Checksums are slow, and nearly all rows name the officers in the same words.
    if (`${first} ${second}` !== checked) {
      const [initiator, approver] = [accountOf(first, line), accountOf(second, line)]
      found ??= { initiator, approver }
      if (initiator !== found.initiator || approver !== found.approver)
        throw new Refusal('other-officers', `line ${line}: other officers than above: make one list for each pair`, {
          line,
        })
      checked = `${first} ${second}`
    }
    visit({ account: accountOf(account, line), recipientId: `0x${id.slice(2).toLowerCase()}` })
  })
  return found
}
