import type { Values } from './messages.ts'

/** Puts values into the `{places}` of a text. */
export const fill = (text: string, values: Values = {}): string =>
  text.replace(/\{(\w+)\}/g, (place, name) => `${values[name] ?? place}`)
