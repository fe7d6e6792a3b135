import { printable } from '@nexus/kit/printable'

const MAX_LENGTH = 80

/** Ticks, seals and pictures could pass for this site's approval. A degree sign stays. */
const SIGNS = /(?!°)[\p{So}\p{Co}\p{Me}\p{Extended_Pictographic}\p{Variation_Selector}√]/gu
/** The pages put these between facts, and around a seller's words. */
const SEPARATORS = /\s+[·•∙⋅|]\s+/g
const QUOTES = /["“”„‟«»]/g
/** Stacked accents can draw over the line above. */
const STACKED_MARKS = /(\p{M}{3})\p{M}+/gu

/** A seller's name or place as one short line, without the signs by which the pages themselves speak. */
export function plainWords(text: string): string {
  const plain = text.replace(SIGNS, '').replace(QUOTES, '').replace(SEPARATORS, ', ').replace(STACKED_MARKS, '$1')
  const letters = [...printable(plain.replace(/\s+/g, ' ').trim())]
  return letters.length > MAX_LENGTH ? `${letters.slice(0, MAX_LENGTH).join('')}…` : letters.join('')
}
