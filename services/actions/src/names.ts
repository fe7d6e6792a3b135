/** Names in messages. Anybody can give a rail or a project any name, so it stands in quotes, and its number stays in the data. */

import type { Message, MessageValue } from '@nexus/kit/message'
import { printable } from '@nexus/kit/printable'
import { say } from './messages.ts'

const MAX_LENGTH = 60
/** A name must not close its own quotes, and go on as if we spoke. */
const QUOTES = /["“”„‟«»″＂〝〞]|''|[‘’]{2}/g

/** @param id stands in the place of an empty name */
export function nameValue(name: string | null | undefined, id: string | number): MessageValue {
  const letters = [...(name ?? '').replace(QUOTES, '').replace(/\s+/g, ' ').trim()]
  if (letters.length === 0) return id
  const shown = `${printable(letters.slice(0, MAX_LENGTH).join(''))}${letters.length > MAX_LENGTH ? '…' : ''}`
  return { ...say('named', { name: shown }), values: { name: shown, id } }
}

const isMessage = (value: MessageValue): value is Message => typeof value === 'object' && 'key' in value

export const isName = ({ key }: Message): boolean => key === 'common.named'

/** Replaces values at any depth. @param replace gives undefined to keep a value */
export function replaceValues(
  message: Message,
  replace: (value: MessageValue, placeholder: string) => MessageValue | undefined,
): Message {
  const values = Object.entries(message.values).map(([placeholder, value]) => [
    placeholder,
    replace(value, placeholder) ?? (isMessage(value) ? replaceValues(value, replace) : value),
  ])
  return { ...message, values: Object.fromEntries(values) }
}

/** With numbers in the place of names, for a reader who could take a stranger's text for an instruction. */
export const withoutNames = (message: Message): Message =>
  replaceValues(message, value => (isMessage(value) && isName(value) ? value.values['id'] : undefined))
