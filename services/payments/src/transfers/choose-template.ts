import { refusal } from '@nexus/kit/refusal'
import { usesCurrency } from '../formats/country.ts'
import { isBank, paysCash, paysPhones, readTemplate, type Template, usesValue } from '../formats/template.ts'
import { templateProvider } from './connections/provider-kind.ts'

/**
 * As `readTemplate`, but another country does not inherit a currency that is not its own: 150,000 UGX would be paid as 150,000 KES.
 * @throws NexusError `which-currency`, and those of `readTemplate`
 */
export function chooseTemplate(provider: string, changes: NonNullable<Parameters<typeof readTemplate>[1]>): Template {
  let template = readTemplate(provider, changes)
  if (!isBank(template) && templateProvider(template)?.paysOneAsset) {
    // These pay dollars in every country. A file in another currency says so, since it can leave from a computer without the ledger.
    if (template.currency === 'USD') return template
    if (!usesValue(template, 'currency'))
      template = {
        ...template,
        file: { ...template.file, columns: [...template.file.columns, { name: 'currency', value: 'currency' }] },
      }
  }
  const { country } = changes
  if (country === undefined || changes.currency !== undefined || isBank(template)) return template
  const { currency } = template
  const isOnChain = !paysCash(template) && !paysPhones(template) && !usesValue(template, 'bank')
  const own = readTemplate(provider)
  // A template that pays a foreign currency at home, such as dollars in Kenya, is not bound to a country.
  if (!isBank(own) && !usesCurrency(own.country, currency)) return template
  if (isOnChain || usesCurrency(country, currency) || (!isBank(own) && own.country === country)) return template
  throw refusal(
    'which-currency',
    `the template pays in ${currency}, which is not the currency of ${country}. Say in which currency the amounts are ("currency" in a settings file), even if it is ${currency}`,
    { country, currency },
    [{ name: 'market', value: 'currency' }],
  )
}
