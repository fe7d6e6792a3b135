import type en from './en.json'

export type Messages = Record<keyof typeof en, string>
export type MessageKey = keyof Messages

export type Values = Readonly<Record<string, string | number>>

/** A message, with what stands in its `{places}`. */
export type Say<Key extends string = MessageKey> = (key: Key, values?: Values) => string
