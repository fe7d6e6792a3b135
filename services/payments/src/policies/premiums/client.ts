import { inputError, NexusError, tryAgainError } from '@nexus/kit/errors'
import { jsonOf, type Transport } from '@nexus/runtime/http/transport'
import { asker } from '../../formats/counterpart.ts'
import type { ReleasedRow, RowChange } from '../../people/lists/row-changes.ts'
import type { Cancelled, Correction } from '../actions.ts'
import type { Complaint } from '../complaints/complaints.ts'
import type { Policy } from '../policies.ts'
import type { RefusalContext, RefusedRow } from '../refusals.ts'
import { MAX_BUYERS, START_TIMEOUT_MS } from '../requests.ts'
import type { SoldOffer } from './catalogue.ts'
import type { ListedSale, SalesSummary } from './routes.ts'
import type { SalesRequest, Started } from './sales-request.ts'

/** The sales of a running bridge. Every method is safe to repeat. */
export interface SalesClient {
  summary(): Promise<SalesSummary>
  offers(): Promise<SoldOffer[]>
  /** @param onProgress gets the number of buyers in each part that the bridge has answered */
  start(request: SalesRequest, onProgress?: (buyers: number) => void): Promise<Started[]>
  /** @param cooperative as in its members' IDs; empty for people without one */
  list(cooperative?: string): Promise<ListedSale[]>
  close(sale: string, by: string): Promise<void>
  complaints(): Promise<Complaint[]>
  answer(reference: string, answer: string, by: string): Promise<void>
}

export type ListedPolicy = Omit<Policy, 'nationalId'> & { listedId?: string | undefined }

export interface PolicyClient extends SalesClient {
  policies(): Promise<ListedPolicy[]>
  /** Corrects a policy, or tops it up. */
  correct(correction: Correction): Promise<Started>
  askAgain(policy: string, by: string): Promise<Started>
  cancel(policy: string, by: string): Promise<Cancelled>
  /** Sells a held row. */
  confirm(application: string, by: string): Promise<Started>
  /** Takes a held row for the person whom the book has at its number. */
  identify(application: string, by: string): Promise<Started>
  /** Forgets a held or refused row. */
  dismiss(application: string, by: string): Promise<void>
  /** What officers made of the rows of a cooperative's lists. */
  rowChanges(cooperative: string | undefined): Promise<RowChange[]>
  keepReleases(cooperative: string | undefined, rows: readonly ReleasedRow[]): Promise<void>
  /** Keeps rows that could not be read, so that a clerk finds their people. */
  keepRefusals(context: RefusalContext, rows: readonly RefusedRow[]): Promise<void>
}

/** JSON has amounts as text. */
const withAmounts = <T extends object>(answer: T): T => ({
  ...answer,
  ...Object.fromEntries(
    Object.entries(answer).flatMap(([key, value]) => (key.endsWith('Amount') ? [[key, BigInt(value)]] : [])),
  ),
})

/** @throws NexusError `bad-option` for a URL that would carry phone numbers in the clear */
export function connectSales(transport: Transport, url: string, tokenFile: string): PolicyClient {
  const { protocol, hostname = '' } = URL.parse(url) ?? {}
  if (protocol !== 'https:' && !(protocol === 'http:' && ['localhost', '127.0.0.1', '[::1]'].includes(hostname)))
    throw inputError('bad-option', `invalid bridge "${url}": expected https://…, or http:// on this computer`)
  const ask = asker(transport, { url: url.replace(/\/+$/, ''), tokenFile }, START_TIMEOUT_MS)

  function explainSilence(error: unknown): never {
    if (!(error instanceof NexusError) || !['peer-unreachable', 'peer-timeout'].includes(error.code)) throw error
    const message = `the bridge at ${url} does not answer. Have its node started, then repeat this: nobody is asked or insured twice`
    throw tryAgainError(error.code, message, { url, problem: error.message }, error)
  }

  async function call<T>(route: string, value?: object): Promise<T> {
    const text = JSON.stringify(value, (_, field) => (typeof field === 'bigint' ? `${field}` : field))
    const answer = await (value
      ? ask('POST', route, { body: new TextEncoder().encode(text) })
      : ask('GET', route)
    ).catch(explainSilence)
    const json = jsonOf(answer)
    if (answer.status === 200 && json !== undefined) return json as T // of a bridge that the caller runs
    if (answer.status === 404 || answer.status === 200)
      throw inputError('no-seller', `${url} sells no covers: is it a bridge, with "premiums" in its configuration?`)
    const { code = 'no-answer', message = `${url} answered ${answer.status}` } = (json ?? {}) as Record<string, string>
    throw (answer.status >= 500 ? tryAgainError : inputError)(code, message)
  }

  async function readPages<T>(routeAfter: (last: T | undefined) => string): Promise<T[]> {
    const all: T[] = []
    for (;;) {
      const page = await call<T[]>(routeAfter(all.at(-1)))
      if (page.length === 0) return all
      all.push(...page)
    }
  }

  return {
    summary: () => call('/sales/summary'),
    offers: () => call('/sales/offers'),
    async start(request, onProgress) {
      const outcomes: Started[] = []
      // The bridge checks each offer of a request, and buys its covers together. So a request should have few places.
      const rows = [...Map.groupBy(request.buyers.entries(), ([, { place }]) => place).values()].flat()
      for (let n = 0; n < rows.length; n += MAX_BUYERS) {
        const some = rows.slice(n, n + MAX_BUYERS)
        const part =
          rows.length > MAX_BUYERS ? { index: n / MAX_BUYERS, isLast: n + MAX_BUYERS >= rows.length } : undefined
        const answers = await call<Started[]>('/sales', { ...request, part, buyers: some.map(([, buyer]) => buyer) })
        for (const [at, [index]] of some.entries()) {
          const one = answers[at] ?? { kind: 'unknown', problem: 'the bridge gave no answer for this person' }
          outcomes[index] = withAmounts(one)
        }
        onProgress?.(some.length)
      }
      return outcomes
    },
    correct: correction => call<Started>('/sales/correct', correction).then(withAmounts),
    askAgain: (policy, by) => call<Started>('/sales/correct', { policy, by, retry: true }).then(withAmounts),
    cancel: (policy, by) => call<Cancelled>('/sales/cancel', { policy, by }).then(withAmounts),
    confirm: (application, by) => call<Started>('/sales/confirm', { application, by }).then(withAmounts),
    identify: (application, by) => call<Started>('/sales/identify', { application, by }).then(withAmounts),
    dismiss: async (application, by) => void (await call('/sales/dismiss', { application, by })),
    rowChanges: cooperative => call('/sales/changes', { cooperative }),
    async keepReleases(cooperative, rows) {
      for (let n = 0; n < rows.length; n += MAX_BUYERS)
        await call('/sales/releases', { cooperative, rows: rows.slice(n, n + MAX_BUYERS) })
    },
    async keepRefusals(context, rows) {
      for (let n = 0; n < rows.length; n += MAX_BUYERS)
        await call('/sales/refusals', { ...context, rows: rows.slice(n, n + MAX_BUYERS) })
    },
    async list(cooperative) {
      const filter = cooperative === undefined ? '' : `&cooperative=${encodeURIComponent(cooperative)}`
      return readPages<ListedSale>(last => `/sales?after=${last?.sale ?? ''}${filter}`)
    },
    policies: async () =>
      (await readPages<ListedPolicy>(last => `/sales/policies?after=${last?.number ?? ''}`)).map(withAmounts),
    complaints: () => call('/sales/complaints'),
    answer: async (reference, answer, by) => void (await call('/sales/complaints', { reference, answer, by })),
    close: async (sale, by) => void (await call('/sales/close', { sale, by })),
  }
}
