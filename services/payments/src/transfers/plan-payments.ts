import type { Remedy } from '@nexus/kit/remedies'
import type { Store } from '@nexus/runtime/database/sqlite'
import { moneyText } from '../formats/currency.ts'
import { personKey, phoneId, plainText, retypedKey, targetKey } from '../formats/same-person.ts'
import { indexByKey } from '../people/lists/key-index.ts'
import type { Person } from '../people/lists/people.ts'
import type { Problem } from '../people/lists/problem.ts'
import type { Remark } from '../people/lists/remarks.ts'
import type { Listed } from '../people/register/compare.ts'
import { isOtherName, isScoped, memberId, OWN_IDS, readScope, STRANGER } from '../people/register/identity.ts'
import { eachPayment, type ImportRow, type Payment } from '../store/ledger.ts'
import type { HeldRow } from '../store/owed/held.ts'
import { countRest, findParts, type PartPayment } from '../store/owed/parts.ts'
import { refusalCause } from './connections/failure.ts'
import {
  confirmationFinder,
  describeNamesake,
  EARLIER_COLUMNS,
  type Earlier,
  isNumberId,
  lacksId,
  type NewList,
  recognise,
} from './recognise.ts'

/** The place of the first person with each ID and each number. The ledger is read past them page by page: both would not fit into memory. */
const indexPeople = (people: readonly Person[]) => ({
  byPerson: indexByKey(people, ({ person }) => personKey(person)),
  byTarget: indexByKey(people, ({ to, bank }) => targetKey(to, bank)),
})

export interface Plan {
  planned: Listed[]
  /** The refused payment that a row replaces. */
  replaced: Map<number, string>
  known: number
  /** Those of the known rows that `retry` or `rests` would pay. */
  stillOwed: { refused: number; inPart: number }
  missing: number
  problems: Problem[]
  /** The payment whose rest a row pays. */
  completed: Map<number, string>
  /** Rows that are not paid, and that no payment covers. */
  held: HeldRow[]
  /** The imports that have people of this list. */
  earlier: Set<number>
  /** Tells the approver of the namesakes whom an officer has confirmed. */
  remarks: Remark[]
}

/** INV-PAY-1: who of a list gets a new payment, beside the other imports of the same purpose. */
export function planPayments(
  store: Store,
  imports: readonly ImportRow[],
  request: NewList & { retry: boolean; rests?: boolean | undefined },
): Plan {
  const { people, template, retry } = request
  const plan: Plan = {
    planned: [],
    replaced: new Map(),
    known: 0,
    stillOwed: { refused: 0, inPart: 0 },
    missing: 0,
    problems: [],
    completed: new Map(),
    held: request.held ?? [],
    earlier: new Set(),
    remarks: [],
  }
  if (imports.length === 0) return { ...plan, planned: people }
  const parts = findParts(store)
  const completing = new Set(
    store.all<Earlier>('SELECT id FROM payments WHERE completes IS NOT NULL').map(({ id }) => id),
  )
  /** By a person's place: her payment that has a rest. */
  const rests = new Map<number, PartPayment>()
  const strangers = new Map<number, Problem['kind']>()
  const findTwin = cashTwinFinder(store, people)
  const { byPerson, byTarget } = indexPeople(people)
  /** By a person's place: what differs from the payment that stands, or '' if nothing does. */
  const changes = new Array<string | undefined>(people.length)
  const refusals = new Map<number, { id: string; isUncorrected: boolean }>()
  /** By a number's place: a payment to it under another ID. */
  const taken = new Map<number, string>()
  /** The IDs that have left the list, and whether a payment to each stands. */
  const unlisted = new Map<string, boolean>()
  const scopes = new Set(people.values().map(({ person }) => readScope(person)))
  let byMember: ((id: string) => number) | undefined
  /** By a person's place: a payment in her name under another ID, with her member ID or refused at her number. */
  const aliases = new Map<number, Earlier>()
  const leftToEscrow = new Set(
    store.all<{ payment: string }>('SELECT payment FROM cash_left_to_escrow').map(row => row.payment),
  )
  const currencies = new Map(imports.map(({ number, currency }) => [number, currency]))
  const wasRefused = ({ id, state }: Earlier) => state === 'refused' && !leftToEscrow.has(id) && !parts.has(id)
  function compare(payment: Earlier, key: string, place: number): void {
    const { import: number } = payment
    const target = targetKey(payment.destination, payment.bank)
    const owner = byTarget(target)
    const person = people[place]
    const part = parts.get(payment.id)
    const isRefused = wasRefused(payment)
    // Rows of two lists can share an ID. After a refusal, and at one cash cell, a name that has a word in common is a correction.
    const isCash = payment.destination.startsWith('cash at ')
    const isStranger =
      person && (owner !== place || isCash) && isOtherPerson(store, payment, person.name, isRefused || owner === place)
    const twin = (person && !isStranger) || isRefused ? -1 : findTwin(payment)
    for (const other of isRefused ? [] : [twin, owner])
      if (other >= 0 && other !== place) taken.set(other, `row ${payment.row} of import ${number}`)
    if (isStranger) {
      strangers.set(place, payment.state === 'imported' ? 'duplicate' : 'changed after approval')
      return
    }
    if (!person && isRefused && hasName(store, payment, people[owner])) aliases.set(owner, payment)
    if (!scopes.has(readScope(key))) {
      byMember ??= indexByKey(people, one => memberId(one.person))
      const member = byMember(memberId(key))
      if (hasName(store, payment, people[member])) aliases.set(member, payment)
    }
    if (person) plan.earlier.add(number)
    if (person && part && countRest(part) > 0n) rests.set(place, part)
    if (completing.has(payment.id)) return
    if (!person) unlisted.set(key, !isRefused || unlisted.get(key) === true)
    else if (leftToEscrow.has(payment.id))
      changes[place] = 'this voucher was left to the escrow: pay it with `nexus fiat`'
    else if (isRefused)
      refusals.set(place, {
        id: payment.id,
        isUncorrected: targetKey(person.to, person.bank) === target && !correctsAmount(store, payment, person),
      })
    else changes[place] ??= describeChange(payment, currencies.get(number) ?? '', person, template.currency)
  }
  const lacksIds = people.some(lacksId)
  let hadNoIds = false
  const hasPayment = new Uint8Array(people.length)
  const absent: Earlier[] = []
  for (const { number } of imports)
    for (const payment of eachPayment(store, number, { columns: EARLIER_COLUMNS })) {
      const key = personKey(payment.person)
      const place = byPerson(key)
      const isByNumber = place < 0 && isNumberId(key)
      hadNoIds ||= isByNumber
      if (place >= 0) hasPayment[place] = 1
      if (isByNumber && lacksIds) absent.push(payment)
      else compare(payment, key, place)
    }
  const hasOwnPayment = (place: number) => hasPayment[place] === 1
  const comparison = { imports, absent, shared: plan.earlier, hasOwnPayment, isRefused: wasRefused, byPerson, byTarget }
  const recognised = lacksIds || hadNoIds ? recognise(store, request, comparison) : undefined
  /** By a person's place: the ID that she got from an earlier number. */
  const earlierIds = new Map<number, string>()
  for (const payment of absent) {
    const place = recognised?.places.get(payment.person) ?? -1
    if (place >= 0 && !hasOwnPayment(place)) earlierIds.set(place, payment.person)
    compare(payment, personKey(payment.person), place)
  }
  const paidNumbers = new Set(plan.held.length === 0 ? [] : absent.map(({ destination }) => phoneId(destination)))
  plan.held = plan.held.filter(({ person }) => !unlisted.has(personKey(person)) && !paidNumbers.has(memberId(person)))
  const isConfirmed = confirmationFinder(request)
  if (unlisted.size > 0) for (const id of request.ids) unlisted.delete(personKey(id))
  const gone = new Set(unlisted.entries().flatMap(([key, stands]) => (stands ? [retypedKey(key)] : [])))
  for (const key of unlisted.keys()) if (scopes.size === 0 || scopes.has(readScope(key))) plan.missing++
  for (const listed of people) {
    const { row } = listed
    const place = byPerson(personKey(listed.person))
    const earlierId = earlierIds.get(place)
    const person: Listed = earlierId ? { ...listed, person: earlierId, listedId: listed.person } : listed
    const namesake = recognised?.namesakes.get(place)
    const [change, refused] = [changes[place], refusals.get(place)]
    const other = taken.get(byTarget(targetKey(person.to, person.bank)))
    const rest = rests.get(place)
    const kind = strangers.get(place)
    const alias = refused ? undefined : aliases.get(place)
    if (kind && change === undefined && !refused) {
      plan.problems.push({ row, kind, column: 'person', problem: STRANGER, remedies: [OWN_IDS] })
      if (!other) plan.held.push({ row, person: person.person, amount: person.amount, kind: 'duplicate' })
    } else if (rest && request.rests && change === '' && !isWaiting(rest, imports)) {
      plan.planned.push({ ...person, amount: countRest(rest) })
      plan.completed.set(row, rest.id)
    } else if (change === '') {
      plan.known++
      if (rest && !isWaiting(rest, imports)) plan.stillOwed.inPart++
    } else if (change !== undefined) plan.problems.push({ row, kind: 'changed after approval', problem: change })
    else if (other) {
      const problem = `the number of ${other}, which has another ID: correct the ID or the number`
      plan.problems.push({ row, kind: 'duplicate', column: 'person', problem })
    } else if (alias && (!scopes.has(readScope(alias.person)) || unlisted.get(personKey(alias.person)))) {
      const problem = `this seems to be the person in row ${alias.row} of import ${alias.import}: she has the same name, and the same member ID or an earlier number. A namesake needs an ID and a number of her own. If it is she, use that import's ID`
      const cooperative = readScope(alias.person)
      const remedies: Remedy[] = scopes.has(cooperative)
        ? []
        : [{ name: 'earlierCooperative', value: cooperative, when: 'the ID is the same' }]
      plan.problems.push({ row, kind: 'duplicate', column: 'person', problem, remedies })
    } else if (!refused && gone.size > 0 && gone.has(retypedKey(person.person))) {
      const problem =
        'this ID looks like a retyped form of an ID that already has a payment and is no longer in the list: correct the ID, or list both people'
      plan.problems.push({ row, kind: 'duplicate', column: 'person', problem })
    } else if (namesake && !isConfirmed(listed)) plan.problems.push(describeNamesake(listed, namesake))
    else if (refused?.isUncorrected && !retry) {
      plan.known++
      plan.stillOwed.refused++
    } else {
      plan.planned.push(person)
      if (refused) plan.replaced.set(row, refused.id)
      if (namesake) {
        const text = `an officer confirmed that this is not the person in row ${namesake.row} of import ${namesake.import}`
        plan.remarks.push({ row, text, isHeld: false })
      }
    }
  }
  return plan
}

/** Whether a payment was refused for its amount, and the list now has another. */
const correctsAmount = (store: Store, { id, amount }: Earlier, listed: Person): boolean =>
  BigInt(amount) !== listed.amount &&
  refusalCause(store.get<Pick<Payment, 'reason'>>('SELECT reason FROM payments WHERE id = ?', id)?.reason ?? '') ===
    'bad-amount'

const isWaiting = ({ completions }: PartPayment, imports: readonly ImportRow[]): boolean =>
  completions.some(one => one.state === 'imported' && imports.some(({ number }) => number === one.import))

const readDetails = (store: Store, { id }: Earlier) =>
  store.get<{ name: string; phone: string }>('SELECT name, phone FROM payments WHERE id = ?', id) ?? {
    name: '',
    phone: '',
  }

function hasName(store: Store, payment: Earlier, person: Person | undefined): boolean {
  if (!person?.name) return false
  const { name } = readDetails(store, payment)
  return name !== '' && !isOtherName(name, person.name)
}

function isOtherPerson(store: Store, payment: Earlier, name: string, mayBeCorrected: boolean): boolean {
  const known = readDetails(store, payment).name
  const sharesWord = plainText(known)
    .split(' ')
    .some(word => plainText(name).split(' ').includes(word))
  return isOtherName(known, name) && !(mayBeCorrected && sharesWord)
}

/** Cash has no number that would show a person under a new ID. @returns a function that finds her place by her name, with her phone or member ID */
function cashTwinFinder(store: Store, people: readonly Person[]): (payment: Earlier) => number {
  const isCash = (to = '') => to.startsWith('cash at ')
  let byName: Map<string, [number, Person][]> | undefined
  return payment => {
    if (!isCash(payment.destination) && !isCash(people[0]?.to)) return -1
    byName ??= Map.groupBy(people.entries(), ([, { name }]) => plainText(name))
    const { name, phone } = readDetails(store, payment)
    const isTwin = ([, one]: [number, Person]) =>
      (one.phone ?? one.to) === (phone || payment.destination) ||
      ((isScoped(one.person) || isScoped(payment.person)) && memberId(one.person) === memberId(payment.person))
    return name === '' ? -1 : (byName.get(plainText(name))?.find(isTwin)?.[0] ?? -1)
  }
}

/** Says what is different from the payment that the person has already. */
function describeChange(payment: Earlier, paidIn: string, { amount, to, bank }: Person, currency: string): string {
  const stays = `import ${payment.import} stays as it is (${payment.state})`
  if (paidIn !== currency || BigInt(payment.amount) !== amount)
    return `the amount was ${moneyText(BigInt(payment.amount), paidIn)} and is ${moneyText(amount, currency)} now: ${stays}`
  return targetKey(payment.destination, payment.bank) === targetKey(to, bank)
    ? ''
    : `the ${payment.destination.startsWith('cash at ') ? 'cell or provider' : 'number'} is another one now: ${stays}`
}

/** How many of these people are in the imports, by their number or ID, and the last import of the first of them. */
export function findListed(
  store: Store,
  imports: readonly ImportRow[],
  people: readonly Person[],
): { count: number; first: ImportRow } | null {
  if (imports.length === 0) return null
  const { byPerson, byTarget } = indexPeople(people)
  const found = new Array<ImportRow | undefined>(people.length)
  for (const one of imports)
    for (const { person, destination, bank } of eachPayment(store, one.number, {
      columns: 'row, person, destination, bank',
    }))
      for (const place of [byPerson(personKey(person)), byTarget(targetKey(destination, bank))])
        if (place >= 0) found[place] = one
  const first = found.find(Boolean)
  return first ? { count: found.filter(Boolean).length, first } : null
}
