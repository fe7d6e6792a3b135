/**
 * `@nexus/payments/provider`: all that a payment provider imports from Nexus. docs/how-to/adding.md offers it, so each name here stays.
 * The list of providers imports each provider, so nothing here may import that list.
 */
export { scaleDecimal, unscaleDecimal } from '@nexus/kit/decimal'
export { inputError, NexusError, tryAgainError } from '@nexus/kit/errors'
export { tableText as replyText } from '@nexus/kit/tables/table-text'
export { requirePrivate } from '@nexus/runtime/files/private-file'
export { jsonOf } from '@nexus/runtime/http/transport'
export { type Ask, type Counterpart, fileIdOf, IN_WITHHELD_FILE, unclear } from './formats/counterpart.ts'
export { currencyDecimals } from './formats/currency.ts'
export { inTurns } from './formats/name-check.ts'
export { type Heard, hear, sourceOf } from './store/heard.ts'
export { type History, NO_HISTORY } from './store/history.ts'
export type { Payment } from './store/ledger.ts'
export { memoryNotes, type Notes } from './store/notes.ts'
export type { Deposits, Limits, PinPrompt, Report } from './transfers/connections/deposits.ts'
export type { FailureCause } from './transfers/connections/failure-causes.ts'
export { failureCodeIn } from './transfers/connections/failure-code.ts'
export type { Account, Memory, PlannedPayment, Provider, StatedLimits } from './transfers/connections/provider.ts'
export { sentRows } from './transfers/connections/sent-rows.ts'
export type { Movement, MovementKind, Statement, StatementQuery, Transfer } from './transfers/connections/statement.ts'
export {
  CONFIRMED_AFTER_MS,
  firstReportAt,
  isDone,
  type Outcome,
  statusReport,
} from './transfers/connections/status-report.ts'
