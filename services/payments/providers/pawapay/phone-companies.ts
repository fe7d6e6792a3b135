import { scaleDecimal, trimDecimal } from '@nexus/kit/decimal'
import { plainName } from '@nexus/kit/tables/dialect'
import type { Ask } from '@nexus/payments/provider'
import { jsonOf } from '@nexus/runtime/http/transport'
import { z } from 'zod'
import { answerError, jsonBody } from './client.ts'
import { predicted } from './messages.ts'
import { pinFields } from './pin-prompt.ts'

const decimal = z.string().regex(/^\d{1,18}(\.\d{1,4})?$/)
/** pawaPay has given the limits under both pairs of names. */
const operation = pinFields.extend({
  minAmount: decimal.optional(),
  maxAmount: decimal.optional(),
  minTransactionLimit: decimal.optional(),
  maxTransactionLimit: decimal.optional(),
  decimalsInAmount: z.string().optional(),
  authType: z.string().optional(),
  status: z.string().optional(),
  callbackUrl: z.string().nullish(),
})
const company = z.object({
  provider: z.string(),
  displayName: z.string(),
  currencies: z.array(z.object({ currency: z.string(), operationTypes: z.record(z.string(), operation) })).default([]),
})
const configured = z.object({
  companyName: z.string().nullish(),
  signatureConfiguration: z.object({ signedRequestsOnly: z.boolean() }).optional(),
  countries: z.array(z.object({ country: z.string(), providers: z.array(company) })),
})
export type PhoneCompany = z.infer<typeof company> & { country: string }
export type OperationType = 'PAYOUT' | 'DEPOSIT' | 'REFUND'

/** The phone companies that the account can use, from `/v2/active-conf`. @throws NexusError if the answer is not clear */
export async function readActiveConf(ask: Ask, type: OperationType) {
  const answer = await ask('GET', `/v2/active-conf?operationType=${type}`)
  const read = configured.safeParse(jsonOf(answer))
  if (answer.status !== 200 || !read.success) throw answerError('its phone companies and limits', answer)
  const { companyName, countries, signatureConfiguration } = read.data
  const companies: PhoneCompany[] = countries.flatMap(({ country, providers }) =>
    providers.map(one => ({ ...one, country })),
  )
  return { companyName, companies, needsSignatures: signatureConfiguration?.signedRequestsOnly ?? false }
}

export const operationOf = ({ currencies }: PhoneCompany, type: OperationType, currency: string) =>
  currencies.find(one => one.currency === currency)?.operationTypes[type]

export const boundsOf = (limits: z.infer<typeof operation>) => ({
  minAmount: limits.minAmount ?? limits.minTransactionLimit,
  maxAmount: limits.maxAmount ?? limits.maxTransactionLimit,
})

/** Why a phone company would reject an amount, such as `4512.37`, or null. */
export function amountProblem(company: PhoneCompany, type: OperationType, amount: string, currency: string) {
  const name = company.displayName
  const limits = operationOf(company, type, currency)
  if (!limits) return `your account has no ${type.toLowerCase()}s in ${currency} at ${name}: ask pawaPay`
  const { minAmount, maxAmount } = boundsOf(limits)
  const decimals = trimDecimal(amount).split('.')[1]?.length ?? 0
  if (limits.decimalsInAmount === 'NONE' && decimals > 0) return `${name} takes no decimals: round the amount`
  if (decimals > 2) return `${name} takes two decimals: round the amount`
  const units = scaleDecimal(amount, 4)
  if (minAmount !== undefined && units < scaleDecimal(minAmount, 4))
    return `${name} takes at least ${minAmount} ${currency}: correct the amount`
  if (maxAmount !== undefined && units > scaleDecimal(maxAmount, 4))
    return `${name} takes at most ${maxAmount} ${currency} at once: correct the amount, or pay in parts with a purpose each`
  return null
}

export const WALLET_PROBLEMS = {
  INVALID_PHONE_NUMBER: 'no phone company has this number',
  UNKNOWN_NETWORK: 'the provider does not know this phone company: correct the network',
}

/**
 * Finds the phone company of a number. `network` is its name in the spreadsheet, such as `MTN`: people keep their number when they change it.
 * @returns a failure code if there is none
 */
export async function findWallet(
  ask: Ask,
  companies: () => Promise<readonly PhoneCompany[]>,
  { phone, network }: { phone: string; network: string },
): Promise<{ phoneNumber: string; provider: string } | 'INVALID_PHONE_NUMBER' | 'UNKNOWN_NETWORK'> {
  const answer = await ask('POST', '/v2/predict-provider', { ...jsonBody({ phoneNumber: phone }), isReadOnly: true })
  if (answer.status === 400) return 'INVALID_PHONE_NUMBER'
  const read = predicted.safeParse(jsonOf(answer))
  if (answer.status !== 200 || !read.success) throw answerError('the phone company of a number', answer)
  const { phoneNumber, provider, country } = read.data
  if (!network) return { phoneNumber, provider }
  const named = (await companies()).find(
    one =>
      one.country === country && [one.provider, one.displayName].some(text => plainName(text) === plainName(network)),
  )
  return named ? { phoneNumber, provider: named.provider } : 'UNKNOWN_NETWORK'
}
