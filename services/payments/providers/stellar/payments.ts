import { NexusError } from '@nexus/kit/errors'
import { readRecords } from '@nexus/kit/tables/records'
import { Refusal } from '@nexus/kit/tables/refusal'
import { jsonOf } from '@nexus/runtime/transport'
import { z } from 'zod'
import { type Ask, unclear } from '../../src/formats/counterpart.ts'
import { sentRows } from '../../src/transfers/connections/sent-rows.ts'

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
type Found = Map<string, { amount: string; status: string }>

/**
 * The payments of a disbursement, as far as the platform knows them.
 * @param file ours, from which the disbursement was made
 */
export async function readPayments(
  ask: Ask,
  disbursement: Disbursement,
  file: Uint8Array,
): Promise<{ found: Found; isWhole: boolean }> {
  const ids = (sentRows(file) ?? []).map(cell => cell('paymentid'))
  const found = (await readExport(ask, disbursement)) ?? (await readPages(ask, disbursement, ids))
  return { found, isWhole: ids.every(id => found.has(id)) }
}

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
async function readExport(ask: Ask, { id, name }: Disbursement): Promise<Found | null> {
  try {
    const { status, bytes } = await ask('GET', `/exports/payments?q=${encodeURIComponent(name)}`)
    const rows = status === 200 && readColumns(bytes, ['Disbursement.ID', 'ExternalPaymentID', 'Amount', 'Status'])
    if (!rows) return null
    const found: Found = new Map()
    for (const [disbursement, payment, amount = '', status = ''] of rows)
      if (disbursement === id && payment) found.set(payment, { amount, status })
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
async function readPages(ask: Ask, { name }: Disbursement, ids: readonly string[]): Promise<Found> {
  const found: Found = new Map()
  const search = async (text: string, more = '') => {
    const answer = await ask('GET', `/payments?q=${encodeURIComponent(text)}&page_limit=${PAGE}${more}`)
    const read = page.safeParse(jsonOf(answer))
    if (answer.status !== 200 || !read.success) throw unclear('payments', answer.status)
    for (const { external_payment_id: id, disbursement, ...payment } of read.data.data ?? [])
      if (id !== undefined && disbursement?.name === name) found.set(id, payment)
    return read.data.pagination.total
  }
  let total = 1
  for (const order of ['created_at&direction=asc', 'updated_at&direction=asc', 'updated_at&direction=desc']) {
    const before = found.size
    for (let number = 1; (number - 1) * PAGE < total; number++)
      total = await search(name, `&page=${number}&sort=${order}`)
    if (Math.min(total - found.size, found.size - before) <= total / PAGE) break
  }
  for (const id of ids) if (found.size < total && !found.has(id)) await search(id, '&page=1')
  return found
}
