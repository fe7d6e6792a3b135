import { type CountryCode, getCountries, getCountryCallingCode } from 'libphonenumber-js/mobile'
import { plainWords } from '../../formats/letters.ts'

/** ISO 3166 codes of three letters that begin with the code of two. */
const LONG_CODES = `AFG ALB ARG ASM AUS AZE BEL BFA BGR BHR BMU BOL BRA BTN BWA CAN CHE CIV CMR COL CRI CUB CYP CZE DEU DJI DMA DOM DZA ECU
  EGY ERI ESP ETH FIN FJI FRA GAB GBR GEO GHA GMB GRC GTM GUM HKG HND HRV HTI HUN IDN IND IRN ISL ITA JOR JPN KEN KGZ KHM KIR KNA KWT LAO LBN LCA
  LIE LKA LSO LTU LUX LVA MAR MCO MDA MHL MKD MLI MMR MNG MRT MUS MWI MYS NAM NCL NER NGA NIC NLD NOR NPL NRU NZL OMN PAN PER PHL PRI PSE QAT ROU
  RUS RWA SAU SDN SGP SLE SMR SOM SSD STP SYC SYR TGO THA TJK TLS TON TTO TWN TZA UGA USA UZB VCT VEN VNM VUT WSM YEM ZAF ZMB ZWE`
/** The other codes of three letters, and names that the runtime does not have. */
const OTHERS = `AGO:AO AND:AD ARE:AE ARM:AM FSM:FM ATG:AG AUT:AT BDI:BI BEN:BJ BGD:BD BHS:BS BIH:BA BLR:BY BLZ:BZ BRB:BB BRN:BN CAF:CF CHL:CL CHN:CN COD:CD COG:CG
  COM:KM CPV:CV DNK:DK ESH:EH EST:EE GIN:GN GNB:GW GNQ:GQ GRD:GD GUY:GY IRL:IE IRQ:IQ ISR:IL JAM:JM KAZ:KZ KOR:KR LBR:LR LBY:LY MDG:MG MDV:MV MEX:MX
  MLT:MT MNE:ME MOZ:MZ PAK:PK PLW:PW PNG:PG POL:PL PRK:KP PRT:PT PRY:PY SEN:SN SLB:SB SLV:SV SRB:RS SUR:SR SVK:SK SVN:SI SWE:SE SWZ:SZ TCD:TD TKM:TM
  TUN:TN TUR:TR TUV:TV UKR:UA URY:UY UK:GB DRC:CD RDC:CD DR_Congo:CD RD_Congo:CD Congo:CD Congo:CG Democratic_Republic_of_the_Congo:CD
  République_démocratique_du_Congo:CD Ivory_Coast:CI CAR:CF RCA:CF Myanmar:MM Palestine:PS فلسطين:PS Turkey:TR`

const listEntries = () =>
  `${LONG_CODES} ${OTHERS}`.split(/\s+/).map(entry => {
    const [text = '', code = text.slice(0, 2)] = entry.split(':')
    return { text, code }
  })

/** `SEN` and `221` for `SN`. The table lacks the long codes of some small territories. */
export const findCountryCodes = (country: string) => ({
  longCode: listEntries().find(({ code }) => code === country)?.text,
  callingCode: `${getCountryCallingCode(country as CountryCode)}`, // it throws for any other text
})

let known: Map<string, string[]> | undefined
function spellings(): Map<string, string[]> {
  const all = new Map<string, string[]>()
  const add = (text: string, code: string) => {
    const key = plainWords(text)
    all.set(key, [...new Set([...(all.get(key) ?? []), code])])
  }
  const names = ['en', 'fr', 'es', 'ar', 'pt', 'sw'].map(
    language => new Intl.DisplayNames([language], { type: 'region' }),
  )
  for (const code of getCountries())
    for (const text of [code, getCountryCallingCode(code), ...names.map(one => one.of(code) ?? code)]) add(text, code)
  for (const { text, code } of listEntries()) add(text, code)
  return all
}

/** The countries that a text can mean, as codes of two letters: `UG`, `UGA`, `+256`, `Ouganda`. Empty if it is none. */
export function readCountry(text: string): readonly string[] {
  known ??= spellings()
  return known.get(plainWords(text)) ?? []
}
