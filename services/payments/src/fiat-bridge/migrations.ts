import { callsMigration } from '@nexus/runtime/calls'
import { followMigration } from '@nexus/runtime/follow'
import { registryMigration } from '@nexus/runtime/registry'
import { batchesMigration } from '../book/bridge-tables.ts'
import { complaintsMigration } from '../complaints/complaints.ts'
import { paymentFeesMigration } from '../fees.ts'
import { heardDetailsMigration, heardMigration } from '../heard.ts'
import { wholeFileMigration } from '../iso20022/whole-file.ts'
import { journalMigration } from '../journal/tables.ts'
import { ledgerMigrations, withBookTables } from '../ledger.ts'
import { prepaidMigration, salesMigration } from '../premiums/sales.ts'
import { openSubsidyMigration } from '../premiums/subsidy.ts'
import { outboxMigrations } from '../sms/outbox.ts'
import { bookMigration } from './book.ts'
import { packsMigration } from './committee.ts'
import { answerFilesMigration, answerFolderMigration, answerVersionsMigration } from './files.ts'
import { holdsMigration } from './holds.ts'
import { noticesMigration } from './notices.ts'
import { paymentIndexesMigration } from './provider-answers.ts'
import { screeningsMigration } from './screen.ts'

/** Of a bridge's own database. New ones go to `bookMigrations`. */
export const bridgeMigrations = withBookTables([
  callsMigration,
  followMigration,
  registryMigration,
  ...ledgerMigrations,
  answerFilesMigration,
  bookMigration,
  packsMigration,
  batchesMigration,
  noticesMigration,
  heardMigration,
  answerVersionsMigration,
  heardDetailsMigration,
  answerFolderMigration,
  screeningsMigration,
  wholeFileMigration,
  paymentFeesMigration,
  salesMigration,
  ...outboxMigrations,
  journalMigration,
  prepaidMigration,
  complaintsMigration,
  openSubsidyMigration,
  paymentIndexesMigration,
  holdsMigration,
])
