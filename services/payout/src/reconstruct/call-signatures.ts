import { carriedSignatures, operatorsBehind, recovery } from '@nexus/evidence/onchain/anchor-call'
import { readTransaction } from '@nexus/evidence/onchain/transaction'
import { verificationError } from '@nexus/kit/errors'
import { type Report, reportDigest } from '@nexus/kit/report'
import type { Address } from 'viem'
import type { AnchorFact } from './book.ts'
import type { ChainFacts } from './chain-facts.ts'
import { type Configuration, signersOf } from './committee.ts'
import type { Comparison } from './step.ts'

export async function configurationOf(facts: ChainFacts, { configVersion }: AnchorFact): Promise<Configuration> {
  const configuration = (await facts.configurations()).find(known => known.configVersion === configVersion)
  if (configuration) return configuration
  throw verificationError('no-configuration', `configuration ${configVersion} was never announced`)
}

export const reportOf = (facts: ChainFacts, anchor: AnchorFact): Report => ({ ...anchor, aepRoot: facts.aepId })

export const areNamed = (recovered: readonly (Address | null)[], named: readonly Address[]): boolean =>
  named.length > 0 && recovered.length === named.length && named.every((operator, n) => operator === recovered[n])

/** Operators of the first call whose signatures are the named operators'; else of the first call at all; none without a call. */
export async function recoveredFrom(facts: ChainFacts, anchor: AnchorFact, named: readonly Address[]) {
  const { chain, aepId } = facts
  const registry = await facts.registry()
  const { input } = await chain.ask('anchor', () => readTransaction(chain.client, anchor.tx, anchor.txBlock))
  const whoSigned = recovery(reportDigest(chain.chainId, registry, reportOf(facts, anchor)))
  const calls = carriedSignatures(input, [anchor.feedId, aepId, anchor.receiptsRoot, anchor.header])
  let first: (Address | null)[] | undefined
  for (const call of calls) {
    const recovered = await operatorsBehind(call, named, whoSigned)
    if (areNamed(recovered, named)) return recovered
    first ??= recovered
  }
  return first ?? []
}

/** Who signed, from the call that anchored alone: for where no receipts can be checked. */
export async function callSignatures(facts: ChainFacts): Promise<Comparison> {
  const anchor = await facts.anchor()
  const configuration = await configurationOf(facts, anchor)
  const named = signersOf(configuration, anchor.signers).map(({ operator }) => operator)
  const operators = await recoveredFrom(facts, anchor, named)
  return { expected: { operators: named }, actual: { operators }, problems: named.length > 0 ? [] : ['nobody signed'] }
}
