import { dialectOf, plainName } from '@nexus/kit/tables/dialect'
import { excerpt, Refusal } from '@nexus/kit/tables/refusal'
import { tableText } from '@nexus/kit/tables/table-text'
import type { FiatRecipient, FiatRecipients } from './fiat.ts'
import { accountOf, tidy } from './households.ts'
import { type Table, textTable } from './table.ts'

/** The columns that `nexus fiat import --accounts` writes beside the weight. */
export const FIAT_COLUMNS = ['account', 'recipient id', 'initiator', 'approver'] as const

/** @returns undefined for a table without these columns. Rows without a recipient ID are wallets. @throws Refusal */
export function readFiatRecipients(bytes: Uint8Array): FiatRecipients | undefined {
  const recipients: FiatRecipient[] = []
  const officers = visitFiatRecipients(textTable(tableText(bytes)), recipient => recipients.push(recipient))
  return officers && { ...officers, recipients }
}

type Officers = Omit<FiatRecipients, 'recipients'>

/** The same, one recipient at a time. */
export function visitFiatRecipients(table: Table, visit: (recipient: FiatRecipient) => void): Officers | undefined {
  const dialect = dialectOf(table.start, names => FIAT_COLUMNS.every(name => names.includes(name)))
  if (!dialect) return undefined
  let places: number[] | undefined
  let found: Officers | undefined
  let checked: string | undefined
  table.visitRecords(dialect, (fields, line) => {
    if (!places) {
      places = FIAT_COLUMNS.map(name => fields.map(plainName).indexOf(name))
      return
    }
    const [account = '', id = '', first = '', second = ''] = places.map(place => tidy(fields[place]))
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
