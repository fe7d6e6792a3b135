/** A cooperative's list, which may have no IDs and may be a corrected one. */

import { readPhone } from '@nexus/kit/destination'
import { type Refusal, refusal } from '@nexus/kit/refusal'
import { askOnce, findProposal, proposing } from '@nexus/kit/tables/ask-once'
import { findCurrencies } from '@nexus/kit/tables/currencies'
import { personKey, phoneId } from '../../formats/same-person.ts'
import { isBank, type TableTemplate, type Template } from '../../formats/template.ts'
import { COLUMNS, type Column, headerKey, readFallbackHeader, toListField } from '../../people/lists/columns.ts'
import type { Mapping } from '../../people/lists/header.ts'
import type { ListChoices } from '../../people/lists/people.ts'
import { type FieldChoice, type ListQuestion, Question } from '../../people/lists/question.ts'
import { isScoped, scopedId } from '../../people/register/identity.ts'
import { readPayees } from '../../transfers/read-payees.ts'
import type { Objection } from '../reasons.ts'
import { isPhoneId } from './person.ts'
import type { ListedSale } from './routes.ts'
import type { Buyer } from './sales-request.ts'

/** Only in a list of members: in a list of payments, a sum insured is not what is paid. */
const SUM_INSURED =
  /^(?:(?:sum|amount|value)(?:insured|assured|covered)|insured(?:sum|amount|value)|cover(?:age)?(?:amount|sum)|(?:somme|montant|capital)assuree?|(?:suma|monto)asegurad[ao]|capitalasegurado|valorasegurado|(?:capital|valor|montante|soma|importancia)segur(?:ad)?[oa]|valeurassuree|capitalgaranti|(?:kiasicha|thamaniya)bima|مبلغالتامين|المبلغالمومن(?:عليه)?|የ(?:መድን|ኢንሹራንስ)(?:ሽፋን)?መጠን)(?:in|en)?$/
/** Without a currency, these can name a product or a year. */
const COVER = /^(?:cover(?:age)?|si|couverture|cobertura)(?:in|en)?$/
/** No further header may count: a list that was sold without IDs would get others. The officer can choose one. */
const MEMBER_NUMBER = /^member[ _](?:no\.?|#)$/i

function isSumInsured(header: string): boolean {
  const { codes, rest } = findCurrencies(header)
  const bare = findCurrencies(header.replace(/[([].*/, '')).rest
  return SUM_INSURED.test(headerKey(bare)) || (codes.length > 0 && COVER.test(headerKey(rest)))
}

const isAmount = (header: string): boolean =>
  /^(valor|montante|kiasi|መጠን)$/.test(headerKey(findCurrencies(header).rest))

/** The header that seems to have the members' IDs. Only the officer can choose it. */
export const suggestIdHeader = (headers: readonly string[]): string | undefined =>
  headers.find(header => readFallbackHeader(header) === 'person')

/** The sum and the ID, where the officer has not chosen them and only one header fits. */
function guessColumns(headers: readonly string[], fields: readonly FieldChoice[], choices: ListChoices): Mapping {
  const { columns = {} } = choices
  function guess(column: Column, fits: (header: string) => boolean): string | undefined {
    const [only, other] = headers.filter(header => fits(header) && !Object.values(columns).includes(header))
    return other || columns[column] !== undefined ? undefined : only
  }
  const lacksSums = fields.some(({ column, chosen }) => column === 'amount' && chosen === null)
  const amount =
    lacksSums && choices.amount === undefined && (guess('amount', isSumInsured) ?? guess('amount', isAmount))
  const person = amount && guess('person', header => MEMBER_NUMBER.test(header.trim()))
  return { ...(amount && { amount }), ...(person && { person }) }
}

/** What a list of members needs, whoever collects the premiums. */
export const membersTemplate = (country: string, currency: string): TableTemplate => ({
  title: 'Mobile money',
  country: country as TableTemplate['country'], // of the seller's own template
  currency,
  file: {
    maxRows: 1,
    columns: (['reference', 'phone', 'amount', 'currency', 'network'] as const).map(value => ({ name: value, value })),
  },
  results: { reference: 'reference', status: 'status', paid: ['paid'], refused: ['refused'] },
})

/** As `readPayees`. In a list without IDs, each number is one member. @throws Refusal */
export const readMembers = (folder: string, bytes: Uint8Array, template: Template, choices: ListChoices) =>
  askOnce(choices, one => readMemberTable(folder, bytes, template, one), true)

function readMemberTable(
  folder: string,
  bytes: Uint8Array,
  template: Template,
  given: ListChoices,
): ReturnType<typeof readPayees> & { hasNoIds?: true } {
  const choices = { ...given, isOfMembers: true }
  try {
    return readPayees(folder, bytes, template, choices)
  } catch (error) {
    if (!(error instanceof Question) || error.question.about !== 'columns') throw error
    if (error.question.doubtful) throw error
    const { fields, headers } = error.question
    const guessed = guessColumns(
      headers.map(({ name }) => name),
      fields,
      choices,
    )
    // Kept, the sum insured would count as the amount of a payment too.
    const inferred = COLUMNS.filter(column => guessed[column])
    if (inferred.length > 0) {
      const list = readMemberTable(folder, bytes, template, {
        ...choices,
        columns: { ...choices.columns, ...guessed },
        isAmountGuessed: true,
      })
      return { ...list, keepColumns: () => list.keepColumns(inferred) }
    }
    const [id, phone] = (['person', 'phone'] as const).map(name => fields.find(({ column }) => column === name))
    const hasNoIds =
      choices.columns?.person === '' ||
      (choices.columns?.person === undefined && id?.candidates.every(one => one === phone?.chosen))
    if (hasNoIds && phone?.isRequired && phone.candidates.length === 0 && !choices.columns?.phone)
      throw askForPhone(error, error.question)
    if (!hasNoIds || !phone?.chosen) throw error
    const list = readPayees(folder, bytes, template, {
      ...choices,
      columns: { ...choices.columns, person: phone.chosen },
    })
    for (const one of list.read.people) one.person = scopedId(choices.cooperative, phoneId(one.to))
    function problemRows() {
      const rows = list.problemRows()
      for (const one of rows.values()) {
        const number = isBank(template) ? undefined : readPhone(one.phone, template.country)
        one.person = number && 'to' in number ? scopedId(choices.cooperative, phoneId(number.to)) : ''
      }
      return rows
    }
    // Kept, this column would give the next list its numbers, as typed, for IDs.
    return {
      ...list,
      problemRows,
      hasNoIds: true,
      keepColumns: (inferred = []) => list.keepColumns([...inferred, 'person']),
    }
  }
}

/** A list that only says where people are paid, such as that of a sale with a corrected number. It needs IDs, but no amounts. @throws Refusal */
export const readContacts = (folder: string, bytes: Uint8Array, template: Template, choices: ListChoices) =>
  askOnce(choices, one => readContactTable(folder, bytes, template, one), true)

function readContactTable(
  folder: string,
  bytes: Uint8Array,
  template: Template,
  choices: ListChoices,
): ReturnType<typeof readPayees> {
  try {
    const list = readMemberTable(folder, bytes, template, choices)
    if (list.hasNoIds) throw noColumn('person', NEEDS_IDS)
    return list
  } catch (error) {
    if (!(error instanceof Question) || error.question.about !== 'columns' || choices.amount !== undefined) throw error
    if (!error.question.fields.some(({ column, candidates }) => column === 'amount' && candidates.length === 0))
      throw error
    return readContactTable(folder, bytes, template, { ...choices, amount: '1' }) // the vault keeps no amount
  }
}

const NEEDS_IDS =
  'no column of the ID. A member who bought without an ID has one from her first number, such as tel-254712345678. To change her number, import only her row, with that ID: call it "id" in the header'

/** Leaves the ID out of a question about columns, because a sale can do without it. */
function askForPhone(error: Question, question: Extract<ListQuestion, { about: 'columns' }>): Refusal {
  const plain = noColumn('phone', 'no column of the phone: call it "phone" in the header')
  const proposal = findProposal(error)
  return proposal ? proposing(new Question({ ...question, message: plain.message }, plain.remedies), proposal) : plain
}

const noColumn = (column: Column, reason: string) =>
  refusal('no-column', reason, {}, [
    { name: 'chooseColumn', value: { ...toListField(column), suggested: [] }, isAlternative: true },
  ])

/**
 * Compares a list with its cooperative's earlier sales of a cover. Without IDs, a corrected number looks like a new member, and no PIN
 * stops a second prepaid cover. So such rows are held while an insured number is missing.
 * @returns `missing`: the IDs of insured members who have left the list
 */
export function compareMembers<T extends Buyer>(
  listed: readonly T[],
  sales: readonly ListedSale[],
  cooperative: string | undefined,
) {
  const isMember = (id: string) =>
    cooperative === undefined ? !isScoped(id) : id.startsWith(scopedId(cooperative, ''))
  const insured = sales.filter(
    ({ person, payer, state }) => person && payer && isMember(person) && state !== 'declined' && state !== 'refunded',
  )
  const byPhone = new Map(insured.map(({ phone, person }) => [phone, person]))
  const all = listed.map(one =>
    isPhoneId(one.person) ? { ...one, person: byPhone.get(one.phone) ?? one.person } : one,
  )
  const [before, now] = [insured, all].map(people => new Set(people.map(({ person }) => personKey(person))))
  const isListed = ({ person, listedId = person }: ListedSale) => [person, listedId].some(id => now?.has(personKey(id)))
  const missing = [
    ...new Set(insured.filter(sale => !isListed(sale)).map(({ person, listedId }) => listedId ?? person)),
  ]
  const isDoubtful = ({ person }: T) => missing.length > 0 && isPhoneId(person) && !before?.has(person)
  return { buyers: all.filter(one => !isDoubtful(one)), held: all.filter(isDoubtful), missing }
}

export const MAYBE_CORRECTED: Objection = {
  reason: 'same-person',
  problem: 'this may be the corrected number of a missing member. If it is not, keep the missing rows in the list',
  remedies: [{ name: 'sellAtNewNumber', value: true, when: 'it is' }],
  isHeld: true,
}
