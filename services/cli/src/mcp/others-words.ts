import { printable } from '@nexus/kit/printable'

const MAX_CHARACTERS = 600
/** Not part of a hash, an ID or a longer word. */
const ALONE = '(?<![\\w.-])'
const CONTACTS = [
  /[^\s@<>"]+@[^\s@<>"]+\.[^\s@<>"]+/g,
  // accounts as banks write them, also in groups of four
  new RegExp(`${ALONE}[A-Z]{2}\\d{2}(?: ?[A-Z0-9]{4}){2,7}(?: ?[A-Z0-9]{1,4})?(?!\\w)`, 'g'),
  new RegExp(`${ALONE}(?!\\d{4}-\\d\\d-\\d\\d)\\+?\\(?\\d(?:[ ()./-]{0,2}\\d){6,}(?!\\w)`, 'g'),
]

/** Text that somebody else wrote, marked so that a model takes it for data. */
export interface OthersWords {
  writtenByOthers: string
}

/** Phone numbers, e-mail addresses and accounts are taken out; the text stays on one line and short. */
export const othersWords = (text: string): OthersWords => othersWordsUpTo(text, MAX_CHARACTERS)

export function othersWordsUpTo(text: string, max: number): OthersWords {
  const line = CONTACTS.reduce((left, contact) => left.replace(contact, '[removed]'), text.replace(/\s+/g, ' ').trim())
  const cut = line.length > max ? `${line.slice(0, max)}…` : line
  return { writtenByOthers: printable(cut) }
}

/** An address on the web, or the name of a data set. It keeps its digits, which `othersWords` would take for a phone number. */
export const othersName = (text: string): OthersWords => ({ writtenByOthers: printable(text).slice(0, MAX_CHARACTERS) })
