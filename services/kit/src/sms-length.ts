/** GSM 03.38: each counts once. Of the letters with accents, only these are in it. */
const BASIC =
  '@£$¥èéùìòÇ\nØø\rÅåΔ_ΦΓΛΩΠΨΣΘΞÆæßÉ !"#¤%&\'()*+,-./0123456789:;<=>?¡ABCDEFGHIJKLMNOPQRSTUVWXYZÄÖÑÜ§¿abcdefghijklmnopqrstuvwxyzäöñüà'
/** These count twice. */
const EXTENDED = '^{}\\[~]|€'

const MAX_GSM = 160
const MAX_UCS2 = 70

/** How many characters a message has, and how many fit into one SMS: 160, or 70 if it has others than those of GSM. */
export function smsLength(text: string): { length: number; max: number } {
  const characters = [...text]
  if (!characters.every(one => BASIC.includes(one) || EXTENDED.includes(one)))
    return { length: text.length, max: MAX_UCS2 } // UTF-16 units
  const double = characters.filter(one => EXTENDED.includes(one)).length
  return { length: characters.length + double, max: MAX_GSM }
}

/** Drops the accents and signs that GSM lacks, if that is enough: one of them would halve the room. */
export function preferGsm(text: string): string {
  const plain = [
    ...text
      .replace(/[‘’]/g, "'")
      .replace(/[“”«»]/g, '"')
      .replaceAll('°', ''),
  ]
    .map(one => (BASIC.includes(one) ? one : one.normalize('NFKD').replace(/\p{M}/gu, '')))
    .join('')
  return smsLength(plain).max === MAX_GSM ? plain : text
}

/** How many SMS a gateway bills for a message. Each segment of a joined one gives up seven characters of GSM, or three others. */
export function countSegments(text: string): number {
  const { length, max } = smsLength(text)
  return length <= max ? 1 : Math.ceil(length / (max === MAX_GSM ? MAX_GSM - 7 : MAX_UCS2 - 3))
}
