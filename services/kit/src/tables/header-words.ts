/** The words by which a header says what its column holds. Those of other languages than English are model-translated. */
import { plainWords, wordSet } from './words.ts'

/** `tokenSymbol` has the words `token` and `symbol`. */
export const wordsOf = (header: string): string[] =>
  plainWords(header.replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2')).split(' ')

/** Returns a test of whether a header has one of these words. */
export function headerWith(...lists: string[]): (header: string) => boolean {
  const isListed = wordSet(...lists)
  return header => wordsOf(header).some(isListed)
}

/** These name a number that is no money, also beside a word for money, as in "Pay grade". */
export const namesCount = headerWith(
  'id, ids, no, n, nr, nro, num, number, sn, code, ref, reference, serial, row, line, index, key, invoice, account, iban, pin, verification, age, date',
  'dob, birth, time, hours, days, weeks, months, years, area, acre, acres, acreage, ha, hectare, hectares, plot, size, members, people, children',
  'adults, dependants, dependents, count, quantity, qty, kg, bags, yield, grade, level, score, rank, group, phone, mobile, tel, telephone, msisdn',
  'zip, postcode, lat, latitude, lon, lng, longitude, altitude, precision, gps, percent, multiplier, version',
  'numéro, matricule, âge, heures, superficie, surface, taille, membres, código, edad, horas, miembros, teléfono, celular, fecha, idade, membros',
  'telefone, data, namba, nambari, umri, ekari, simu, tarehe, رقم, العمر, المساحة, الهاتف, تاريخ, ቁጥር, ዕድሜ, ስልክ',
)

/** These name another number, unless a word for money stands beside them, as in "Pay after tax". */
export const namesOtherNumber = headerWith(
  'person, member, household, hh, day, week, month, year, season, period, rate, tax, fee, fees, premium, deduction, deductions, subsidy',
  'année, mois, prime, impôt, año, mes, prima, impuesto, ano, prémio, imposto, mwaka, kodi',
)

export const namesText = headerWith(
  'name, names, surname, village, district, ward, place, location, town, city, county, region, province, country, street, sex, gender, role, title',
  'department, language, email, crop, cooperative, description, reason, purpose, warning, disability, disabled, pregnant, married, widow, literate',
  'nom, prénom, commune, sexe, nombre, apellido, apellidos, sexo, nome, apelido, aldeia, distrito, jina, kijiji, jinsia, الاسم, اسم, القرية, الجنس, ስም, ጾታ',
)

export const namesMoney = headerWith(
  'amount, pay, payment, payout, payable, salary, wage, wages, net, gross, total, sum, value, due, entitlement, insured, cover',
  'montant, salaire, somme, monto, importe, salario, sueldo, suma, valor, montante, kiasi, mshahara, المبلغ, مبلغ, መጠን',
)

const hasRemarksWord = headerWith(
  'remark, remarks, comment, comments, note, notes, maoni, observations, observaciones, ملاحظات',
  'observation, obs, remarque, remarques, commentaire, commentaires, observación, comentario, comentarios, nota, notas, observação, observações, maelezo',
  'ملاحظة, الملاحظات, تعليق, አስተያየት, ማስታወሻ, ምርመራ',
)
/** "Delivery note no." is a number. */
export const isRemarks = (header: string): boolean => hasRemarksWord(header) && !namesCount(header)

/** A column's name in messages and answers. One without a header is known by its number. */
export const labelOf = (names: readonly string[], place: number): string =>
  names[place]?.trim().replace(/\s+/g, ' ') || `column ${place + 1}`

/** The places of the columns with these labels. -1 stands for one that the list lacks. */
export function findLabels(names: readonly string[], labels: readonly string[]): number[] {
  return labels.flatMap(label => {
    const places = [...names.keys()].filter(place => plainWords(labelOf(names, place)) === plainWords(label))
    return places.length > 0 ? places : Number(/^column (\d{1,3})$/i.exec(label)?.[1] ?? 0) - 1
  })
}
