import { NexusError } from '@nexus/kit/errors'
import { Refusal } from '@nexus/kit/refusal'
import { readRecords } from '@nexus/kit/tables/records'
import { type Ask, unclear } from '@nexus/payments/provider'
import { jsonOf } from '@nexus/runtime/http/transport'
import { z } from 'zod'

/** The largest page that the platform gives. */
export const PAGE = 100

const page = z.object({
  pagination: z.object({ total: z.number().default(0) }),
  data: z
    .array(
      z.object({
        amount: z.string(),
        status: z.string(),
        external_payment_id: z.string().optional(),
        disbursement: z.object({ name: z.string() }).optional(),
      }),
    )
    .nullish(),
})

interface Disbursement {
  id: string
  name: string
}
/** By our ID of the payment. */
type Found = Map<string, { amount: string; status: string; disbursement: string }>

/**
 * The payments of the disbursements of one file, as far as the platform knows them.
 * @param name the file's ID, with which the name of each begins
 * @param ids of the file's payments
 */
export async function readPayments(
  ask: Ask,
  name: string,
  disbursements: readonly Disbursement[],
  ids: readonly string[],
): Promise<Found> {
  return (await readExport(ask, name, disbursements)) ?? readPages(ask, name, disbursements, ids)
}

/** One page of the payments whose ID or disbursement's name has a text. */
export async function searchPayments(ask: Ask, text: string, more = '&page=1') {
  const answer = await ask('GET', `/payments?q=${encodeURIComponent(text)}&page_limit=${PAGE}${more}`)
  const read = page.safeParse(jsonOf(answer))
  if (answer.status !== 200 || !read.success) throw unclear('payments', answer.status)
  return { payments: read.data.data ?? [], total: read.data.pagination.total }
}

/** The statuses that a payment of ours has in any disbursement. */
export const readStatuses = async (ask: Ask, id: string): Promise<string[]> =>
  (await searchPayments(ask, id)).payments.filter(one => one.external_payment_id === id).map(({ status }) => status)

/** Some columns of a table, or null if it lacks one. */
function readColumns(bytes: Uint8Array, names: readonly string[]): string[][] | null {
  const rows: string[][] = []
  let places: number[] | undefined
  readRecords(new TextDecoder().decode(bytes), { delimiter: ',', headerLine: 1 }, fields => {
    if (places) rows.push(places.map(place => fields[place] ?? ''))
    else places = names.map(name => fields.indexOf(name))
  })
  return places === undefined || places.includes(-1) ? null : rows
}

/** All payments in one request. @returns null if there is no export, as for an API key without `read:exports` */
async function readExport(ask: Ask, name: string, disbursements: readonly Disbursement[]): Promise<Found | null> {
  try {
    const { status, bytes } = await ask('GET', `/exports/payments?q=${encodeURIComponent(name)}`)
    const rows = status === 200 && readColumns(bytes, ['Disbursement.ID', 'ExternalPaymentID', 'Amount', 'Status'])
    if (!rows) return null
    const found: Found = new Map()
    const names = new Map(disbursements.map(one => [one.id, one.name]))
    for (const [id = '', payment, amount = '', status = ''] of rows) {
      const disbursement = names.get(id)
      if (disbursement && payment) found.set(payment, { amount, status, disbursement })
    }
    return found
  } catch (error) {
    if (error instanceof Refusal || (error instanceof NexusError && error.code !== 'rate-limited')) return null
    throw error
  }
}

/**
 * The platform sorts only by time, and the payments of a disbursement have the same. So its pages overlap and leave rows out. We read them in other
 * orders while that finds more than one row a request, and then ask for the rest by ID.
 */
async function readPages(
  ask: Ask,
  name: string,
  disbursements: readonly Disbursement[],
  ids: readonly string[],
): Promise<Found> {
  const found: Found = new Map()
  const names = new Set(disbursements.map(one => one.name))
  const search = async (text: string, more?: string) => {
    const { payments, total } = await searchPayments(ask, text, more)
    for (const { external_payment_id: id, disbursement, ...payment } of payments)
      if (id !== undefined && disbursement && names.has(disbursement.name))
        found.set(id, { ...payment, disbursement: disbursement.name })
    return total
  }
  let total = 1
  for (const order of ['created_at&direction=asc', 'updated_at&direction=asc', 'updated_at&direction=desc']) {
    const before = found.size
    for (let number = 1; (number - 1) * PAGE < total; number++)
      total = await search(name, `&page=${number}&sort=${order}`)
    if (Math.min(total - found.size, found.size - before) <= total / PAGE) break
  }
  for (const id of ids) if (found.size < total && !found.has(id)) await search(id)
  return found
}
