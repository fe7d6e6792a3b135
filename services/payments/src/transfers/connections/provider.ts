import type { Store } from '@nexus/runtime/database/sqlite'
import type { Transport } from '@nexus/runtime/http/transport'
import type { z } from 'zod'
import type { Ask, Counterpart } from '../../formats/counterpart.ts'
import type { History } from '../../store/history.ts'
import type { Notes } from '../../store/notes.ts'
import type { Applied } from '../replies/applied.ts'
import type { Deposits } from './deposits.ts'
import type { FailureCause } from './failure-causes.ts'
import type { Statement, StatementQuery } from './statement.ts'

/** An account at a provider, as a connection file describes it. */
export interface Account<Settings> {
  settings: Settings
  /** Adds the URL, the token and the time limit. */
  ask: Ask
  url: string
  timeoutMs: number
  /** For requests that must not carry the token. */
  transport: Transport
  clock: () => number
}

/** What outlasts a run. */
export interface Memory {
  notes: Notes
  history: History
  /** Payments that need not be asked for again, and are left out of reports. */
  isPaid?: ((id: string) => boolean) | undefined
  /** The paths of earlier reports, if a folder keeps them. */
  reportFiles?: () => readonly string[]
  /** Our files that the provider may have, and whose payments may not all have ended. */
  openFiles?: () => Iterable<Uint8Array>
  /** Dates status reports in place of the account's clock. On a development chain it follows the chain, whose time can jump. */
  reportClock?: (() => number) | undefined
}

export interface PlannedPayment {
  row: number
  /** A phone number with its `+`, or an account. */
  to: string
  network: string
  /** Such as `4512.37`. */
  amount: string
}

/** The amounts that one phone company or bank takes in one payment, such as `100` or `4512.37`. */
export interface StatedLimits {
  minAmount?: string | undefined
  maxAmount?: string | undefined
}

/** A payment provider with an API. The core asks whether it has a capability, and never who it is. */
export interface Provider<Settings = unknown> {
  /** Its name in messages. */
  title: string
  /** Its field in a connection file. */
  settings: z.ZodType<Settings>
  /** @param at resolves a path of the connection file */
  resolveFiles?(settings: Settings, at: (file: string) => string): Settings
  /** How the ledger knows the account, if the URL cannot name it. */
  accountName?(settings: Settings): string
  /** Says what a member of the payment committee must add to its settings, to know that its token is of the provider's account. */
  whyNoMember?(settings: Settings): string | null
  /** Recognises stored templates without the field `provider`: by their columns in small letters, and their word for "paid". */
  templateForm?: { columns: readonly string[]; paid: string }
  /** It pays one asset, usually dollars, in every country. */
  paysOneAsset?: true
  /** It refuses a file that has a phone number or account twice. */
  takesNumberOnce?: true

  payouts(account: Account<Settings>, memory: Memory): Counterpart
  /**
   * INV-PAY-10: what never leaves again once a payment was refused or decided. `file`: the core keeps back its whole file.
   * `payment`: `give` leaves out what `history.isClosed`, and asks for a replaced payment before it sends the replacement.
   */
  withholds: 'file' | 'payment'
  /** `answers` also gets the files that were kept back, since a part of them may have arrived. */
  followsWithheld?: true
  /** Reads its own reports in place of the template, and gives reasons that say what to do. @returns null for another kind of file */
  applyReport?(
    store: Store,
    imported: { number: number; currency: string; importedAt: string },
    bytes: Uint8Array,
    reasonOf: (reason: string) => string,
  ): Applied | null
  /** @returns why it would reject payments */
  checkLimits?(
    account: Account<Settings>,
    currency: string,
    payments: Iterable<PlannedPayment>,
  ): Promise<{ row: number; text: string }[]>
  /** Payouts on chain keep within the strictest of these. */
  readLimits?(account: Account<Settings>, currency: string): Promise<StatedLimits[]>

  premiums?(account: Account<Settings>, currency: string): Deposits
  /** What its failure codes mean. Stored codes do not name their provider, so two providers must not differ on one. */
  failures?: Readonly<Record<string, FailureCause>>
  /** @throws NexusError, a retryable one without a clear answer */
  fetchStatement?(account: Account<Settings>, query: StatementQuery): Promise<Statement>
  /** Reads a statement that an officer has downloaded. @throws Refusal */
  readStatement?(bytes: Uint8Array, query: StatementQuery): Statement
}
