/** Who runs the operators. Names are their own claims: no key can prove that two organisations are separate. */
import type { StatementKey } from './sentences.ts'

export interface Statement {
  key: StatementKey
  values?: Record<string, string | number>
}

/** Spellings of one name must not count as two organisations. */
export const foldName = (name: string): string =>
  name
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N}]/gu, '')

/** @param cards one verified card for each member that has one */
export function describeOperators(
  { size, quorum }: { size: number; quorum: number },
  cards: readonly { organisation: string }[],
): Statement[] {
  const groups = new Map<string, { name: string; count: number; size: number }>()
  for (const { organisation } of cards) {
    const { name = organisation, count = 0 } = groups.get(foldName(organisation)) ?? {}
    groups.set(foldName(organisation), { name, count: count + 1, size })
  }
  const sorted = [...groups.values()].sort((a, b) => b.count - a.count)
  const [largest] = sorted
  if (largest?.count === size) return [{ key: 'control.one', values: { name: largest.name } }]
  const statements = sorted.map((values): Statement => ({ key: 'control.share', values }))
  if (largest && largest.count >= quorum) statements.push({ key: 'control.quorum', values: { name: largest.name } })
  if (cards.length < size) statements.push({ key: 'control.unnamed', values: { count: size - cards.length, size } })
  return size === 0 ? [] : [...statements, { key: 'control.unchecked' }]
}
