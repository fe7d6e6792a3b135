import { randomBytes } from 'node:crypto'
import { askOnce } from '@nexus/kit/tables/ask-once'
import type { ListWarning } from '@nexus/kit/tables/sheets'
import type { Table } from '@nexus/kit/tables/table'
import { type Hex, zeroHash } from 'viem'
import { visitFiatRecipients } from './fiat-table.ts'
import { type ColumnChoice, openHouseholds } from './households.ts'
import { packedEntries, packedRecipients } from './packed-entries.ts'

/** The entries of a distribution list, from a table of households. Salts hide the accounts, unless it is public. @throws Refusal */
export const readEntries = (source: Uint8Array | Table, choice: ColumnChoice, isPublic: boolean) =>
  askOnce(choice, one => readTable(source, one, isPublic))

function readTable(source: Uint8Array | Table, choice: ColumnChoice, isPublic: boolean) {
  const warnings: ListWarning[] = []
  const households = openHouseholds(source, { ...choice, onWarning: warning => warnings.push(warning) })
  const drawSalt = (): Hex => (isPublic ? zeroHash : `0x${randomBytes(32).toString('hex')}`)
  const entries = packedEntries(households.count)
  households.visitAll(({ account, weight }) => entries.push({ account, weight, salt: drawSalt() }))
  const recipients = packedRecipients(households.count)
  const officers = visitFiatRecipients(households.table, recipients.push)
  return { entries, totalWeight: households.totalWeight, fiat: officers && { ...officers, recipients }, warnings }
}
