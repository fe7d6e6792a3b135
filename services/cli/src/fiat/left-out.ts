/** Whom the orders leave out, as both officers' commands show it. Logs must not name people, so only a terminal gets names and long IDs. */
import type { Asset } from '@nexus/actions/asset'
import { maskId } from '@nexus/payments/formats/same-person'
import { owedText } from '@nexus/payments/payouts/left-out'
import type { LeftOutRow } from '@nexus/payments/store/left-out'

const MAX_SHOWN = 20

export function leftOutLines(
  rows: readonly LeftOutRow[],
  money: { currency: string; asset: Asset },
  isTerminal: boolean,
): string[] {
  const lines = rows.slice(0, MAX_SHOWN).map(row => {
    const { person, name, why } = row
    const id = isTerminal ? `${person}${name && ` (${name})`}` : maskId(person)
    return `${person ? `ID ${id}` : 'Somebody'} gets no order for ${owedText([row], money)}: ${why}`
  })
  return rows.length > MAX_SHOWN ? [...lines, `And ${rows.length - MAX_SHOWN} more: --json lists them all`] : lines
}

export const leftOutJson = (rows: readonly LeftOutRow[]) =>
  rows.length > 0 && {
    leftOut: rows.map(({ person, why, amount, assets }) => ({ person: maskId(person), why, amount, assets })),
  }
