/** The digits that people type in our languages: Arabic has two more sets of them. */
const ZEROS = { latn: '0', arab: '٠', arabext: '۰' } as const

export function inLatin(text: string): { digits: string; numbering: keyof typeof ZEROS } {
  let numbering: keyof typeof ZEROS = 'latn'
  const digits = text.replace(/[٠-٩۰-۹]/g, digit => {
    numbering = digit < ZEROS.arabext ? 'arab' : 'arabext'
    return `${digit.charCodeAt(0) - ZEROS[numbering].charCodeAt(0)}`
  })
  return { digits, numbering }
}

/** How a language writes the decimal point, and what it puts between thousands. */
function marksOf(locale: string, numberingSystem: string): { point: string; group: string } {
  const parts = new Intl.NumberFormat(locale, { numberingSystem }).formatToParts(1_234_567.5)
  const mark = (type: string) => parts.find(part => part.type === type)?.value ?? ''
  return { point: mark('decimal'), group: mark('group') }
}

/**
 * Reads a number as people write it in their language: "5,50" in French, "1,500.5" in English, "١٬٥٠٠" in Arabic.
 * @returns it with a point, such as "5.50"; null for what is no number, or could be two, such as "1.500" in French
 */
export function readDecimal(locale: string, text: string): string | null {
  const { digits, numbering } = inLatin(text.trim())
  const { point, group } = marksOf(locale, numbering)
  const written = digits.replace(/[\s'’]/g, ' ') // every kind of space stands between thousands
  // people also type the point of another language; three digits after it may be thousands
  const [whole = '', fraction, ...more] = written.split(written.includes(point) ? point : /[.,](?=\d{1,2}$)/)
  if (more.length > 0 || (fraction !== undefined && !/^\d+$/.test(fraction))) return null
  const isGrouped = [group, ' '].some(mark => {
    const [first = '', ...rest] = whole.split(/\s/.test(mark) ? ' ' : mark)
    // Indian thousands have groups of two. Nobody writes 500 as "0,500"
    return rest.length > 0 && /^[1-9]\d{0,2}$/.test(first) && /^(\d{2,3},)*\d{3}$/.test(rest.join(','))
  })
  if (!isGrouped && !/^\d+$/.test(whole)) return null
  const plain = whole.replace(/\D/g, '')
  return fraction === undefined ? plain : `${plain}.${fraction}`
}
