/** Reads the fields of a form that has passed its checks. */

/** The option that a `Choices` field names. @throws if the list has changed since it was chosen */
export function chosenOf<Option extends string>(options: Iterable<Option>, text: string): Option {
  const chosen = [...options].find(option => option === text)
  if (chosen === undefined) throw new Error(`"${text}" is no longer a choice`)
  return chosen
}

/** The start of a date field's day in UTC, as unix seconds. */
export const dayStart = (date: string): number => Date.parse(`${date}T00:00:00Z`) / 1_000
