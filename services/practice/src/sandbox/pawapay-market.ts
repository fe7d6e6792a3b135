/** The one country in which a practice pawaPay has a wallet. */
import { describeCountry } from '@nexus/payments/formats/country'
import { currencyDecimals } from '@nexus/payments/formats/currency'
import { findCountryCodes } from '@nexus/payments/people/lists/countries'

export const DEFAULT_COUNTRY = 'KE'

const company = (provider: string, displayName: string, takesCents: boolean) => ({
  provider,
  displayName,
  decimalsInAmount: takesCents ? 'TWO_PLACES' : 'NONE',
})
type Company = ReturnType<typeof company>

/** After pawaPay's list of providers, but for Airtel in Kenya. The first has every number. Other countries get a made-up one. */
const COMPANIES: Readonly<Record<string, readonly [Company, ...Company[]]>> = {
  KE: [company('MPESA_KEN', 'M-Pesa', true), company('AIRTEL_KEN', 'Airtel', false)],
  SN: [company('ORANGE_SEN', 'Orange', false), company('FREE_SEN', 'Free', false)],
}

/** All limits are made up. @param code of two letters @throws NexusError `bad-option` */
export function describeMarket(code = DEFAULT_COUNTRY) {
  const { currency } = describeCountry(code)
  const { longCode: country = `${code}X`, callingCode: prefix } = findCountryCodes(code)
  const hasCents = currencyDecimals(currency) > 0
  const isKenya = code === 'KE'
  return {
    country,
    currency,
    prefix,
    phonePattern: new RegExp(`^${prefix}\\d{${isKenya ? '9' : '5,12'}}$`),
    companies: COMPANIES[code] ?? ([company(`PRACTICE_${country}`, 'Practice Mobile', hasCents)] as const),
    limits: { minAmount: hasCents ? '1' : '100', maxAmount: isKenya ? '250000' : '5000000' },
    /** The currency's smallest unit, in the hundredths that the wallet counts. */
    unitCents: hasCents ? 1 : 100,
  }
}
export type Market = ReturnType<typeof describeMarket>

export const isInBounds = ({ limits }: Market, amount: string): boolean =>
  Number(amount) >= Number(limits.minAmount) && Number(amount) <= Number(limits.maxAmount)
