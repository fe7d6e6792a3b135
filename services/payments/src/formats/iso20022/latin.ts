/** Letters that do not come apart into a Latin letter and an accent. */
const LETTERS: Readonly<Record<string, string>> = {
  ...{ ß: 'ss', ẞ: 'SS', æ: 'ae', Æ: 'AE', œ: 'oe', Œ: 'OE', ø: 'o', Ø: 'O', đ: 'd', Đ: 'D', ð: 'd', Ð: 'D' },
  ...{ ħ: 'h', Ħ: 'H', ı: 'i', ł: 'l', Ł: 'L', þ: 'th', Þ: 'TH', ŋ: 'ng', Ŋ: 'NG' },
}
const SIGNS: Readonly<Record<string, string>> = {
  ...{ '‘': "'", '’': "'", ʼ: "'", '`': "'", '´': "'", '"': "'", '“': "'", '”': "'" },
  ...{ '–': '-', '—': '-', _: '-', '&': '+', ';': ',', '[': '(', ']': ')', '{': '(', '}': ')' },
}

/**
 * A text in the characters that every bank of SEPA takes: `Zoë Łuk_1` becomes `Zoe Luk-1`. Null if it has letters of another script or other signs,
 * which somebody must write in another way: a guess may not be the name that the bank knows.
 */
export function latinText(text: string): string | null {
  const letters = text.normalize('NFKD').replace(/\p{M}/gu, '')
  const written = [...letters].map(char => LETTERS[char] ?? SIGNS[char] ?? char).join('')
  if (/[^a-zA-Z0-9/?:().,'+\s-]/.test(written)) return null
  // Slashes at an end, or two together, have a meaning of their own in payment systems.
  return written
    .replace(/\s+/g, ' ')
    .replace(/\/{2,}/g, '/')
    .replace(/^[/ ]+|[/ ]+$/g, '')
}
