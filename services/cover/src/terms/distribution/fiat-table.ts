import { dialectOf, plainName } from '@nexus/kit/tables/dialect'
import { readRecords } from '@nexus/kit/tables/records'
import { excerpt, Refusal } from '@nexus/kit/tables/refusal'
import { tableText } from '@nexus/kit/tables/table-text'
import type { FiatRecipients } from './fiat.ts'
import { accountOf, tidy } from './households.ts'

/** The columns that `nexus fiat import --accounts` writes beside the weight. */
export const FIAT_COLUMNS = ['account', 'recipient id', 'initiator', 'approver'] as const

/** @returns undefined for a table without these columns. Rows without a recipient ID are wallets. @throws Refusal */
export const readFiatRecipients = (bytes: Uint8Array): FiatRecipients | undefined =>
  parseFiatRecipients(tableText(bytes))

/** The same, from the table's text. */
export function parseFiatRecipients(text: string): FiatRecipients | undefined {
  const dialect = dialectOf(text, names => FIAT_COLUMNS.every(name => names.includes(name)))
  if (!dialect) return undefined
  let places: number[] | undefined
  let found: FiatRecipients | undefined
  readRecords(text, dialect, (fields, line) => {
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
    const [initiator, approver] = [accountOf(first, line), accountOf(second, line)]
    found ??= { initiator, approver, recipients: [] }
    if (initiator !== found.initiator || approver !== found.approver)
      throw new Refusal('other-officers', `line ${line}: other officers than above: make one list for each pair`, {
        line,
      })
    found.recipients.push({ account: accountOf(account, line), recipientId: `0x${id.slice(2).toLowerCase()}` })
  })
  return found
}
