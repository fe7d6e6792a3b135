import { calendarMigration, importClocksMigration } from '../calendar.ts'
import { aliasesMigration } from '../earlier-payments.ts'
import { accountsMigration } from './accounts.ts'
import { sharedBookMigration } from './book.ts'
import { farmerTextsMigration, orderNewsMigration, searchMigration } from './farmer.ts'
import { groupSalesMigration } from './groups.ts'
import { rowChangesMigration, settledRowsMigration, verificationMigration } from './lists.ts'
import { shillingsMigration } from './local-currency.ts'
import { offersMigration } from './offers.ts'
import { payeeChangesMigration, pinnedPaymentsMigration } from './payees.ts'
import { draftedRunsMigration, leftOutMigration } from './payouts.ts'
import { lackMigration, outcomesMigration, policiesMigration, sealsMigration } from './policies.ts'
import { replicaMigration } from './replica.ts'
import { runsMigration } from './runs.ts'

/**
 * Migrations since a ledger and a bridge's database have the same tables. Both apply them, in order: append yours, and never edit one that was released.
 * Keep each in a file that does not import the ledger, which imports this one.
 */
export const bookMigrations: readonly string[] = [
  sharedBookMigration,
  calendarMigration,
  offersMigration,
  shillingsMigration,
  policiesMigration,
  payeeChangesMigration,
  accountsMigration,
  farmerTextsMigration,
  searchMigration,
  sealsMigration,
  groupSalesMigration,
  runsMigration,
  pinnedPaymentsMigration,
  orderNewsMigration,
  draftedRunsMigration,
  replicaMigration,
  outcomesMigration,
  leftOutMigration,
  verificationMigration,
  rowChangesMigration,
  importClocksMigration,
  aliasesMigration,
  lackMigration,
  settledRowsMigration,
]
