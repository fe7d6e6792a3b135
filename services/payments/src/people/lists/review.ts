/** Says why a row of a list is held for its status or its remarks. The reader of all lists judges them. */
import { excerpt } from '@nexus/kit/refusal'
import { isHeld, isNo, isYes, readDeparture, saysStop } from '@nexus/kit/tables/status-words'
import { createStatusCheck, type Objection } from '@nexus/kit/tables/statuses'
import type { EachRecord } from '@nexus/kit/tables/table'
import { wordSet } from '@nexus/kit/tables/words'
import { type Header, NAME_PARTS } from './header.ts'

const is121Status = wordSet(
  'new, imported, invited, registered, validated, completed, startedRegistration, selectedForValidation, noLongerEligible, inclusionEnded, duplicate',
)

export const openStatusCheck = ({ names, places, mapping, harmless }: Header, eachRecord: EachRecord) =>
  createStatusCheck(names, eachRecord, {
    read: Object.values(places).flat(),
    names: [...places.name, ...NAME_PARTS.flatMap(part => places[part])],
    found: places,
    chosen: mapping,
    harmless: harmless.named,
    kept: harmless.kept,
  })

/** The departure that `explain` has named, from a status or a remark. */
export const departureIn = (problem: string) => readDeparture(/ says "(\w+)": /.exec(problem)?.[1] ?? '')

/** The column that `explain` has offered to call harmless. */
export const doubtedColumn = (problem: string) => /--ignore-column "(.*)"$/.exec(problem)?.[1]

const DOUBTS = {
  departure: 'may say that this person has died or left',
  'unknown-status': 'has an unknown status',
  remark: 'has a remark',
  unreviewed: 'has no approval, and other rows do',
}

/** Quotes known words only: a cell may hold anything, also a name. */
export function explain({ kind, column, text, program, isRemark }: Objection, row: number): string {
  if (kind !== 'excluded')
    return `"${excerpt(column)}" ${DOUBTS[kind]}: read it. If the row is right, add --release-row ${row}; if the whole column is harmless, add --ignore-column "${column}"`
  const otherMeaning =
    isRemark || program ? '' : '. If the column means something else, delete it, or add --column status='
  if (saysStop(text)) return `${column} says not to pay: if that is wrong, change it and import the new list`
  const departure = readDeparture(text)
  if (departure) {
    const step = departure === 'deceased' ? 'record the death' : 'leave them out in the register'
    return `${column} says "${departure}": if that is wrong, change it and import the new list. If this person is registered already, also ${step}${otherMeaning}`
  }
  const word = text.replace('validation_status_', '').replaceAll('_', ' ')
  const state = [isHeld, is121Status, isYes, isNo].some(isKnown => isKnown(word))
    ? `is "${word}"`
    : `is not "${program === '121' ? 'included' : 'approved'}"`
  return `${column} ${state} in ${program ?? 'the list'}: if this person is to be paid, change it there and import the new list${otherMeaning}`
}
