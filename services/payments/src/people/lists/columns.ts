import type { ListField } from '@nexus/kit/remedies'
import { findCurrencies } from '@nexus/kit/tables/currencies'
import { STATUS_HEADERS } from '@nexus/kit/tables/status-words'
import { wordSet } from '@nexus/kit/tables/words'
import { plainWords } from '../../formats/letters.ts'
import { isBank, paysCash, paysPhones, type Template, usesValue } from '../../formats/template.ts'

/** Headers of each column in English, French, Spanish and Arabic. Case, accents, blanks and signs do not count, so `full name` is `fullName` too. */
const NAMES = {
  person: `id, person id, person, household id, hh id, beneficiary id, member id, member number, national id, id number, reference id,
    identifiant, id ménage, code ménage, code bénéficiaire, identificador, identificación, cédula, dni, id hogar, código hogar,
    المعرف, معرف, رقم الهوية, الهوية, الرقم الوطني, رقم المستفيد, الرقم التعريفي`,
  phone: `phone, phone number, phone no, mobile, mobile number, mobile phone, msisdn, telephone, tel, m-pesa number, mobile money number,
    mobile phone number, telephone number, numéro de téléphone, n° de téléphone, n° téléphone, numéro téléphone, portable, teléfono, número de teléfono,
    celular, número de celular, móvil, الهاتف, هاتف, رقم الهاتف, الجوال, رقم الجوال, الموبايل, رقم الموبايل`,
  account: `account, account number, account no, bank account, iban, bank account number, compte, numéro de compte, cuenta, número de cuenta,
    الحساب, رقم الحساب, الآيبان`,
  bank: 'bank code, branch code, sort code, bank, bic, swift, code banque, código de banco, código del banco, رمز البنك',
  name: `name, full name, recipient, recipient name, beneficiary, beneficiary name, account name, nom, nom complet, nom et prénom, nom et prénoms,
    prénom et nom, noms et prénoms, nombre, nombres, nombre completo, nombre y apellido, nombre y apellidos, nombres y apellidos,
    الاسم, اسم, الاسم الكامل, الاسم الثلاثي, الاسم الرباعي, اسم المستفيد`,
  givenName: 'first name, given name, prénom, prénoms, primer nombre, الاسم الأول',
  middleName: 'middle name, postnom, segundo nombre, اسم الأب',
  familyName:
    'last name, family name, surname, nom de famille, apellido, apellidos, apelido, sobrenome, اسم العائلة, اللقب',
  amount: 'amount, payment, payout, amount to be paid, montant, monto, importe, المبلغ, مبلغ',
  multiplier: 'payment amount multiplier',
  currency:
    'currency, currency code, ccy, payment currency, amount currency, devise, monnaie, moneda, divisa, moeda, العملة, عملة, sarafu, ምንዛሬ',
  bic: 'bic, swift, bic code, swift code, bic/swift, swift/bic, code bic, código bic',
  clearing: 'bank code, sort code, branch code, routing number, clearing number, ifsc, bsb',
  town: 'town, city, ville, ciudad, المدينة',
  place: `place, village, ward, location, sub-location, district, pay point, distribution point, localité, lieu, localidad, comunidad, aldea,
    القرية, الموقع`,
  country: 'country, country code, country name, pays, code pays, país, código de país, البلد, الدولة',
  language: 'language, preferred language, lang, langue, idioma, اللغة',
  network:
    'network, mobile network, phone company, operator, mobile operator, opérateur, réseau, operador, operadora, rede móvel, الشبكة',
  birthDate: `date of birth, dob, birth date, birthday, year of birth, birth year, date de naissance, date naissance, fecha de nacimiento,
    fecha nacimiento, تاريخ الميلاد, تاريخ الولادة`,
  nationality: 'nationality, citizenship, nationalité, nacionalidad, الجنسية',
  nationalId: `national id, national id no, national id number, nat id, id number, id no, id card, id card no, id card number, nin, nida, nrc,
    kitambulisho, namba ya kitambulisho, nambari ya kitambulisho, cni, numéro cni, cédula, dni, رقم الهوية, الهوية, الرقم الوطني`,
  verification: 'verification, verification value',
  ...STATUS_HEADERS,
} as const
export type Column = keyof typeof NAMES
export const COLUMNS = Object.keys(NAMES) as Column[] // the keys of a literal

/** These count only in a list without one of the headers above: beside "Name", "Member name" can be somebody else's. */
export const FALLBACK_HEADERS: Partial<Record<Column, RegExp>> = {
  name: /^(?:(?:(?:farmer|member|client|customer|insured|policyholder|payee|grower|producer|applicant|participant|beneficiary)s?)?(?:full)?names?|(?:full)?names?of(?:the)?(?:farmer|member|client|insured|payee)s?|(?:ma)?jina(?:kamili)?(?:[ly]a(?:mkulima|mwanachama))?|noms|nomd(?:u|el)(?:membre|producteur|agriculteur|assure)|nombredel(?:socio|productor|agricultor|asegurado)|اسم(?:المزارع|العضو))$/,
  phone: /^(?:(?:mobile|tel|telephone|mpesa|cell)no|cellphone|mpesa(?:line|phone)?|(?:namba(?:ri)?ya)?simu)$/,
}

/** More such headers, in all languages of our texts. "N°" and "No." count as "numéro". They are model-translated. */
const FALLBACK_NAMES: Partial<Record<Column, string>> = {
  person: `member no, membership no, membership number, farmer id, farmer no, farmer number, farmer code, registration number, matricule,
    n° matricule, n° adhérent, n° d'adhérent, code adhérent, n° membre, n° de membre, code membre, n° producteur, code producteur, n° socio,
    n° de socio, código de socio, código socio, n° de afiliado, código de productor, namba ya mwanachama, nambari ya mwanachama,
    código, código do membro, código de membro, n° de membro, n° do membro, n° membro, n° de sócio, n° de associado, código do produtor,
    n° de produtor, código do beneficiário, código do agregado, identificação, namba ya uanachama, namba ya mkulima, رقم العضو, رقم العضوية, رقم المزارع, መለያ, መለያ ቁጥር, የአባል ቁጥር, የአባልነት ቁጥር`,
  name: `prénoms et nom, prénoms et noms, prénom nom, prénoms nom, nom prénom, nom prénoms, noms prénoms, nom de l'adhérent, apellidos y nombres,
    apellidos y nombre, apellido y nombre, nome, nomes, nome completo, nome e apelido, nome do membro, nome do produtor,
    nome do beneficiário, nome do agricultor, nome do segurado, الاسم واللقب, الاسم والنسب, ስም, ሙሉ ስም, የአባል ስም, የአባሉ ስም, የአርሶ አደሩ ስም`,
  givenName: 'primeiro nome, nome próprio, jina la kwanza, የመጀመሪያ ስም',
  middleName: 'nome do meio, jina la kati',
  familyName: 'último nome, jina la mwisho, jina la ukoo, የአባት ስም',
  phone: `n° tél, n° de tél, n° téléphone, n° de téléphone, n° portable, n° de portable, tél portable, téléphone portable, téléphone mobile,
    n° de teléfono, n° celular, n° de celular, teléfono móvil, teléfono celular,
    telefone, n° de telefone, n° telefone, telemóvel, n° de telemóvel, n° telemóvel, contacto telefónico, simu ya mkononi, رقم المحمول, ስልክ, ስልክ ቁጥር, የስልክ ቁጥር, ሞባይል`,
  account:
    'n° compte, n° de compte, n° de cuenta, conta, n° de conta, n° da conta, conta bancária, nib, akaunti, namba ya akaunti, nambari ya akaunti, የሂሳብ ቁጥር, የሒሳብ ቁጥር',
  bank: 'código do banco',
  amount:
    'valor, montante, quantia, valor a pagar, valor do pagamento, kiasi, kiasi cha malipo, malipo, መጠን, የገንዘብ መጠን, ክፍያ',
  place: `commune, communauté rurale, arrondissement, quartier, municipio, distrito, comuna, vereda, lugar,
    localidade, aldeia, povoação, povoado, comunidade, bairro, posto administrativo, kijiji, kata, wilaya, eneo, mahali,
    البلدية, المنطقة, المديرية, ቀበሌ, ወረዳ, መንደር, ቦታ`,
  language: 'língua, lugha, ቋንቋ',
  birthDate: 'né le, née le, data de nascimento, tarehe ya kuzaliwa, የትውልድ ቀን',
  nationality: 'nacionalidade, uraia, ዜግነት',
  nationalId: `n° cni, n° de cni, cin, n° cin, cnib, n° cnib, nni, carte d'identité, n° carte d'identité, n° pièce d'identité, n° de cédula,
    n° dni, documento de identidad, curp, bi, n° de bi, n° do bi, n° bi, bilhete de identidade, cpf,
    الرقم القومي, رقم البطاقة الوطنية, መታወቂያ ቁጥር, የመታወቂያ ቁጥር, ብሔራዊ መታወቂያ`,
}

const fallbackKey = (header: string): string => headerKey(plainWords(header).replace(/^(n|no|nr|nro|num) /, 'numero '))

/** The column that a header names in one of the less usual ways. */
export function readFallbackHeader(header: string): Column | undefined {
  const key = fallbackKey(header)
  const column = BY_FALLBACK.get(key) ?? COLUMNS.find(one => FALLBACK_HEADERS[one]?.test(key))
  return column ?? (BY_FALLBACK.get(fallbackKey(findCurrencies(header).rest)) === 'amount' ? 'amount' : undefined)
}

const LABELS: Partial<Record<Column, string>> = {
  person: 'ID',
  bank: 'bank code',
  givenName: 'first name',
  middleName: 'middle name',
  familyName: 'last name',
  birthDate: 'date of birth',
  nationalId: 'national ID',
}
export const wordOf = (column: Column): string => LABELS[column] ?? column

/** As `headerKey` spells them. */
export const knownHeaders = (column: Column): string[] => NAMES[column].split(',').map(headerKey)

/** Returns a column as a remedy names it. */
export const toListField = (field: Column): ListField => ({ field, header: usualHeader(field) })

/** The usual header of a column, by which a command also names it. */
export const usualHeader = (column: Column): string => (column === 'multiplier' ? column : wordOf(column).toLowerCase())

/** Columns without which nobody can be paid. */
export const columnsOf = (template: Template): Column[] =>
  isBank(template)
    ? ['person', 'account', 'amount', 'name']
    : [
        'person',
        paysCash(template) ? 'place' : paysPhones(template) ? 'phone' : 'account',
        'amount',
        ...(['name', 'bank'] as const).filter(value => usesValue(template, value)),
      ]

/** Makes headers comparable. */
export const headerKey = (header: string): string => plainWords(header).replaceAll(' ', '')

/** Words of a form's question that do not say what it asks for: "What is the name of the household head?" */
const isFiller = wordSet(
  'what, is, your, the, of, s, please, enter, household, hh, hoh, head, beneficiary, recipient, in, to, be, pay, transfer, cash',
  'quel, quelle, est, votre, le, la, l, du, de, d, chef, ménage, bénéficiaire, en, à, payer, transfert',
  'cuál, es, su, el, del, jefe, jefa, hogar, beneficiario, pagar, transferencia',
  'ما, هو, رب, الأسرة, المستفيد',
)
const coreKey = (header: string): string =>
  plainWords(header.replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2'))
    .split(' ')
    .filter((word, place) => !isFiller(word) && !(place < 3 && /^[a-z]?\d+$/.test(word)))
    .join('')

function indexNames(keyOf: (name: string) => string): Map<string, Column[]> {
  const index = new Map<string, Column[]>()
  for (const column of COLUMNS)
    for (const key of new Set(NAMES[column].split(',').map(keyOf)))
      if (key !== '') index.set(key, [...(index.get(key) ?? []), column])
  return index
}
const BY_NAME = indexNames(headerKey)
const BY_FALLBACK = new Map(
  COLUMNS.flatMap(column => FALLBACK_NAMES[column]?.split(',').map(name => [fallbackKey(name), column] as const) ?? []),
)
const BY_CORE = indexNames(coreKey)
// These can be a row's number, the code of anything, or an earlier payment.
for (const word of ['رقم', 'code', 'codigo', 'amountpaid']) BY_CORE.delete(word)

/** Groups of a form about someone other than the payee. */
const isOtherPerson = wordSet(
  'enumerator, interviewer, collector, surveyor, supervisor, staff, agent, officer, volunteer, spouse, child, children, kin, witness, alternate',
  'alternative, proxy, enquêteur, superviseur, conjoint, témoin, encuestador, supervisora, cónyuge, testigo, الباحث, meta',
)

export const isAboutOtherPerson = (header: string): boolean => plainWords(header).split(' ').some(isOtherPerson)

export interface Meaning {
  /** Columns that have this header as their name. */
  named: readonly Column[]
  /** Columns that it describes in more words, as the labels of forms do. */
  described: readonly Column[]
}
const NOTHING: Meaning = { named: [], described: [] }

/**
 * What a header means.
 * @param groupMark what stands between a form's group and its question: `/` in Kobo, `-` in ODK Central
 */
export function readHeader(header: string, groupMark: RegExp): Meaning {
  if (/^\s*_/.test(header)) return NOTHING // Kobo's own, such as `_id` and `_status`
  const whole = BY_NAME.get(headerKey(header))
  if (whole) return { named: whole, described: [] }
  const groups = header.split(groupMark)
  const question = groups.pop() ?? ''
  if (groups.some(isAboutOtherPerson)) return NOTHING
  const bare = findCurrencies(question).rest
  const named = BY_NAME.get(headerKey(question)) ?? BY_NAME.get(headerKey(bare))?.filter(one => one === 'amount') ?? []
  const described = BY_CORE.get(coreKey(question)) ?? BY_CORE.get(coreKey(bare))?.filter(one => one === 'amount') ?? []
  return groups.length === 0 ? { named, described } : { named: [], described: [...named, ...described] }
}

/** Whether a header has a word of a column's names, which makes it worth suggesting. */
export function resembles(header: string, column: Column): boolean {
  if (column === 'person' && ['_id', 'KEY'].includes(header)) return true // of a submission in Kobo and ODK
  return plainWords(header.replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2'))
    .split(' ')
    .some(word => BY_NAME.get(word)?.includes(column))
}

/** Finds the column that a user means by its own name, such as `person`, or by its usual header, such as `id`. */
export const findColumn = (field: string): Column | undefined =>
  COLUMNS.find(one => [one, usualHeader(one)].map(headerKey).includes(headerKey(field)))

/** The column that says where the money goes. */
export const targetColumn = (template: Template): Column =>
  paysCash(template) ? 'place' : !isBank(template) && paysPhones(template) ? 'phone' : 'account'
