/** The unread columns of a list that could hold its amounts, its numbers or a choice among its rows. */

import { findCurrencies } from '@nexus/kit/tables/currencies'
import { headerWith } from '@nexus/kit/tables/header-words'
import type { Rival, RoleColumn } from '@nexus/kit/tables/rival-columns'
import { isAboutRelative } from '@nexus/kit/tables/status-words'
import { isBank, paysCash, paysPhones, type Template } from '../../formats/template.ts'
import { isAboutOtherPerson } from './columns.ts'
import type { Header } from './header.ts'
import { findOtherPhones, isForPayment } from './other-phones.ts'
import { listRecords } from './records.ts'

const namesSecondNumber = headerWith('contact, other, second, secondary, backup, emergency, alt, old, previous, id')
const namesAccount = headerWith('account, iban, compte, cuenta, conta, akaunti, الحساب')
const namesAccountDetail = headerWith('name, holder, type, bank, branch, currency, old, previous')

/** The places of other numbers that could be the ones to pay. Their cells decide for phones, and their headers for accounts. */
function findNumbers(text: string, header: Header, template: Template): Rival[] {
  const { names, places, mapping } = header
  if (paysCash(template)) return []
  const isByPhone = !isBank(template) && paysPhones(template)
  const [readPlace = -1] = isByPhone ? places.phone : places.account
  const isOfOthers = (name: string) => isAboutOtherPerson(name) || isAboutRelative(name)
  if (isByPhone) {
    if (isForPayment(names[readPlace] ?? '')) return []
    const isSpare = (name: string) => isOfOthers(name) || namesSecondNumber(name) || /^(.*[/-])?phonenumber$/.test(name) // a form's own SIM card
    const others = findOtherPhones(text, header, template).filter(name => isForPayment(name) || !isSpare(name))
    return others.map(name => ({ place: names.indexOf(name), role: 'account', readPlace }))
  }
  if (mapping.account !== undefined) return []
  const open = [...names.keys()].filter(place => {
    const name = names[place] ?? ''
    return namesAccount(name) && !namesAccountDetail(name) && !isOfOthers(name)
  })
  const found = new Set<number>()
  const read = (cell = '') => cell.replace(/\W/g, '')
  if (open.length > 1 || open[0] !== readPlace)
    listRecords(
      text,
      header,
    )(fields => {
      for (const place of open)
        if (/\d{6}/.test(read(fields[place])) && read(fields[place]) !== read(fields[readPlace])) found.add(place)
    })
  return [...found].map(place => ({ place, role: 'account', readPlace }))
}

/** Returns the roles in which an unread column can be a rival, the rivals that only payments have, and the columns that need no look. */
export function listRivalRules(text: string, header: Header, template: Template, isAmountGuessed = false) {
  const { names, places, mapping } = header
  const [amountPlace] = places.amount
  const roles: RoleColumn[] = []
  if (amountPlace !== undefined)
    roles.push({ role: mapping.amount === undefined || isAmountGuessed ? 'amount' : 'deduction', place: amountPlace })
  if ((mapping.status ?? mapping.eligible ?? mapping.excluded) === undefined) roles.push({ role: 'mark', place: -1 })
  // `Amount (USD)` beside `Amount (KES)` is for the donor.
  const isForeign = (place: number) => {
    const { codes } = findCurrencies(names[place] ?? '')
    return codes.length > 0 && !codes.includes(template.currency)
  }
  const rivals = findNumbers(text, header, template).filter(({ place }) => !places.nationalId.includes(place))
  return { roles, rivals, settled: [...Object.values(places).flat(), ...names.keys().filter(isForeign)] }
}
