/** The fourth release's form of `projectWindow`, which knows the rules of version 2. */
import * as today from '@nexus/runtime/pools/rules'
import type { Product } from '../../../cover/src/onchain/pools/product.ts'
import type { AnchoredPack } from '../../../cover/src/terms/covers/expected.ts'

export { FALLBACK_SECONDS, MAX_DELAY_SECONDS, REPLACE_SECONDS } from '@nexus/runtime/pools/rules'

export interface JudgedPack extends AnchoredPack {
  /** Unix seconds: a pack that was proved false can be replaced until then. Null for any other pack. */
  replaceBy: number | null
}

export interface WindowRules {
  product: Pick<Product, 'minEql' | 'acceptsProvisional' | 'paysAnyReading'>
  challengeSeconds: number
  deadline: number
  cutoffAt: number
  pausedBefore: number
  pausedSeconds: number
  countsDisputed?: boolean
}

export interface WindowProjection {
  counting: JudgedPack[]
  deadline: number
  overAt: number
  paysAt: number
}

const toRules = (rules: WindowRules): today.WindowRules => ({
  ...rules,
  version: 2,
  paysDuringDispute: rules.countsDisputed === true,
})
const toFacts = (pack: JudgedPack) => today.toPackFacts(pack, pack.state, pack.replaceBy)

/** @param packs all packs of one window, in order */
export function projectWindow(rules: WindowRules, packs: readonly JudgedPack[]): WindowProjection {
  const listed = packs.map(pack => ({ ...pack, ...toFacts(pack), pack }))
  const project = (all: typeof listed) => today.projectWindow(toRules(rules), all, rules.pausedSeconds)
  const { accepted, counting, deadline, overAt } = project(listed)
  // It pays when it would be over, if each pack were final as soon as it is payable.
  const payable = listed.map(one =>
    accepted.some(({ pack }) => pack === one.pack) ? { ...one, finalAt: payableAt(rules, one.pack) } : one,
  )
  return { counting: counting.map(({ pack }) => pack), deadline, overAt, paysAt: project(payable).overAt }
}

export const payableAt = (rules: WindowRules, pack: JudgedPack): number =>
  today.payableAt(toRules(rules), toFacts(pack))
