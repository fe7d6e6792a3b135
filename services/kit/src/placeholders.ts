/**
 * Texts with `{placeholders}`. They are no ICU messages: an apostrophe, and a brace around anything but a word, are plain text,
 * because users' templates have both.
 */
const PLACEHOLDER = /\{(\w+)\}/g

type Value = string | number | undefined

/**
 * Puts values into a text. A placeholder without a value stays as it is, and a value is never filled in its turn.
 * @param values by name, or a function that returns the value of a name
 */
export const fillPlaceholders = (
  text: string,
  values: Readonly<Record<string, Value>> | ((name: string) => Value) = {},
): string =>
  text.replace(PLACEHOLDER, (placeholder, name: string) => {
    if (typeof values === 'function') return `${values(name) ?? placeholder}`
    return `${(Object.hasOwn(values, name) ? values[name] : undefined) ?? placeholder}`
  })

/** Returns the parts of a text: its plain pieces at even indexes, and between them the names of its placeholders. */
export const splitAtPlaceholders = (text: string): string[] => text.split(PLACEHOLDER)

/** Returns the names of a text's placeholders, in their order. */
export const listPlaceholders = (text: string): string[] => splitAtPlaceholders(text).filter((_, n) => n % 2 === 1)
