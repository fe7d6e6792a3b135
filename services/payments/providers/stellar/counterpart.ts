import { setTimeout } from 'node:timers/promises'
import { parseRetryAfter } from '@nexus/evidence/packs/retry-after'
import { NexusError, tryAgainError } from '@nexus/kit/errors'
import {
  type Ask,
  type Counterpart,
  fileIdOf,
  IN_WITHHELD_FILE,
  isDone,
  type Memory,
  memoryNotes,
  NO_HISTORY,
  type Outcome,
  statusReport,
} from '@nexus/payments/provider'
import { z } from 'zod'
import { openDisbursements } from './disbursements.ts'
import { FAULTS, type Fault, type Row, readRows } from './instructions.ts'
import { hasRest, isSettled, readFaults, sendFile } from './parts.ts'
import { readPayments } from './payments.ts'

/** The settings of each disbursement on a Stellar Disbursement Platform. Its dashboard and API show the IDs. */
export const stellarSchema = z.strictObject({
  assetId: z.string().min(1),
  /** The currency of an asset whose code does not show it, such as JPY for GYEN. */
  currency: z
    .string()
    .regex(/^[A-Z]{3}$/, 'a code such as JPY')
    .optional(),
  /** The wallet that recipients are invited to. */
  walletId: z.string().min(1),
  /** Name of the organisation on a platform with several. */
  tenant: z.string().optional(),
  /** The kind of the ID by which people show who they are when they register. */
  verification: z.enum(['NATIONAL_ID_NUMBER', 'PIN', 'DATE_OF_BIRTH', 'YEAR_MONTH']).default('NATIONAL_ID_NUMBER'),
})
export type StellarSettings = z.infer<typeof stellarSchema>

/** A failed payment can be tried again on the platform, and then succeed. */
const ENDS: Readonly<Record<string, Outcome['end']>> = { SUCCESS: 'paid', FAILED: 'refused', CANCELED: 'refused' }

/** The platform allows 40 requests for one path in this time. */
const WINDOW_SECONDS = 20
const MAX_WAIT_SECONDS = 120
const MAX_WAITS = 5

/**
 * Pays through a Stellar Disbursement Platform, which invites people by SMS and pays them once they have a wallet. Each file is a disbursement, named by
 * the file's ID, and names are unique there. So after any time-out, the state of the disbursement says what is left to do. A file that it
 * cannot take whole goes in parts: see `parts.ts`.
 */
export function stellarPlatform(
  inner: Ask,
  settings: StellarSettings,
  clock: () => number = Date.now,
  sleep: (ms: number) => Promise<void> = setTimeout,
  memory: Memory = { notes: memoryNotes(), history: NO_HISTORY },
): Counterpart {
  const { tenant } = settings
  const headers = tenant === undefined ? {} : { 'SDP-Tenant-Name': tenant }
  /** A request that gets 429 has not reached the platform's handler, so each kind can be repeated. */
  const ask: Ask = async (method, route, more = {}) => {
    for (let waits = 0; ; waits++) {
      const answer = await inner(method, route, { ...more, headers })
      if (answer.status !== 429) return answer
      const seconds = parseRetryAfter(answer.retryAfter ?? null, clock() / 1_000) ?? WINDOW_SECONDS
      if (waits === MAX_WAITS || seconds > MAX_WAIT_SECONDS)
        throw tryAgainError('rate-limited', `the platform limits requests: try again in ${seconds} seconds`, {
          retryAfterSeconds: seconds,
        })
      await sleep(Math.max(seconds, 1) * 1_000)
    }
  }

  const platform = openDisbursements(ask, settings)
  const held = new Map<string, string>()
  const sending = { ask, platform, memory, onHeld: (payment: string, fault: Fault) => held.set(payment, FAULTS[fault]) }

  /** Files that are not sent to their end, by their IDs. The first parts of a divided one may be paid already. */
  const unfinished = new Map<string, Uint8Array>()

  async function give(bytes: Uint8Array, currency: string | undefined): Promise<string | null> {
    const name = fileIdOf(bytes)
    unfinished.set(name, bytes)
    const problem = await sendFile(sending, bytes, currency)
    if (problem === null) unfinished.delete(name)
    return problem
  }

  /** Nothing of this file is on the platform. If it is withheld, nothing else would tell people of its other payments. */
  function holdLeftBehind(rows: readonly Row[]): null {
    if (!rows.some(({ payment }) => isSettled(memory, payment))) return null
    // A list by which a committee's member asks has no phones.
    for (const { payment, phone } of rows) if (phone && !isSettled(memory, payment)) held.set(payment, IN_WITHHELD_FILE)
    return null
  }

  const reportOn = async (bytes: Uint8Array, known: ReadonlySet<string>) => {
    const name = fileIdOf(bytes)
    if (isDone(name, known)) return null
    const { whole, parts } = await platform.list(name)
    const all = whole ? [whole, ...parts] : parts
    const faults = readFaults(memory, name) ?? (parts.length > 0 ? new Map<string, Fault>() : undefined)
    const rows = readRows(bytes)
    if (all.length === 0 && !faults) return holdLeftBehind(rows)
    const ids = rows.map(({ payment }) => payment)
    const found = await readPayments(ask, name, all, ids)
    // People have dealt with a held payment that is closed.
    const missing = ids.filter(id => !found.has(id) && !(faults && isSettled(memory, id)))
    for (const id of faults ? missing : [])
      if (faults?.has(id) || !unfinished.has(name)) sending.onHeld(id, faults?.get(id) ?? 'other')
    if (found.size === 0) return faults ? null : holdLeftBehind(rows)
    const outcomes = [...found].map(([id, { amount, status }]) => {
      const end = ENDS[status] ?? 'open'
      return { id, amount, status, end }
    })
    return statusReport(name, outcomes, known, (memory.reportClock ?? clock)(), missing.length > 0)
  }

  function* listFollowed(taken: Iterable<Uint8Array>) {
    for (const bytes of taken) {
      if (unfinished.size > 0) unfinished.delete(fileIdOf(bytes)) // it has been withheld since
      yield bytes
    }
    for (const [name, bytes] of unfinished) if (readFaults(memory, name)) yield bytes
  }

  return {
    checkCurrency: platform.checkCurrency,
    balance: async () => null, // its accounts are on the Stellar network
    give: (_, bytes, currency) => give(bytes, currency),
    sendsRest: bytes => hasRest(memory, bytes),
    takeHeld() {
      const all = [...held].map(([payment, problem]) => ({ payment, problem }))
      held.clear()
      return all
    },
    async *answers(known, taken) {
      let failure: NexusError | undefined
      for (const bytes of listFollowed(taken())) {
        const report = await reportOn(bytes, known).catch(error => {
          // A failure of one disbursement holds up no other, but one of the platform would only repeat.
          if (!(error instanceof NexusError) || error.code !== 'bank-unclear') throw error
          failure ??= error
          return null
        })
        if (report) yield report
      }
      if (failure) throw failure
    },
  }
}
