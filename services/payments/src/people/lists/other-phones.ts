import { readPhone } from '@nexus/kit/destination'
import { latinDigits, plainWords } from '../../formats/letters.ts'
import { isBank, paysPhones, type Template } from '../../formats/template.ts'
import type { Header } from './header.ts'
import { readListRecords } from './records.ts'

/** Whether a header speaks of the number that takes money. */
export const isForPayment = (header: string): boolean =>
  /pay|pesa|momo|money|wallet|cash|airtel|mtn|safaricom|regist|transfer|paiement|pago|malipo|دفع|محفظه/.test(
    plainWords(header),
  )

/** The columns that have other mobile numbers than the one that would be paid. None once the officer has chosen. */
export function findOtherPhones(text: string, header: Header, template: Template): string[] {
  const { names, places, mapping, headerLine } = header
  const [own] = places.phone
  if (isBank(template) || !paysPhones(template) || own === undefined || mapping.phone !== undefined) return []
  const taken = [own, ...places.person, ...places.amount, ...places.name]
  const open = new Set(names.keys().filter(place => !taken.includes(place) && !names[place]?.startsWith('_')))
  if (open.size === 0) return []
  const read = (cell = '') => {
    const digits = latinDigits(cell)
    const found = /^[\d\s+'().-]{8,20}$/.test(digits) ? readPhone(digits, template.country) : null
    return found && 'to' in found ? found.to : null
  }
  const found: string[] = []
  readListRecords(text, header, (fields, line) => {
    if (line <= headerLine) return
    for (const place of open) {
      const other = read(fields[place])
      if (other === null || other === read(fields[own])) continue
      found.push(names[place] ?? '')
      open.delete(place)
    }
  })
  return found
}
