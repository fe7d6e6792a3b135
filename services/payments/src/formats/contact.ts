import { phoneCountries, readPhone } from '@nexus/kit/destination'
import { isBank, paysPhones, type Template } from './template.ts'

/** How a person can be told of a payment. */
export interface Contact {
  /** Such as `+254712345678`, if this person is not paid by phone. */
  phone?: string
  /** As in the spreadsheet. */
  language?: string
}

/** Numbers of any country with their calling code, else of the provider's. What cannot be read is left out: it keeps nobody from being paid. */
export function contactOf(cells: { phone: string; language: string }, template: Template): Contact {
  const language = cells.language ? { language: cells.language } : {}
  if (!isBank(template) && paysPhones(template)) return language
  const country = isBank(template) ? template.debtor.country : template.country
  const plain = cells.phone.replace(/^'|[\s().-]/g, '')
  const [, international] = /^(?:\+|00)([1-9]\d{7,14})$/.exec(plain) ?? []
  const national = phoneCountries.includes(country) ? readPhone(cells.phone, country) : null
  const phone = international ? `+${international}` : national && 'to' in national ? national.to : undefined
  return { ...(phone ? { phone } : {}), ...language }
}
