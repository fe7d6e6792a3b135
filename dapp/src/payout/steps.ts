import { coverStepsWith } from '@nexus/payout/legacy/reconstruct/cover-chain-steps'
import { callSignatures } from '@nexus/payout/reconstruct/call-signatures'
import * as chain from '@nexus/payout/reconstruct/chain-steps'
import type { NamedStep } from '@nexus/payout/reconstruct/named-step'
import { type Result, resultOf } from '@nexus/payout/reconstruct/result'
import type { Payout } from './read.ts'

/** The comparisons of `nexus reconstruct` that need the chain alone. */
async function stepsOf({ source }: Payout): Promise<NamedStep[]> {
  const { transaction } = source
  if (source.kind === 'cover') {
    const shared = [
      ['feed', chain.feed],
      ['signatures', callSignatures],
      ['committee', chain.committee],
    ] as const
    return coverStepsWith(shared, source.facts, transaction)
  }
  const { facts } = source
  const { terms, feed, committee, formula, amount, transfer } = chain
  return [
    { step: 'terms', compare: () => terms(facts, transaction) },
    { step: 'feed', compare: () => feed(facts) },
    { step: 'signatures', compare: () => callSignatures(facts) },
    { step: 'committee', compare: () => committee(facts) },
    { step: 'formula', compare: () => formula(facts, transaction) },
    { step: 'amount', compare: () => amount(facts, transaction) },
    { step: 'transfer', compare: () => transfer(facts, transaction) },
  ]
}

/** Makes all steps of these names; about one part of a cover, or about the whole. */
export async function compareSteps(
  payout: Payout,
  names: readonly NamedStep['step'][],
  part?: number,
): Promise<Result[]> {
  const steps = (await stepsOf(payout)).filter(
    each => names.includes(each.step) && (each.part === undefined || each.part === part),
  )
  return Promise.all(steps.map(({ compare }) => resultOf(compare)))
}
