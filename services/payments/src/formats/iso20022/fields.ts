import type { Money } from './answer.ts'
import type { Element } from './xml.ts'

export interface Reader {
  open(path: string): void
  close(element: Element): void
}

/** Real entries have far fewer. */
const MAX_FIELDS = 1_000
/** Collects the texts below an element until it ends. Of several with one path, the first counts. */
export type Fields = Map<string, Element>
export const textOf = (fields: Fields, ...paths: string[]): string =>
  paths.map(path => fields.get(path)?.text).find(Boolean) ?? ''
/** Of several IDs, the one that is ours: some banks fill the field for ours with `NOTPROVIDED` and keep ours in another. */
export function idOf(fields: Fields, ...paths: string[]): string {
  const all = paths.map(path => textOf(fields, path))
  return all.find(id => /^N[0-9A-F]{19}$/.test(id)) ?? all.find(id => id && id !== 'NOTPROVIDED') ?? ''
}
export function moneyOf(fields: Fields, ...paths: string[]): Money | null {
  const found = paths.map(path => fields.get(path)).find(element => element?.text)
  return found ? { amount: found.text, currency: found.attributes['Ccy'] ?? '' } : null
}

export function collector(levels: readonly string[]) {
  const fields = levels.map((): Fields => new Map())
  const prefixes = levels.map(level => `${level}/`)
  return {
    fields,
    open(path: string) {
      const level = levels.indexOf(path)
      if (level >= 0) fields[level]?.clear()
    },
    add(element: Element) {
      if (!element.text) return
      const level = prefixes.findLastIndex(prefix => element.path.startsWith(prefix))
      const key = element.path.slice(prefixes[level]?.length)
      const found = fields[level]
      if (found && !found.has(key) && found.size < MAX_FIELDS) found.set(key, element)
    },
  }
}
