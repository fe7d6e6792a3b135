import { existsSync, readdirSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { scaleDecimal } from '@nexus/kit/decimal'
import { phoneCountries } from '@nexus/kit/destination'
import { inputError } from '@nexus/kit/errors'
import { readJsonFile } from '@nexus/kit/read-file'
import { encodingSchema } from '@nexus/kit/tables/encoding-schema'
import { parseConfig, resolveFrom } from '@nexus/runtime/service/config'
import { z } from 'zod'
import { describeCountry, usesCurrency } from './country.ts'
import { currencyDecimals } from './currency.ts'
import { weekendOf } from './iso20022/business-days.ts'
import { type BankSettings, bankSettings } from './iso20022/settings.ts'

const FOLDER = fileURLToPath(new URL('../../providers', import.meta.url))

const DESTINATIONS = ['phone', 'internationalPhone', 'account', 'cell', 'voucher']
const name = z.string().min(1)
const column = z.union([
  z.strictObject({
    name,
    value: z.enum([
      'reference',
      'phone',
      'internationalPhone',
      'account',
      'bank',
      'network',
      'name',
      'amount',
      'currency',
      'purpose',
      'person',
      'verification',
      'cell',
      'voucher',
    ]),
  }),
  z.strictObject({ name, text: z.string() }),
])
const codes = z.array(name.transform(code => code.toLowerCase())).min(1)

/** The form of a provider's files. Each field is explained in the README of this package. */
const schema = z.strictObject({
  title: name,
  /** The provider whose API takes these files. A ledger keeps a copy of the template, and not its name. */
  provider: name
    .refine(one => existsSync(path.join(FOLDER, one, 'template.json')), 'no provider with an API has this name')
    .optional(),
  country: z.enum(phoneCountries, 'the code of a country, such as KE'),
  currency: name,
  providerCountry: z.enum(phoneCountries, 'the code of a country, such as KE').optional(),
  screening: name.optional(),
  file: z.strictObject({
    maxRows: z.int().min(1),
    minAmount: z.string().optional(),
    maxAmount: z.string().optional(),
    accountLength: z.int().min(4).max(34).optional(),
    columns: z
      .array(column)
      .refine(all => all.some(one => 'value' in one && one.value === 'reference'), 'one column must be the reference')
      .refine(all => all.some(one => 'value' in one && one.value === 'amount'), 'one column must be the amount')
      .refine(
        all => all.filter(one => 'value' in one && DESTINATIONS.includes(one.value)).length === 1,
        'one column must be the phone or the account',
      ),
  }),
  results: z.strictObject({
    reference: name,
    status: name,
    amount: name.optional(),
    fee: name.optional(),
    reason: name.optional(),
    receipt: name.optional(),
    date: name.optional(),
    paid: codes,
    refused: codes,
    returned: codes.optional(),
    /** That of the provider's CSV files, if it is not UTF-8. */
    encoding: encodingSchema.optional(),
  }),
})
/** A provider that takes a spreadsheet. */
export type TableTemplate = z.infer<typeof schema>
export type Template = TableTemplate | BankSettings
export type ColumnValue = Extract<TableTemplate['file']['columns'][number], { value: string }>['value']

export const isBank = (template: Template): template is BankSettings => 'kind' in template

/** The encoding that a provider's settings name for its replies. A bank's XML declares its own. */
export const replyEncoding = (template: Template): string | undefined =>
  isBank(template) ? undefined : template.results.encoding

export const paysPhones = (template: TableTemplate): boolean =>
  usesValue(template, 'phone') || usesValue(template, 'internationalPhone')

export const paysCash = (template: Template): boolean => !isBank(template) && usesValue(template, 'cell')

/** For payment orders whose account is a cash voucher. */
export const paysVouchers = (template: Template): boolean => !isBank(template) && usesValue(template, 'voucher')

export const usesValue = ({ file }: TableTemplate, value: ColumnValue): boolean =>
  file.columns.some(one => 'value' in one && one.value === value)

/** A provider's name, which a country and then a currency may follow: `pawapay`, `pawapay:SN` or `pawapay:CD:USD`. */
export const TEMPLATE_NAME = /^([a-z-]+)(?::([A-Z]{2})(?::([A-Z]{3}))?)?$/

/** A template that pays a foreign currency at home, such as dollars in Kenya, keeps it in every country. */
function findLocalCurrency(template: Template, country: string): string {
  const { currency } = describeCountry(country)
  return !isBank(template) && usesCurrency(template.country, template.currency) ? currency : template.currency
}

/**
 * The template of a provider, by `TEMPLATE_NAME` or as a file of one's own (.json), or the settings of a bank account.
 * @param changes the country or currency, where they are others than in the template
 * @throws NexusError `unknown-provider`, `bad-config`, `unknown-currency`
 */
export function readTemplate(
  provider: string,
  changes: { country?: string; currency?: string; providerCountry?: string } = {},
): Template {
  const [, base = '', ownCountry, ownCurrency] = TEMPLATE_NAME.exec(provider) ?? []
  if (ownCountry !== undefined) {
    const currency = ownCurrency ?? findLocalCurrency(readTemplate(base), ownCountry)
    return readTemplate(base, { country: ownCountry, currency, ...changes })
  }
  const entries = readdirSync(FOLDER).filter(name => !name.startsWith('index.'))
  // A template that was released beside its provider's folder stays there, because configurations name its path.
  const known = [...new Set(entries.map(name => path.basename(name, '.json')))]
  const isFile = /\.json$/i.test(provider)
  if (!isFile && !known.includes(provider))
    throw inputError(
      'unknown-provider',
      `unknown provider "${provider}": use one of ${known.join(', ')}, or a file of your own (.json): a template, or the settings of a bank account. A country follows the name, as in NAME:SN`,
      { provider, known },
    )
  const inFolder = path.join(FOLDER, provider, 'template.json')
  const file = isFile ? provider : existsSync(inFolder) ? inFolder : path.join(FOLDER, `${provider}.json`)
  const json = readJson(file)
  if (json?.['kind'] === undefined) {
    const template = parseConfig({ ...parseConfig(json, schema, file), ...changes }, schema, file)
    for (const limit of [template.file.minAmount, template.file.maxAmount]) requireMoney(template.currency, limit)
    return withScreening(template, file)
  }
  if (changes.country !== undefined)
    throw inputError(
      'bad-option',
      `a country is given only for phone numbers, and ${file} is the account of a bank: leave it out`,
      {
        file,
      },
    )
  const settings = parseConfig({ ...json, ...changes }, bankSettings, file)
  requireMoney(settings.currency, settings.maxAmount)
  const { country = settings.debtor.country } = settings.businessDays
  const isZoneGiven = (json['businessDays'] as { timeZone?: string } | undefined)?.timeZone !== undefined // it was parsed above
  const businessDays = {
    ...{ country, weekend: weekendOf(country), ...settings.businessDays },
    ...(isZoneGiven ? {} : { timeZone: Intl.DateTimeFormat().resolvedOptions().timeZone }),
  }
  return withScreening({ ...settings, businessDays }, file)
}

/** Its path is relative to the template, and must lead there from everywhere. */
const withScreening = <T extends Template>(template: T, file: string): T =>
  template.screening === undefined ? template : { ...template, screening: resolveFrom(file)(template.screening) }

/** Whatever program saved the file. */
export function readJson(file: string): Record<string, unknown> | null {
  try {
    return readJsonFile(file) as Record<string, unknown> | null // a schema checks it next
  } catch (cause) {
    throw inputError('bad-config', `${file} cannot be read as JSON: ${(cause as Error).message}`, { file }, cause)
  }
}

function requireMoney(currency: string, maxAmount: string | undefined): void {
  const decimals = currencyDecimals(currency)
  if (maxAmount !== undefined) scaleDecimal(maxAmount, decimals)
}
