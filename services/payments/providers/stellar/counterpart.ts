import { setTimeout } from 'node:timers/promises'
import { parseRetryAfter } from '@nexus/evidence/packs/retry-after'
import { NexusError, tryAgainError } from '@nexus/kit/errors'
import { jsonOf } from '@nexus/runtime/transport'
import { z } from 'zod'
import { type Ask, type Counterpart, fileIdOf, unclear } from '../../src/formats/counterpart.ts'
import { isDone, type Outcome, statusReport } from '../../src/transfers/connections/status-report.ts'
import { PAGE, readPayments } from './payments.ts'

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

const assets = z.array(z.object({ id: z.string(), code: z.string() }))
const disbursement = z.object({
  id: z.string().regex(/^[\w-]+$/),
  name: z.string(),
  status: z.string(),
  asset: z.object({ code: z.string() }).nullish(),
})
const disbursements = z.object({ data: z.array(disbursement).nullish() })
/** A failed payment can be tried again on the platform, and then succeed. */
const ENDS: Readonly<Record<string, Outcome['end']>> = { SUCCESS: 'paid', FAILED: 'refused', CANCELED: 'refused' }

/** The platform allows 40 requests for one path in this time. */
const WINDOW_SECONDS = 20
const MAX_WAIT_SECONDS = 120
const MAX_WAITS = 5

const START = 'to start'
const json = (value: unknown) => ({ body: new TextEncoder().encode(JSON.stringify(value)) })

/**
 * Pays through a Stellar Disbursement Platform, which invites people by SMS and pays them once they have a wallet. Each file is a disbursement, named by
 * the file's ID, and names are unique there. So after any time-out, the state of the disbursement says what is left to do.
 */
export function stellarPlatform(
  inner: Ask,
  { assetId, currency: declared, walletId, tenant, verification }: StellarSettings,
  clock: () => number = Date.now,
  sleep: (ms: number) => Promise<void> = setTimeout,
  reportClock: () => number = clock,
): Counterpart {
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

  const find = async (name: string) => {
    const answer = await ask('GET', `/disbursements?q=${encodeURIComponent(name)}&page_limit=${PAGE}`)
    const read = disbursements.safeParse(jsonOf(answer))
    if (answer.status !== 200 || !read.success) throw unclear('a disbursement', answer.status)
    return read.data.data?.find(one => one.name === name)
  }
  /** @returns why the platform refuses, or null */
  const change = async (what: string, ...request: Parameters<Ask>): Promise<string | null> => {
    const { status } = await ask(...request)
    if (status >= 200 && status < 300) return null
    if (status === 409 && what === START)
      throw tryAgainError(
        'balance-too-low',
        'the balance of the platform is too low to start: pay in the rest first',
        {},
      )
    if (status === 400 || status === 403) return `the platform refuses ${what} (${status}): look at it there`
    throw unclear(what, status)
  }
  /** The request that brings a disbursement on from each state. */
  const steps: Readonly<Record<string, (id: string, bytes: Uint8Array) => Promise<string | null>>> = {
    DRAFT: (id, bytes) => change('the list of payments', 'POST', `/disbursements/${id}/instructions`, formWith(bytes)),
    READY: id => change(START, 'PATCH', `/disbursements/${id}/status`, json({ status: 'STARTED' })),
  }
  const create = (name: string) =>
    change('a new disbursement', 'POST', '/disbursements', {
      ...json({
        ...{ name, asset_id: assetId, wallet_id: walletId },
        ...{ registration_contact_type: 'PHONE_NUMBER', verification_field: verification },
      }),
    })

  const reportOn = async (bytes: Uint8Array, known: ReadonlySet<string>) => {
    const name = fileIdOf(bytes)
    const disbursement = isDone(name, known) ? undefined : await find(name)
    if (!disbursement) return null
    const { found, isWhole } = await readPayments(ask, disbursement, bytes)
    if (found.size === 0) return null
    const outcomes = [...found].map(([id, one]) => {
      const end = ENDS[one.status] ?? 'open'
      return { id, ...one, end: end === 'paid' && !isWhole ? 'open' : end }
    })
    return statusReport(name, outcomes, known, reportClock())
  }

  /** A key need not be allowed to list assets. Then the draft of the disbursement names its asset. */
  const checkCurrency = async (currency: string) => {
    const answer = await ask('GET', '/assets')
    const asset = assets.safeParse(jsonOf(answer)).data?.find(({ id }) => id === assetId)
    return asset ? assetMismatch(asset.code, declared, currency) : null
  }

  return {
    checkCurrency,
    balance: async () => null, // its accounts are on the Stellar network
    async give(_, bytes, currency) {
      const name = fileIdOf(bytes)
      let problem = (await find(name)) ? null : (currency && (await checkCurrency(currency))) || (await create(name))
      for (let turn = 0; problem === null && turn < 3; turn++) {
        const found = await find(name)
        const step = found && steps[found.status]
        if (!found) throw unclear('a disbursement that it has just made', 200)
        if (!step) return null // started, and perhaps paused or done
        if (currency !== undefined) {
          if (!found.asset) throw unclear('the asset of a disbursement', 200)
          const mismatch = assetMismatch(found.asset.code, declared, currency)
          if (mismatch) return `${mismatch}. Delete the draft ${name} on the platform first`
        }
        problem = await step(found.id, bytes)
      }
      if (problem === null) throw unclear('the start of a disbursement', 200)
      return problem
    },
    async *answers(known, taken) {
      let failure: NexusError | undefined
      for (const bytes of taken()) {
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

/** The platform pays each amount as so many units of its asset. Codes such as USDC and PYUSD show their currency. */
function assetMismatch(code: string, declared: string | undefined, currency: string): string | null {
  const shows = (one: string) => code.toUpperCase().startsWith(one) || code.toUpperCase().endsWith(one)
  const known = ['USD', 'EUR'].find(shows) ?? declared
  if (known === undefined ? shows(currency) : known === currency) return null
  const advice = known
    ? `Import amounts in ${known}, or set "assetId" to an asset in ${currency}`
    : `If one is worth 1 ${currency}, add "currency": "${currency}" beside "assetId"`
  return `nothing is sent: the list is in ${currency}, and the platform pays ${code}. ${advice}`
}

function formWith(bytes: Uint8Array) {
  const boundary = `nexus-${fileIdOf(bytes)}`
  const head = `--${boundary}\r\nContent-Disposition: form-data; name="file"; filename="payments.csv"\r\nContent-Type: text/csv\r\n\r\n`
  return {
    body: new Uint8Array(Buffer.concat([Buffer.from(head), bytes, Buffer.from(`\r\n--${boundary}--\r\n`)])),
    contentType: `multipart/form-data; boundary=${boundary}`,
  }
}
