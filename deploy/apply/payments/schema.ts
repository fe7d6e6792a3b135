/** The section `payments` of the network file. Its fields keep the names and rules that they have in the bridge. */

import { phoneCountries } from '@nexus/kit/destination'
import { bridgeSchema } from '@nexus/payments/formats/config/bridge'
import { premiumsSchema } from '@nexus/payments/formats/config/premiums'
import { signerSchema } from '@nexus/runtime/signer/schema'
import { z } from 'zod'

const { offers, initiator, approver, sms, ussd, shop, maxSubsidised } = premiumsSchema.shape
const { pool, name, ofRail, rate } = offers.element.shape

export const gasSchema = z
  .string()
  .regex(/^(?=.*[1-9])\d{1,9}(\.\d{1,18})?$/, 'an amount of the currency for gas, such as "0.05"')

export const paymentsSchema = z.strictObject({
  country: z
    .string()
    .refine(code => phoneCountries.includes(code), 'the code of a country, such as "SN"')
    .optional()
    .describe(
      'Such as "SN". The currency, the phone numbers and the language of texts follow from it. Default: that of the template',
    ),
  currency: z
    .string()
    .regex(/^[A-Z]{3}$/, 'the code of a currency, such as "USD"')
    .optional()
    .describe("In place of the country's own"),
  template: z.string().min(1).default('pawapay').describe("A provider's name, or a template of your own (.json)"),
  connection: z.string().min(1).describe('The file that says how to reach the provider'),
  signer: signerSchema.optional(),
  purpose: bridgeSchema.shape.purpose.describe('What people read on their statements'),
  rate: rate.describe('Units of the currency for one token'),
  funding: z
    .strictObject({
      premiums: z.string().optional().describe('Tokens with which the bridge buys covers'),
      bonds: z.string().optional().describe('Tokens that back its payouts'),
      orderBonds: z
        .string()
        .optional()
        .describe('Tokens that back single orders, such as those of holders with a passkey'),
      gas: gasSchema.optional().describe('In place of funding.gas'),
    })
    .default({})
    .describe('Tokens are totals, such as "5000 USDC": raise one, and apply sends the difference'),
  premiums: z
    .strictObject({
      offers: z.array(z.strictObject({ pool: pool.unwrap(), name, ofRail, rate: rate.optional() })).default([]),
      initiator,
      approver,
      sms: sms.partial({ seller: true }).extend({ language: sms.shape.language.unwrap().optional() }),
      ussd: ussd.unwrap().omit({ secretFile: true }).optional(),
      shop,
      maxSubsidised,
    })
    .optional()
    .describe('Sells covers for mobile money'),
  desk: z.boolean().optional().describe('With premiums, the node runs a desk for your team, unless this is false'),
})
export type Payments = z.infer<typeof paymentsSchema>

/** The bridge, the members and partners all get the country as part of the template's name, so none can lack it. */
export const nameTemplate = ({ template, country, currency }: Payments): string =>
  [template, country, currency].filter(Boolean).join(':')

export function checkCountry({ template, country, currency }: Payments): string[] {
  if (country === undefined) return currency === undefined ? [] : ['payments.currency needs payments.country']
  return /[.:]/.test(template) ? [`the template ${template} names its own country: remove payments.country`] : []
}
