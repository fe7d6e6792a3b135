/** Finds what a rail's file must not publish unasked: phone numbers, e-mail addresses, and keys in addresses. */
import { listUrlKeys } from '@nexus/kit/url-keys'
import { z } from 'zod'

/** The field `public` of a rail's file. It is not published, so it changes neither the file's hash nor the ID of a feed. */
export const publicSchema = z
  .array(z.string())
  .optional()
  .describe('Phone numbers, e-mail addresses and values in URLs that may be published. Others are refused')

/** With its country's code, or with the 0 of a national number and at least nine digits. */
const PHONE = /(?<!\w)\+\d(?:[ ().-]{0,2}\d){7,14}|(?<![\w.,+=/-])0\d(?:[ .-]?\d){7,12}(?!\w)/g
/** With its area's code in brackets, or in the three groups of North America. */
const GROUPED_PHONE = /(?<![\w.,+=/-])(?:\((?:0\d{1,4}|\d{2,3})\) ?\d{3,5}[ .-]?|[2-9]\d\d-\d{3}-)\d{4}(?![\w-])/g
/** Any seven digits or more after a word that announces a number, unless they are a day. */
const ANNOUNCED_PHONE =
  /(?<=(?<!\p{L})(?:t[eé]l|(?:t[eé]l[eé]|cell)?phone|tel[eé]fono?|telefone|mobile?|m[oó]vil|cell|celular|portable|simu|whatsapp|sms|fax|call|contact)(?: (?:number|no|us|me|on|at)){0,2}[ .:#]{1,3})(?!\d{4}-\d\d-\d\d|\d\d?\.\d\d?\.\d{4})[1-9](?:[ .-]?\d){6,14}(?!\w)/giu
const EMAIL = /[\w.+-]{1,64}@[a-z][\w-]{0,62}(?:\.[\w-]{1,63}){0,4}\.[a-z]{2,24}/gi
const URL_IN_TEXT = /https?:\/\/\S+/gi

interface PrivateText {
  value: string
  problem: string
}

function listInText(text: string, place: string): PrivateText[] {
  let rest = text
  const contacts = [PHONE, GROUPED_PHONE, ANNOUNCED_PHONE, EMAIL].flatMap(pattern => {
    const found = rest.match(pattern) ?? []
    rest = rest.replace(pattern, '\n') // so that one number needs one mark
    return found
  })
  const keys = (text.match(URL_IN_TEXT) ?? []).flatMap(listUrlKeys)
  return [
    ...contacts.map(value => ({ value, problem: `${place} has "${value}", which may be a person's contact` })),
    ...keys.map(key => ({ value: key.value, problem: `in ${place}, ${key.place} looks like a key` })),
  ]
}

function listPrivateTexts(json: unknown, place: readonly string[] = []): PrivateText[] {
  if (typeof json === 'string') return listInText(json, place.join('.'))
  if (typeof json !== 'object' || json === null) return []
  return Object.entries(json).flatMap(([name, inner]) => [
    ...listInText(name, place.join('.')),
    ...listPrivateTexts(inner, [...place, name]),
  ])
}

/**
 * Returns a refusal for each such text that would be published for the first time, and is not marked.
 * @param earlier the rail's file that is published already
 */
export function listUnmarked(json: unknown, marked: readonly string[] = [], earlier?: unknown): string[] {
  const allowed = new Set([...marked, ...listPrivateTexts(earlier).map(({ value }) => value)])
  return listPrivateTexts(json)
    .filter(({ value }) => !allowed.has(value))
    .map(
      ({ problem }) =>
        `${problem}, and the file is published for ever. Remove it, or add it to the file's list "public" if anybody may know it`,
    )
}
