/** A cooperative's uploaded list. It is kept as other uploads are, with the cooperative for its purpose, and no provider. */
import { inputError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import { findQuestion, type ListQuestion } from '../people/lists/question.ts'
import { carryChanges, keepRowChanges, readRowChanges } from '../people/lists/row-changes.ts'
import { suggestIdHeader } from '../policies/premiums/members.ts'
import { type ListResult, readSaleList, type SaleList, sellList } from '../policies/sell-list.ts'
import type { Job } from './jobs.ts'
import {
  ABSENT_HEADER,
  adoptChanges,
  type List,
  type ListSummary,
  listVersion,
  readList,
  type SaleTerms,
} from './lists.ts'
import { requireProgramme, withSales } from './programme.ts'
import type { Visit } from './routes.ts'

export type MemberList = List & { terms: SaleTerms }

/** @throws NexusError `no-such-list` */
export function readMemberList(store: Store, number: number): MemberList {
  const list = readList(store, number)
  if (!list.answers.sale) throw inputError('no-such-list', `list ${number} is one of payments, not of members`)
  return { ...list, terms: list.answers.sale }
}

/** The latest first. An open one is not sold as it is now. */
export const listMemberLists = (store: Store) =>
  store.all<ListSummary & { isOpen: number }>(
    "SELECT number, purpose, file, changedAt, isOpen FROM desk_lists WHERE provider = '' ORDER BY number DESC",
  )

export const listCooperatives = (store: Store): string[] =>
  store
    .all<{ cooperative: string }>(
      "SELECT DISTINCT cooperative FROM policies WHERE cooperative <> '' ORDER BY cooperative",
    )
    .map(({ cooperative }) => cooperative)

type Upload = Pick<List, 'bytes' | 'answers'>

/** Proposes the column of IDs, unless the officer has seen that question. */
function withSuggestion(question: ListQuestion, { columns }: Upload['answers']): ListQuestion {
  if (question.about !== 'columns' || columns) return question
  const suggested = suggestIdHeader(question.headers.map(({ name }) => name))
  return {
    ...question,
    fields: question.fields.map(one =>
      one.column === 'person' ? { ...one, suggested: suggested ?? one.suggested } : one,
    ),
  }
}

/** The rows with the officer's corrections, or what she must answer first. @throws Refusal */
export function readRows(visit: Visit, { bytes, answers }: Upload): SaleList | ListQuestion {
  const { bridge, template } = requireProgramme(visit)
  try {
    const earlier = readRowChanges(visit.store, { cooperative: answers.cooperative })
    return readSaleList(bridge.vault.folder, bytes, template, { ...answers, earlier })
  } catch (error) {
    const question = findQuestion(error)
    if (question) return withSuggestion(question, answers)
    throw error
  }
}

/** Call it after an upload or a change. @throws Refusal if the list cannot be read */
export function settleMemberList(visit: Visit, number: number): void {
  const { store, user, at } = visit
  const list = readMemberList(store, number)
  if (!list.answers.awaitsChanges) return void readRows(visit, list)
  const rows = readRowsToSell(visit, list)
  if ('about' in rows) return
  const earlier = readRowChanges(store, { cooperative: list.answers.cooperative })
  adoptChanges(store, list, carryChanges(rows.table, earlier), user.name, at)
}

/** The question about columns, also where they are settled. */
export function askMemberColumns(visit: Visit, list: Upload): ListQuestion {
  const first = readRows(visit, list)
  if ('about' in first) return first
  const columns = { ...list.answers.columns, person: ABSENT_HEADER }
  const second = readRows(visit, { ...list, answers: { ...list.answers, columns } })
  if (!('about' in second) || second.about !== 'columns') throw new Error('the list asked nothing')
  const read = { ...first.columns, person: first.hasNoIds ? undefined : first.columns.person }
  const fields = second.fields.map(one => ({
    ...one,
    chosen: one.chosen ?? (one.isRequired ? read[one.column] : null) ?? null,
  }))
  return withSuggestion({ ...second, message: '', fields }, list.answers)
}

/** As `readRows`. A sale cannot be undone, so it also asks once whether an unread column has the ID, the name or the place. */
export function readRowsToSell(visit: Visit, list: Upload): SaleList | ListQuestion {
  const rows = readRows(visit, list)
  if ('about' in rows || list.answers.columns) return rows
  const { name, givenName, familyName, place } = rows.columns
  const sellsPools = requireProgramme(visit).premiums.offers.some(({ pool }) => pool)
  const lacking = [rows.hasNoIds && 'ID', !(name ?? givenName ?? familyName) && 'name', sellsPools && !place && 'place']
  if (!lacking.some(Boolean) || !rows.warnings.some(({ code }) => code === 'unread-column')) return rows
  const message = `a sale cannot be undone, so check which column has the ${lacking.filter(Boolean).join(' and the ')}`
  return { ...askMemberColumns(visit, list), message }
}

const send = (visit: Visit, list: MemberList, rows: SaleList, isTrial: boolean, advance: (rows: number) => void) =>
  withSales(visit, client =>
    sellList({ ...client, start: request => client.start(request, advance) }, rows, {
      ...list.terms,
      cooperative: list.answers.cooperative,
      retry: list.answers.retry,
      confirmed: list.answers.confirmed,
      by: visit.user.name,
      isTrial,
    }),
  )

export const startPreview = (visit: Visit, list: MemberList, rows: SaleList): Job<ListResult> =>
  visit.background.previews.start(list.number, listVersion(list), advance => send(visit, list, rows, true, advance))

/** The list stays open until the bridge has answered for each row. So after any stop, the first page asks to sell it again. */
export function startSale(visit: Visit, list: MemberList, rows: SaleList): Job<ListResult> {
  const { sales, previews, withLedger } = visit.background
  return sales.start(list.number, listVersion(list), advance =>
    withLedger(async store => {
      const setOpen = (isOpen: boolean) =>
        store.run('UPDATE desk_lists SET isOpen = ? WHERE number = ?', Number(isOpen), list.number)
      setOpen(true)
      await rows.keepColumns()
      keepRowChanges(
        store,
        { cooperative: list.answers.cooperative, submitted: 0, at: visit.at },
        rows.table,
        list.answers,
        [...rows.buyers, ...rows.refused],
      )
      const result = await send(visit, list, rows, false, advance).finally(() => previews.forget(list.number))
      setOpen(result.counts.unknown > 0)
      return result
    }),
  )
}
