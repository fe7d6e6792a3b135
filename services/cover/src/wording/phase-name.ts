import { printable } from '@nexus/kit/printable'

const MAX_CHARACTERS = 40

/** What the seller calls a part in the offer's document, such as "Flowering". Empty for the only part, and for one with just a number. */
export function namePhase(document: { parts: readonly { name: string }[] } | null | undefined, part: number): string {
  const name = document && document.parts.length > 1 ? printable(document.parts[part]?.name ?? '').trim() : ''
  const [first = '', ...rest] = [...name].slice(0, MAX_CHARACTERS)
  return /^(phase|part) \d+$/i.test(name) ? '' : first.toUpperCase() + rest.join('')
}
