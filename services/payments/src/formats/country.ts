/** What follows from a country. A provider states its own limits, and `readPhone` knows the numbers. */
import { phoneCountries } from '@nexus/kit/destination'
import { inputError } from '@nexus/kit/errors'
import type { SmsLanguage } from '@nexus/kit/sms-languages'

/** The current currencies of ISO 4217 whose code begins with that of their country. The runtime's list has withdrawn ones too. */
const NATIONAL =
  `AED AFN ALL AMD AOA ARS AUD AWG AZN BAM BBD BDT BHD BIF BMD BND BOB BRL BSD BTN BWP BYN BZD CAD CDF CHF CLP CNY COP CRC
  CUP CVE CZK DJF DKK DOP DZD EGP ERN ETB FJD FKP GBP GEL GHS GIP GMD GNF GTQ GYD HKD HNL HTG HUF IDR ILS INR IQD IRR ISK JMD JOD JPY KES
  KGS KHR KMF KPW KRW KWD KYD KZT LAK LBP LKR LRD LSL LYD MAD MDL MGA MKD MMK MNT MOP MRU MUR MVR MWK MXN MYR MZN NAD NGN NIO NOK NPR NZD
  OMR PEN PGK PHP PKR PLN PYG QAR RON RSD RUB RWF SAR SBD SCR SDG SEK SGD SHP SLE SOS SRD SSP STN SYP SZL THB TJS TMT TND TOP TRY TTD TWD
  TZS UAH UGX USD UYU UZS VES VND VUV WST YER ZAR ZMW ZWG`.split(/\s+/)

const SHARED: Readonly<Record<string, string>> = {
  AUD: 'CC CX KI NF NR TV',
  CHF: 'LI',
  DKK: 'FO GL',
  EUR: 'AD AT AX BE BG BL CY DE EE ES FI FR GF GP GR HR IE IT LT LU LV MC ME MF MQ MT NL PM PT RE SI SK SM VA XK YT',
  GBP: 'GG IM JE TA',
  ILS: 'PS',
  MAD: 'EH',
  NOK: 'SJ',
  NZD: 'CK NU TK',
  SHP: 'AC',
  USD: 'AS BQ EC FM GU IO MH MP PA PR PW SV TC TL VG VI',
  XAF: 'CF CG CM GA GQ TD',
  XCD: 'AG AI DM GD KN LC MS VC',
  XCG: 'CW SX',
  XOF: 'BF BJ CI GW ML NE SN TG',
  XPF: 'NC PF WF',
}

/** The countries where offices write to people in one of our languages other than English. */
const LANGUAGES: readonly (readonly [SmsLanguage, string])[] = [
  ['fr', 'BF BI BJ BL CD CF CG CI CM DJ FR GA GF GN GP HT KM LU MC MF MG ML MQ NC NE PF PM RE SN TD TG WF YT'],
  ['es', 'AR BO CL CO CR CU DO EC ES GQ GT HN MX NI PA PE PR PY SV UY VE'],
  ['pt', 'AO BR CV GW MZ PT ST TL'],
  ['ar', 'AE BH DZ EG EH IQ JO KW LB LY MA MR OM PS QA SA SD SY TN YE'],
  ['sw', 'TZ'],
  ['am', 'ET'],
]

/** Also true of a country's second or former currency. */
export const usesCurrency = (country: string, currency: string): boolean =>
  currency.startsWith(country) || (SHARED[currency]?.includes(country) ?? false)

/** @param country as in ISO 3166, such as `SN` @throws NexusError `bad-option` */
export function describeCountry(country: string): { currency: string; language: SmsLanguage } {
  const currency = [...Object.keys(SHARED), ...NATIONAL].find(one => usesCurrency(country, one))
  if (!phoneCountries.includes(country) || currency === undefined)
    throw inputError('bad-option', `unknown country "${country}": use its code of two capitals, such as SN`, {
      country,
    })
  return { currency, language: LANGUAGES.find(([, countries]) => countries.includes(country))?.[0] ?? 'en' }
}
