import { followMigration } from '@nexus/runtime/events/follow'
import { registryMigration } from '@nexus/runtime/evidence-registry/registry'
import { callsMigration } from '@nexus/runtime/sender/calls'
import { paymentFeesMigration } from '../store/fees.ts'
import { heardDetailsMigration, heardMigration } from '../store/heard.ts'
import { ledgerMigrations, withBookTables } from '../store/ledger.ts'
import { outboxMigrations } from '../store/outbox.ts'
import {
  batchesMigration,
  bookMigration,
  complaintsMigration,
  holdsMigration,
  noticesMigration,
  openSubsidyMigration,
  packsMigration,
  paymentIndexesMigration,
  prepaidMigration,
  salesMigration,
  screeningsMigration,
} from '../store/tables/bridge.ts'
import { journalMigration } from '../store/tables/journal.ts'
import { wholeFileMigration } from '../store/whole-file.ts'
import { answerFilesMigration, answerFolderMigration, answerVersionsMigration } from '../transfers/rail/files.ts'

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
