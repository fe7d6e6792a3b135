/** The words with which lists of people say that somebody is active, has died, has left or was refused. */
import { smsLanguages } from '../sms-languages.ts'
import { isPlaceholder, plainWords, wordSet } from './words.ts'

/** Headers of the columns that say whether a person counts. Commas separate them. */
export const STATUS_HEADERS = {
  status: `status, registration status, approval status, member status, membership status, farmer status, hali, statut, estado, situação,
    situação do membro, estado do membro, الحالة, ሁኔታ`,
  eligible: 'eligible, is eligible, éligible, elegible, elegível, مؤهل',
  excluded: 'excluded, exclude, deceased, withdrawn, exclu, excluido, falecido, مستبعد',
} as const

export const isActive = wordSet(
  'active, alive, living, current, member, active member, valid, verified, validated, confirmed, approved, accepted, registered, enrolled, included',
  'selected, eligible, insured, new, renewed, renewal, ok, yes, y, true, hai, ndiyo, ndio, actif, vivant, vivante, validé, approuvé, approuvée, oui',
  'activo, activa, vivo, viva, vigente, aprobado, aprobada, sí',
  'ativo, ativa, aprovado, aprovada, válido, válida, validado, inscrito, inscrita, registado, registrado, elegível, membro, sim',
  'نشط, فعال, مقبول, معتمد, نعم, ንቁ, አባል, በሕይወት, በህይወት, አዎ',
)
/** "Status" also heads columns about marriage or residence. */
const isUnrelated = wordSet(
  'married, single, widow, widower, widowed, divorced, separated, refugee, idp, displaced, returnee, host, host community, resident',
  'marié, mariée, célibataire, veuf, veuve, divorcé, divorcée, réfugié, réfugiée, déplacé, déplacée, casado, casada, soltero, soltera, viudo, viuda',
  'divorciado, divorciada, solteiro, solteira, viúvo, viúva, deslocado, deslocada, refugiado, refugiada, متزوج, متزوجة, أعزب, عزباء, أرمل, أرملة, مطلق, مطلقة, نازح, نازحة, لاجئ, لاجئة, ያገባ, ያገባች, ያላገባ, ያላገባች',
)

/** The words are as `plainWords` spells them. Those of other languages than English are model-translated. */
const DECEASED =
  /^((he|she|il|elle|member|membre|ele|ela|membro|is|has|est|ha|ja|esta) )*(deceased|dead|died|passed (away|on)|marehemu|a(me|li)(fariki|aga dunia|kufa)( dunia)?|decede( ?e)?|deces|dcd|morte?|defunte?|fallecid[oa]( a)?|fallecio|murio|muert[oa]|difunt[oa]|falecid[oa]( a)?|faleceu|falecimento|morreu|mort[oa]|obito|defunt[oa]|متوف(ي|يه|اه)|توف(ي|يت|ت)|وفاه|ሟች)( |$)/
/** Amharic has its verb last. */
const DECEASED_LAST = /(^| )(ሞቷል|ሞታለች|ሞተዋል|የ?ሞተች?|አርፏል|አርፋለች|አርፈዋል)$/
const WITHDRAWN =
  /^(withdrawn|withdrew|resigned|exited|expelled|inactive|not active|dormant|left$|a(me|li)ji(ondoa|toa)|inactif|radiee?|(a )?demission(naire|nee?)?|inactiv[oa]|renuncio|dad[oa] de baja|inativ[oa]|nao ac?tiv[oa]|desistiu|desistente|saiu|renunciou|expuls[oa]|desligad[oa]|منسحبه?|مستقيله?|የለቀቀች?|ለቋል|ለቃለች)( |$)/

const DATE_NUMBER = /^(\d*|በ?\d+(st|nd|rd|th|er)?)$/
const DATE_WORDS = `in, on, since, last, this, year, month, sept, le, en, depuis, au, de, d, l, ce, cette, an, année, mois, dernier, dernière,
  el, del, desde, este, año, mes, pasado, em, a, aos, no, na, do, dia, ontem, yesterday, hier, ayer, ano, passado, tarehe, mnamo, tangu, mwezi, mwaka, wa, huu, jana, uliopita, في, يوم, بتاريخ, منذ, شهر, عام, سنة,
  العام, الشهر, الماضي, ቀን, ወር, ዓመት, ዓ, ም, ባለፈው`
/** Arabic countries and Ethiopia's calendar have their own names of months. */
const MONTH_LOCALES = [...smsLanguages, 'ar-SY', 'ar-MA', 'ar-DZ', 'am-u-ca-ethiopic']

function listMonthNames(locale: string): string[] {
  return (['long', 'short'] as const).flatMap(month => {
    const { format } = new Intl.DateTimeFormat(locale, { month, timeZone: 'UTC' })
    return Array.from({ length: 12 }, (_, n) => format(Date.UTC(2027, n, 20)))
  })
}

let dateWords: Set<string> | undefined
/** Also true of an empty text. In Amharic, በ before a month means "in". */
function isDate(words: string): boolean {
  dateWords ??= new Set(plainWords([DATE_WORDS, ...MONTH_LOCALES.flatMap(listMonthNames)].join()).split(' '))
  return words.split(' ').every(word => DATE_NUMBER.test(word) || dateWords?.has(word.replace(/^በ/, '')))
}

/** Reads "Deceased" and "died in May", but not "husband died". */
export function readDeparture(text: string): 'deceased' | 'withdrawn' | undefined {
  const words = plainWords(text)
  if (DECEASED.test(words) || (DECEASED_LAST.test(words) && isDate(words.replace(DECEASED_LAST, '')))) return 'deceased'
  return WITHDRAWN.test(words) ? 'withdrawn' : undefined
}

/** "Deceased husband" is about somebody else, so in a remark only a date may follow. */
export function isDepartureRemark(text: string): boolean {
  const departure = readDeparture(text)
  if (!departure) return false
  const words = plainWords(text)
  if (departure === 'withdrawn') return words.replace(WITHDRAWN, '') === ''
  return isDate(words.replace(DECEASED, '').replace(DECEASED_LAST, ''))
}

export const isOrdinaryStatus = (text: string): boolean =>
  text.trim() === '' || isPlaceholder(text.trim()) || isActive(text) || isUnrelated(text)

export const isYes = wordSet(
  'yes, y, true, 1, x, ok, eligible, oui, vrai, sí, verdadero, sim, s, verdadeiro, ndiyo, ndio, نعم, አዎ',
)
export const isNo = wordSet('no, n, false, 0, non, faux, falso, não, hapana, لا, አይ, አይደለም')

const isRefusal = wordSet(
  'rejected, refused, not approved, declined, suspended, fraud, ineligible, not eligible, excluded',
  'rejeté, rejetée, refusé, refusée, non approuvé, suspendu, inéligible, non éligible, rechazado, rechazada, no aprobado, suspendido, no elegible',
  'rejeitado, rejeitada, recusado, recusada, recusou, reprovado, reprovada, indeferido, indeferida, não aprovado, não aprovada, suspenso, suspensa',
  'inelegível, não elegível, excluído, excluída, مرفوض, غير موافق عليه, موقوف, imekataliwa, amekataliwa, amesimamishwa, ውድቅ, የታገደ',
)
const isPutOff = wordSet(
  'on hold, waiting list, has issues, hasIssues, paused, deleted, cancelled, canceled, en espera, em espera, cancelado, cancelada, معلق',
)
/** These hold a row, even if all rows have them. */
export const isHeld = (text: string): boolean => isRefusal(text) || isPutOff(text)

const MAX_STATUS_LENGTH = 80

/** These stop a payment wherever they stand in a cell. */
const STOP =
  /(^| )((do not|don t|dont|not to|not to be|never|stop) (pay|paid|payment|send|insure)|already (been )?paid|paid already|ne pas payer|deja payee?|no pagar|ya pagad[oa]|nao pagar|ja pag[oa]|usimlipe|usilipe|ameshalipwa|لا تدفع)( |$)/
export const saysStop = (text: string): boolean => STOP.test(plainWords(text.slice(0, MAX_REMARK_LENGTH)))

/** Whether a cell says that its person has died, has left, was refused or must not be paid, whatever its header is. */
export const isExclusion = (text: string): boolean =>
  !/^(0x\w*|[\d\s.,+-]*)$/.test(text) &&
  (saysStop(text) || (text.length <= MAX_STATUS_LENGTH && (isRefusal(text) || isDepartureRemark(text))))

const isRelative = wordSet(
  'spouse, husband, wife, father, mother, parent, parents, child, children, kin, conjoint, époux, épouse, père, mère, cónyuge, padre, madre',
  'cônjuge, marido, esposo, esposa, pai, mãe, filho, filha, filhos, son, daughter, baba, mama, mume, mke, الأب, الأم, الزوج, الزوجة',
)
/** "Deceased" under "Father" is not about the listed person. */
export const isAboutRelative = (header: string): boolean => plainWords(header).split(' ').some(isRelative)

const ANY_DEATH = new RegExp(DECEASED.source.replace('^', '(^| )'))
const MOVED = /^(mudou|emigrou|abandonou|moved|relocated|emigrated|a demenage|se mudo|amehama)( |$)/
const isDenial = wordSet('not, no, não, non, pas')
/** A remark says in its beginning what it is about. */
const MAX_REMARK_LENGTH = 300

/** "Died, pay his son" may be about the listed person. "Husband died" and "not deceased" are not. */
export function mayBeDeparture(text: string): boolean {
  const words = plainWords(text.slice(0, MAX_REMARK_LENGTH))
  const death = ANY_DEATH.exec(words)
  if (!death) return WITHDRAWN.test(words) || MOVED.test(words)
  const before = words.slice(0, death.index).split(' ')
  return !before.some(isRelative) && !isDenial(before.at(-1) ?? '')
}

export const mentionsDeath = (header: string): boolean => ANY_DEATH.test(header) || /\bdeath\b/.test(header)

/** The remark in "Ana Cossa (falecida)" or "Ana Cossa - died in May", if it says that she has died, has left or does not count. */
export function findDepartureInName(name: string): string | undefined {
  const [, bracketed, dashed] = /\(([^()]+)\)$| [-–] ([^-–]+)$/.exec(name.trim()) ?? []
  const remark = bracketed ?? dashed
  return remark !== undefined && (isExclusion(remark) || isHeld(remark) || isCopy(remark)) ? remark : undefined
}

const isCopy = wordSet('duplicate, doublon, duplicado, duplicada, مكرر')

/** A dagger after a letter with an accent is part of a wrongly decoded letter. */
const DEATH_MARKS = [
  /^(the late|marehemu|(ال)?مرحومة?|المغفور لها?|(el|la) difunt[oa]|[oa] falecid[oa])\s+\p{L}/iu,
  /^[†✝]|[\s(a-z][†✝]\)?$/i,
  /(\sR\.I\.P\.?|\(R\.?I\.?P\.?\)|[\s(]q\.?e\.?p\.?d\.?\)?|[,–-] RIP)$/i,
]
/** Late, Feu and Rip are also names, so they count only beside two other words. */
const DOUBTFUL_MARKS = [/^(late|feue?)\.?\s+\S+\s+\S/i, /\S\s+\S+\s+RIP$/, /(\((late|feue?)\)|\s[-–] late)$/i]

/** Whether a person's name has a mark of the dead, as in "The late Ana Cossa". A `doubtful` one can mean something else. */
export function findDeathMark(name: string): 'sure' | 'doubtful' | undefined {
  if (DEATH_MARKS.some(mark => mark.test(name))) return 'sure'
  return DOUBTFUL_MARKS.some(mark => mark.test(name)) ? 'doubtful' : undefined
}

/** These remarks and statuses say nothing against a row. */
export const needsNoAnswer = wordSet(
  'none, nil, no comment, no comments, no remarks, néant, ras, ninguna, nenhuma, hakuna, ready to pay, ready for payment',
)

/** Beside one of these, the other values of a column are statuses too, whatever its header is. */
export const isApproval = wordSet(
  'approved, accepted, validated, verified, confirmed, active, validé, validée, approuvé, approuvée, actif',
  'aprobado, aprobada, activo, activa, aprovado, aprovada, validado, ativo, ativa, مقبول, معتمد',
)

const MAY_STOP =
  /\b(paid|unpaid|sent|received|disbursed|completed|hold|wait|not|never|longer|stop|duplicate|twice|bounced|refund\w*|refused|rejected|ineligible|cancel\w*|compromised|wrong|payee?s?|rembourse\w*|annule\w*|doublon|pagad[oa]|pag[oa]|cobr(o|ad[oa])|reembols\w*|duplicad[oa])\b/
/** Says whether a remark or a status may mean that its row must not count. Only an answer about this very text lets it. */
export const mayStop = (text: string): boolean => MAY_STOP.test(plainWords(text.slice(0, MAX_REMARK_LENGTH)))

/** What a column of any name says of a row to pass over. */
export const saysSkip = wordSet(
  'skip, skipped, stop, stopped, hold, on hold, withhold, omit, exclude, reject, fail, failed, blocked, waiting list, duplicate',
)
export const saysProceed = wordSet(
  'pay, send, transfer, insure, include, add, keep, approve, proceed, pass, passed, cleared, success, successful, payer, pagar, lipa',
)
