import { calendarMigration } from '../accounts/calendar.ts'
import { accountsMigration } from '../accounts/tables.ts'
import { farmerTextsMigration, orderNewsMigration, searchMigration } from '../farmer/tables.ts'
import { runsMigration } from '../fiat-bridge/runs/tables.ts'
import { offersMigration } from '../offers/tables.ts'
import { payeeChangesMigration, pinnedPaymentsMigration } from '../payees/tables.ts'
import { draftedRunsMigration } from '../payouts/tables.ts'
import { outcomesMigration, policiesMigration, sealsMigration } from '../policies/tables.ts'
import { groupSalesMigration } from '../premiums/groups/tables.ts'
import { shillingsMigration } from '../shillings/tables.ts'
import { replicaMigration } from './replica/tables.ts'
import { sharedBookMigration } from './tables.ts'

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
]
