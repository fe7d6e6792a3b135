/** Sells a cooperative's list through a bridge. The command and the desk both use it. */
import { type Hex, isHex } from 'viem'
import { findUsualAmount } from '../formats/usual-amount.ts'
import { readFallbackHeader } from '../people/lists/columns.ts'
import type { ListChoices } from '../people/lists/people.ts'
import type { Problem } from '../people/lists/problem.ts'
import { type RowChange, withEarlierChanges } from '../people/lists/row-changes.ts'
import { idMatcher, readScope, scopedId } from '../people/register/identity.ts'
import { namesCover } from './premiums/catalogue.ts'
import type { PolicyClient } from './premiums/client.ts'
import { compareMembers, MAYBE_CORRECTED, membersTemplate, readMembers } from './premiums/members.ts'
import type { SalesSummary } from './premiums/routes.ts'
import type { Buyer, SalesRequest, Started } from './premiums/sales-request.ts'
import type { Reason } from './reasons.ts'
import type { RefusedRow } from './refusals.ts'
import { MAX_TEXT } from './requests.ts'

/** Null for a buyer who is not from a spreadsheet. */
type Numbered<T> = T & { row: number | null }

export interface SaleRows {
  buyers: Numbered<Buyer>[]
  /** Rows that cannot be sold as they are. */
  refused: Numbered<RefusedRow>[]
  /** The places are from a column that nobody chose, and that has a less usual header. */
  isPlaceGuessed?: boolean
}

export type SaleList = SaleRows & ReturnType<typeof readMembers>

const clip = (text = '') => text.slice(0, MAX_TEXT).trim()
const optional = (text?: string) => clip(text) || undefined

function reasonOf({ kind, column }: Problem): Reason {
  if (kind === 'wrong amount') return 'bad-sum'
  return kind === 'wrong number' && column === 'phone' ? 'bad-number' : 'bad-row'
}

/** @param folder keeps the chosen columns @throws Refusal, which is a `Question` if a choice would end it */
export function readSaleList(
  folder: string,
  bytes: Uint8Array,
  { country, currency }: Pick<SalesSummary, 'country' | 'currency'>,
  choices: ListChoices,
): SaleList {
  const list = readMembers(folder, bytes, membersTemplate(country, currency), {
    ...choices,
    sharesPhones: true,
  })
  const cells = list.problemRows()
  const buyers = list.read.people.map(one => ({
    row: one.row,
    person: one.person,
    phone: one.to,
    name: optional(one.listedName),
    nationalId: optional(one.nationalId),
    network: optional(one.bank),
    language: one.language,
    place: optional(one.place),
    sumAmount: one.amount,
  }))
  const refused = list.read.problems.map((found): Numbered<RefusedRow> => {
    const { person, phone, name, nationalId, place, status } = cells.get(found.row) ?? {}
    return {
      row: found.row,
      person: clip(person),
      phone: clip(phone),
      name: optional(name),
      nationalId: optional(nationalId),
      place: optional(place),
      sumAmount: 0n,
      reason: status ?? reasonOf(found),
      problem: found.problem,
      remedies: found.remedies,
    }
  })
  // Which of two rows with one ID is right, nobody can tell. Without IDs, the reader does not see two spellings of one number.
  const byPerson = Map.groupBy(buyers, ({ person }) => person)
  const sellable = buyers.filter(one => {
    const other = byPerson.get(one.person)?.find(({ row }) => row !== one.row)
    const isHuge = one.person.length > MAX_TEXT || one.sumAmount >= 10n ** 18n
    if (!other && !isHuge) return true
    const problem = other
      ? `the same number as row ${other.row}: remove one, or give the list IDs`
      : 'the ID or the amount is too long'
    refused.push({ ...one, person: clip(one.person), sumAmount: 0n, reason: 'bad-row', problem })
    return false
  })
  const isPlaceGuessed = !list.header.mapping.place && readFallbackHeader(list.columns.place ?? '') === 'place'
  return { ...list, buyers: sellable, refused, isPlaceGuessed }
}

/** As `readSaleList`. A row that is as in an earlier upload keeps what the officer made of it. @throws Refusal */
export function readChangedList(
  folder: string,
  bytes: Uint8Array,
  market: Pick<SalesSummary, 'country' | 'currency'>,
  choices: ListChoices,
  earlier: readonly RowChange[],
): SaleList {
  const read = (changes = {}) => readSaleList(folder, bytes, market, { ...choices, ...changes })
  return withEarlierChanges(read(), earlier, choices, read)
}

export interface ListRequest extends Pick<SalesRequest, 'isByPlace'> {
  consent: string
  by: string
  cooperative?: string | undefined
  cover?: Hex | undefined
  payer?: string | undefined
  retry?: boolean | undefined
  /** The IDs of held rows that are right. */
  confirmed?: readonly string[] | undefined
  /** A preview: nothing is kept, and nobody is asked. */
  isTrial?: boolean | undefined
}

export type Action = 'new' | 'top-up' | 'corrected' | 'number-pending' | 'unchanged' | 'held' | 'refused' | 'unknown'

export interface SoldRow extends Numbered<Record<'person' | 'name' | 'phone' | 'place', string>> {
  sumAmount: bigint
  action: Action
  outcome: Started
}

export interface ListResult {
  currency: string
  /** In the list's order. */
  rows: SoldRow[]
  /** Prepaid members who have left the list, and stay insured. */
  missing: string[]
  /** Of the sales that start now. */
  sumAmount: bigint
  priceAmount: bigint
  /** The price of prepaid sales that were replaced, which their payer no longer owes. */
  creditAmount: bigint
  /** In a preview: the SMS that will confirm the sales. */
  smsCount?: number
  /** Of the new sales, if they all have the same. */
  rate: string | undefined
  counts: Record<Action, number>
}

function actionOf(outcome: Started): Action {
  if ('problem' in outcome) return outcome.isHeld ? 'held' : outcome.kind
  if (outcome.change === undefined) return outcome.kind === 'known' ? 'unchanged' : 'new'
  if (outcome.change === 'top-up') return 'top-up'
  return outcome.change === 'number' ? 'number-pending' : 'corrected'
}

export const toSoldRow = (
  { row = null, person = '', name = '', phone = '', place = '', sumAmount = 0n }: Partial<Numbered<Buyer>>,
  outcome: Started,
): SoldRow => ({ row, person, name, phone, place, sumAmount, action: actionOf(outcome), outcome })

export function sumRows(rows: SoldRow[], currency: string, missing: string[] = []): ListResult {
  const counts = {
    new: 0,
    'top-up': 0,
    corrected: 0,
    'number-pending': 0,
    unchanged: 0,
    held: 0,
    refused: 0,
    unknown: 0,
  }
  const sums = { sumAmount: 0n, priceAmount: 0n, creditAmount: 0n, smsCount: 0 }
  const rates = new Set<string | undefined>()
  for (const { action, outcome } of rows) {
    counts[action]++
    if (outcome.kind !== 'started') continue
    sums.sumAmount += outcome.addedAmount ?? 0n
    sums.priceAmount += outcome.priceAmount
    sums.creditAmount += outcome.creditAmount ?? 0n
    sums.smsCount += outcome.smsCount ?? 0
    rates.add(outcome.rate)
  }
  return { currency, rows, missing, ...sums, rate: rates.size === 1 ? [...rates][0] : undefined, counts }
}

/** The bridge sees a list in parts, and in a preview it remembers none of them. */
function repeatFinder(buyers: readonly Buyer[]): (buyer: Buyer) => Buyer['repeats'] {
  const groups = (['phone', 'nationalId'] as const).map(
    field => [field, Map.groupBy(buyers, one => one[field])] as const,
  )
  return buyer => groups.flatMap(([field, rows]) => (buyer[field] && rows.get(buyer[field])?.[1] ? field : []))
}

async function readEarlier(
  client: PolicyClient,
  { hasPools, covers = [] }: SalesSummary,
  { cover, cooperative }: ListRequest,
) {
  const current = hasPools && !cover ? (await client.offers()).map(one => one.cover) : [cover ?? covers[0]]
  const sales = await client.list(readScope(scopedId(cooperative, '')))
  return sales.filter(sale => current.some(one => isHex(one) && isHex(sale.cover) && namesCover(one, sale.cover)))
}

/** A guessed column counts only where a place must choose. It keeps nobody from the only offer. */
async function usesPlaces(client: PolicyClient, list: SaleRows, cover: Hex | undefined): Promise<boolean> {
  if (!list.isPlaceGuessed) return true
  const meant = (await client.offers()).filter(one => !cover || namesCover(cover, one.cover))
  return new Set(meant.map(({ place }) => place)).size !== 1
}

/** Does only what differs from the book, so it can be repeated at any time. @throws NexusError of the bridge */
export async function sellList(client: PolicyClient, list: SaleRows, request: ListRequest): Promise<ListResult> {
  const { cover, consent, by, payer, retry, isTrial, isByPlace } = request
  const summary = await client.summary()
  const isList = list.buyers.every(({ row }) => row !== null)
  const isConfirmed = idMatcher(request.confirmed ?? [])
  const earlier = isList && payer ? await readEarlier(client, summary, request) : []
  const { buyers: clear, held, missing } = compareMembers(list.buyers, earlier, request.cooperative)
  const listed = [...clear, ...held.filter(({ person }) => isConfirmed(person))]
  const refused = [
    ...list.refused,
    ...held.flatMap(one => (isConfirmed(one.person) ? [] : { ...one, ...MAYBE_CORRECTED })),
  ]

  const hasPlaces = summary.hasPools && (await usesPlaces(client, list, cover))
  const findRepeats = repeatFinder(listed)
  const buyers = listed.map(({ row: _, ...buyer }) => ({
    ...buyer,
    place: hasPlaces ? buyer.place : undefined,
    repeats: findRepeats(buyer),
    isConfirmed: isConfirmed(buyer.person),
  }))
  const context = { cover, consent, by, payer }
  // A row without a name and a number, such as the list's total, is nobody.
  const people = refused.filter(({ name, phone }) => name || phone).map(({ row: _, remedies: _shown, ...one }) => one)
  if (!isTrial) await client.keepRefusals(context, people)
  const usualAmount = findUsualAmount(list.buyers.map(({ sumAmount }) => ({ amount: sumAmount, count: 1 })))
  const channel = isList ? 'list' : undefined
  const outcomes = await client.start({ ...context, usualAmount, isByPlace, buyers, channel, retry, isTrial })
  const rows = [
    ...outcomes.map((outcome, n) => toSoldRow(listed[n] ?? {}, outcome)),
    ...refused.map(({ reason, problem, remedies, isHeld = false, ...one }) =>
      toSoldRow(one, { kind: 'refused', reason, problem, isHeld, ...(remedies && { remedies }) }),
    ),
  ]
  return sumRows(
    rows.sort((a, b) => (a.row ?? 0) - (b.row ?? 0)),
    summary.currency,
    missing,
  )
}
