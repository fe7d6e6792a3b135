import type { Playbooks } from './schema.ts'

const TOKEN = /"(?:[^"\\]|\\.)*"\s*:?|[{}[\]]/g

/** Writes the hashes of its sector packs into the valid JSON of a rail's file. All else stays as its author laid it out. */
export function pinPacks(text: string, { packs }: Pick<Playbooks, 'packs'>): string {
  let depth = 0
  let start: number | undefined
  for (const { 0: token, index } of text.matchAll(TOKEN)) {
    if (depth === 1 && /^"packs"\s*:$/.test(token)) start = index + token.length
    if (token === '{' || token === '[') depth++
    if (token === '}' || token === ']') depth--
    if (start === undefined || token !== ']' || depth > 1) continue
    const written = text.slice(start, index)
    if (packs.every(({ hash }) => !hash || written.includes(hash))) return text
    const entries = packs.map(({ name, hash }) =>
      hash ? `{ "name": ${JSON.stringify(name)}, "hash": "${hash}" }` : JSON.stringify(name),
    )
    return `${text.slice(0, start)} [${entries.join(', ')}${text.slice(index)}`
  }
  return text
}
