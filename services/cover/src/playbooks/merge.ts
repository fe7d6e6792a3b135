const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Points of two payout rules must not mix, and the first language of a message is its default. */
const REPLACED_WHOLE = ['pays', 'message', 'danger', 'approved', 'over']

/** Lays one document over another, field by field. Lists are replaced. */
export function merge<T>(below: T, above: T): T {
  if (!isObject(below) || !isObject(above)) return above ?? below
  const fields = new Map<string, unknown>(Object.entries(below))
  for (const [key, value] of Object.entries(above))
    if (value !== undefined) fields.set(key, REPLACED_WHOLE.includes(key) ? value : merge(fields.get(key), value))
  return Object.fromEntries(fields) as T // each field is of one of the two
}

export const valueAt = (document: unknown, path: string): unknown =>
  path.split('.').reduce((node, key) => (isObject(node) && Object.hasOwn(node, key) ? node[key] : undefined), document)
