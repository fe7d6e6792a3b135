/** The requests that find, make, fill and start disbursements on the platform. */
import { tryAgainError } from '@nexus/kit/errors'
import { type Ask, fileIdOf, unclear } from '@nexus/payments/provider'
import { jsonOf } from '@nexus/runtime/http/transport'
import { z } from 'zod'
import { type Fault, type Row, readRefusal } from './instructions.ts'
import { PAGE } from './payments.ts'

const assets = z.array(z.object({ id: z.string(), code: z.string() }))
const disbursement = z.object({
  id: z.string().regex(/^[\w-]+$/),
  name: z.string(),
  status: z.string(),
  asset: z.object({ code: z.string() }).nullish(),
  total_payments: z.number().optional(),
})
export type Disbursement = z.infer<typeof disbursement>
const page = z.object({
  pagination: z.object({ total: z.number().optional() }).optional(),
  data: z.array(disbursement).nullish(),
})

/** Why the platform does not go on with a disbursement. `faults` has the rows for which it refused an upload. */
export interface Refused {
  problem: string
  faults?: Map<Row, Fault>
}

/** What each disbursement takes from the connection file. */
interface Settings {
  assetId: string
  currency?: string | undefined
  walletId: string
  verification: string
}

export interface Upload {
  name: string
  bytes: Uint8Array
  rows: readonly Row[]
  currency: string | undefined
}

export const partName = (file: string, number: number): string => `${file}-part-${number}`

const json = (value: unknown) => ({ body: new TextEncoder().encode(JSON.stringify(value)) })
const isSuccess = (status: number) => status >= 200 && status < 300

function explain(what: string, status: number): Refused {
  if (status !== 400 && status !== 403) throw unclear(what, status)
  return { problem: `the platform refuses ${what} (${status}): look at it there` }
}

export function openDisbursements(ask: Ask, { assetId, currency: declared, walletId, verification }: Settings) {
  /** All whose names have a text. Names are unique, so pages in their order do not overlap. */
  async function search(text: string): Promise<Map<string, Disbursement>> {
    const found = new Map<string, Disbursement>()
    for (let number = 1; ; number++) {
      const query = `q=${encodeURIComponent(text)}&page_limit=${PAGE}&page=${number}&sort=name&direction=asc`
      const answer = await ask('GET', `/disbursements?${query}`)
      const read = page.safeParse(jsonOf(answer))
      if (answer.status !== 200 || !read.success) throw unclear('a disbursement', answer.status)
      const before = found.size
      for (const one of read.data.data ?? []) found.set(one.name, one)
      if (found.size >= (read.data.pagination?.total ?? 0)) return found
      if (found.size === before) throw unclear('the rest of its disbursements', answer.status)
    }
  }

  /** The disbursement of a whole file, and those of its parts. */
  async function list(file: string): Promise<{ whole: Disbursement | undefined; parts: Disbursement[] }> {
    const found = await search(file)
    const isPart = ({ name }: Disbursement) => name === partName(file, Number(name.split('-').at(-1)))
    return { whole: found.get(file), parts: [...found.values()].filter(isPart) }
  }

  /** A key need not be allowed to list assets. Then the draft of the disbursement names its asset. */
  async function checkCurrency(currency: string): Promise<string | null> {
    const answer = await ask('GET', '/assets')
    const asset = assets.safeParse(jsonOf(answer)).data?.find(({ id }) => id === assetId)
    return asset ? assetMismatch(asset.code, declared, currency) : null
  }

  function checkAsset({ name, asset }: Disbursement, currency: string | undefined): Refused | null {
    if (currency === undefined) return null
    if (!asset) throw unclear('the asset of a disbursement', 200)
    const mismatch = assetMismatch(asset.code, declared, currency)
    return mismatch ? { problem: `${mismatch}. Delete the draft ${name} on the platform first` } : null
  }

  async function create({ name, currency }: Upload): Promise<Refused | null> {
    const problem = currency && (await checkCurrency(currency))
    if (problem) return { problem }
    const { status } = await ask(
      'POST',
      '/disbursements',
      json({
        name,
        asset_id: assetId,
        wallet_id: walletId,
        registration_contact_type: 'PHONE_NUMBER',
        verification_field: verification,
      }),
    )
    return isSuccess(status) ? null : explain('a new disbursement', status)
  }

  async function fill({ id }: Disbursement, { bytes, rows }: Upload): Promise<Refused | null> {
    const answer = await ask('POST', `/disbursements/${id}/instructions`, formWith(bytes))
    if (isSuccess(answer.status)) return null
    return answer.status === 400 ? readRefusal(jsonOf(answer), rows) : explain('the list of payments', answer.status)
  }

  /** Starts a disbursement that is ready. */
  async function start(found: Disbursement, currency: string | undefined): Promise<Refused | null> {
    const mismatch = checkAsset(found, currency)
    if (mismatch) return mismatch
    const { status } = await ask('PATCH', `/disbursements/${found.id}/status`, json({ status: 'STARTED' }))
    if (status === 409)
      throw tryAgainError(
        'balance-too-low',
        'the balance of the platform is too low to start: pay in the rest first',
        {},
      )
    return isSuccess(status) ? null : explain('to start', status)
  }

  /** Gives the platform a list of payments, and starts nothing. @param draft the disbursement, if it exists */
  async function upload(list: Upload, draft: Disbursement | undefined): Promise<Refused | null> {
    const refused = draft ? null : await create(list)
    if (refused) return refused
    const found = draft ?? (await search(list.name)).get(list.name)
    if (found?.status !== 'DRAFT') throw unclear('a disbursement that it has just made', 200)
    return checkAsset(found, list.currency) ?? fill(found, list)
  }

  return { list, checkCurrency, upload, start }
}
export type Disbursements = ReturnType<typeof openDisbursements>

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
