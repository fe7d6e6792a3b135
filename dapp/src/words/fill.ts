import type { Values } from './messages.ts'

/** Puts values into the `{places}` of a text. A missing text is empty. */
export const fill = (text = '', values: Values = {}): string =>
  text.replace(/\{(\w+)\}/g, (place, name) => `${values[name] ?? place}`)
