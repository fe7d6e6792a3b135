import { callsMigration } from '@nexus/runtime/calls'
import { followMigration } from '@nexus/runtime/follow'
import { registryMigration } from '@nexus/runtime/registry'
import { complaintsMigration } from '../policies/complaints/complaints.ts'
import { prepaidMigration, salesMigration } from '../policies/premiums/sales.ts'
import { openSubsidyMigration } from '../policies/premiums/subsidy.ts'
import { paymentFeesMigration } from '../store/fees.ts'
import { heardDetailsMigration, heardMigration } from '../store/heard.ts'
import { holdsMigration } from '../store/holds.ts'
import { ledgerMigrations, withBookTables } from '../store/ledger.ts'
import { bookMigration } from '../store/orders.ts'
import { outboxMigrations } from '../store/outbox.ts'
import { batchesMigration } from '../store/tables/bridge.ts'
import { journalMigration } from '../store/tables/journal.ts'
import { wholeFileMigration } from '../store/whole-file.ts'
import { answerFilesMigration, answerFolderMigration, answerVersionsMigration } from '../transfers/rail/files.ts'
import { paymentIndexesMigration } from '../transfers/rail/provider-answers.ts'
import { packsMigration } from './committee.ts'
import { noticesMigration } from './notices.ts'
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
