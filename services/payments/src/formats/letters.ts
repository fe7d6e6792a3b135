export { latinDigits, plainWords } from '@nexus/kit/tables/words'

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

/** Whether a program that did not know the letters of a text replaced them: `??? ???`, `Jos�`, `JosÃ©`. */
export const hasLostLetters = (text: string): boolean =>
  /[?\ufffd]/.test(text) || (!/^[ -~]*$/.test(text) && MOJIBAKE.test(text))
