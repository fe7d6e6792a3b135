/** Marks of the writing direction, which come with text that was copied from Arabic. */
const DIRECTION = /[\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/g
const SEPARATORS: Readonly<Record<string, string>> = { '٫': '.', '٬': "'", '،': ',', '．': '.', '，': ',' }

export const withoutDirection = (text: string): string => text.replace(DIRECTION, '')

/** Writes Arabic, Persian and full-width digits and their separators as 0 to 9, `.` and `'`. */
export const latinDigits = (text: string): string =>
  /^[ -~]*$/.test(text)
    ? text
    : withoutDirection(text)
        .replace(/[٠-٩۰-۹０-９]/g, digit => `${digit.charCodeAt(0) % 16}`)
        .replace(/(?<=\d)[٫٬،．，](?=\d)/g, mark => SEPARATORS[mark] ?? mark)
        .trim()

/** Makes words comparable: small letters without accents, vowel marks or signs, and one blank between words. */
export const plainWords = (text: string): string =>
  latinDigits(text)
    .normalize('NFKD')
    .replace(/[\p{M}ـ]/gu, '')
    .replaceAll('ة', 'ه')
    .replaceAll('ى', 'ي')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, ' ')
    .trim()

/** Looks a text up in lists of words, which commas separate. */
export function wordSet(...lists: string[]): (text: string) => boolean {
  const words = new Set(lists.flatMap(list => list.split(',')).map(plainWords))
  return text => words.has(plainWords(text))
}

/** The bytes 0x80 to 0xbf as Windows-1252 shows them: in UTF-8 they follow the first byte of a letter. */
const NEXT = '[\\u0080-\\u00bf€‚ƒ„…†‡ˆ‰Š‹ŒŽ‘’“”•–—˜™š›œžŸ]'
/** UTF-8 that was read in another encoding. Each pattern leaves real names alone, such as JOSÉ’S, Úšák and SÃO. */
const MOJIBAKE = new RegExp(
  [
    `[ÂÃÅ]${NEXT}`,
    `\\p{Ll}[Â-Ñ](?:${NEXT}|\\s|$)`,
    `(?:[Â-ß]${NEXT}){2}`,
    `[à-ï]${NEXT}{2}`,
    '[Â-ß][\\u0080-\\u00b3€‚ƒ„…ˆ‰‹•˜›]',
    // Signs that no name has, from the code pages of Macs, DOS, Arabic and Cyrillic.
    '[√§©®±¶¬¦¤¢†‡‰™¸¨¯\\u2500-\\u259f]',
  ].join('|'),
  'u',
)

/** What spreadsheets and scripts write where they have no value. `Nan` and `Na` are names. */
export const isPlaceholder = (text: string): boolean =>
  /^(#\S+[!?]|#N\/[AD]|[Nn]\/[Aa]|NaN|nan|null|NULL|undefined|-+)$/.test(text)

/** Whether a program that did not know the letters of a text replaced them: `??? ???`, `Jos�`, `JosÃ©`. */
export const hasLostLetters = (text: string): boolean =>
  /[?\ufffd]/.test(text) || (!/^[ -~]*$/.test(text) && MOJIBAKE.test(text))
