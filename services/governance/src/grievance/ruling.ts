import { inputError } from '@nexus/kit/errors'

/** Bits of the remedies beside compensation, as in Remedies. */
export const remedyBits = { suspension: 1, delisting: 2, correction: 4, apology: 8 } as const
export type Remedy = keyof typeof remedyBits
const names = Object.keys(remedyBits) as Remedy[]

export interface Ruling {
  upheld: boolean
  /** How many quarters of the claimed compensation, 0 to 4. */
  quarters: number
  remedies: readonly Remedy[]
}

/** Names to bits; a delisting is also a suspension, which comes first. @throws NexusError `bad-remedy` */
export function remediesOf(list: readonly string[]): number {
  let bits = 0
  for (const name of list) {
    const known = names.find(one => one === name)
    if (!known) throw inputError('bad-remedy', `unknown remedy "${name}"; use one of: ${names.join(', ')}`, { name })
    bits |= remedyBits[known]
  }
  return bits & remedyBits.delisting ? bits | remedyBits.suspension : bits
}

export const remedyNames = (bits: number): Remedy[] => names.filter(name => bits & remedyBits[name])

/** One byte: `uint4 remedies | uint3 quarters | bool upheld`. @throws NexusError `bad-ruling` for what a panel refuses */
export function packRuling({ upheld, quarters, remedies }: Ruling): number {
  if (!Number.isInteger(quarters) || quarters < 0 || quarters > 4)
    throw inputError('bad-ruling', `invalid number of quarters ${quarters}: expected 0 to 4`, { quarters })
  const bits = remediesOf(remedies)
  if (!upheld && (quarters !== 0 || bits !== 0))
    throw inputError(
      'bad-ruling',
      'a dismissed case has no compensation or remedies: remove them, or uphold the case',
      { quarters, remedies },
    )
  return (bits << 4) | (quarters << 1) | (upheld ? 1 : 0)
}

export const unpackRuling = (word: number): Ruling => ({
  upheld: (word & 1) !== 0,
  quarters: (word >> 1) & 7,
  remedies: remedyNames(word >> 4),
})

export function rulingText(word: number): string {
  const { upheld, quarters, remedies } = unpackRuling(word)
  if (!upheld) return 'dismissed'
  const money = quarters === 0 ? 'no compensation' : `${quarters * 25} % of the claim`
  return `upheld: ${[money, ...remedies].join(', ')}`
}

interface RuledCase {
  claimedAssets: bigint
  timeline: readonly { event: string; args: Record<string, unknown> }[]
}

/**
 * The ruling that stands, and what it or a settlement gives the complainant. For a closed case, the closing event decides: an appeal
 * that is not heard cancels the first ruling, or cuts it to what the respondent's bond has paid (INV-GRV-17).
 */
export function findAward({ claimedAssets, timeline }: RuledCase): { ruling: Ruling | null; awardedAssets: bigint } {
  const last = (name: string) => timeline.findLast(({ event }) => event === name)?.args
  const [ruled, closed] = [last('PanelRuled'), last('CaseClosed')]
  const ruling = ruled ? unpackRuling(Number((closed ?? ruled)['ruling'])) : null
  const settled = last('CaseSettled') // contracts of the first release leave its sum out of the closing event
  if (settled) return { ruling, awardedAssets: settled['assets'] as bigint }
  if (closed) return { ruling, awardedAssets: (closed['paidAssets'] as bigint) + (closed['dueAssets'] as bigint) }
  return { ruling, awardedAssets: (claimedAssets * BigInt(ruling?.quarters ?? 0)) / 4n }
}
