import { fetchPack, openPack, readBody } from '@nexus/evidence/aep/open-pack'
import { verificationError } from '@nexus/kit/errors'
import { MAX_PUBLISHED_PROOF_BYTES, type ProofFile, proofName } from '@nexus/kit/proof-file'
import { coverChainFactsOf } from '@nexus/payout/legacy/reconstruct/cover-chain-facts'
import { coverStepsWith, type SharedSteps } from '@nexus/payout/legacy/reconstruct/cover-chain-steps'
import { callSignatures } from '@nexus/payout/reconstruct/call-signatures'
import { type ChainFacts, policyChainFactsOf } from '@nexus/payout/reconstruct/chain-facts'
import { amount, committee, feed, formula, terms, transfer } from '@nexus/payout/reconstruct/chain-steps'
import type { NamedStep } from '@nexus/payout/reconstruct/named-step'
import { poolChainFactsOf } from '@nexus/payout/reconstruct/pool-chain-facts'
import { poolStepsWith } from '@nexus/payout/reconstruct/pool-chain-steps'
import { hintedChain } from '@nexus/payout/reconstruct/proof/chain'
import { checkWithPublished } from '@nexus/payout/reconstruct/proof/published'
import type { ChainReader } from '@nexus/payout/reconstruct/reader'
import { type Result, resultOf } from '@nexus/payout/reconstruct/result'
import { isOfCover, type SettlementTransaction, settlementsOf } from '@nexus/payout/reconstruct/settlement'
import type { Hex } from 'viem'
import type { Suite } from '../chain/open.ts'
import { messageOf } from '../ui/message.ts'

const POLICY_STEPS = [
  ['terms', terms],
  ['formula', formula],
  ['amount', amount],
  ['transfer', transfer],
] as const

export interface Checked {
  steps: readonly (Result & Pick<NamedStep, 'step'>)[]
}

/** Where the page looks for events: in the blocks of a published file, in those of the reader's file, or everywhere. */
export type Method = 'published' | 'scan' | ProofFile

/** Makes the steps of `nexus reconstruct` that run no code of a pack. @returns null if no store has a good proof file */
export async function checkPayout(suite: Suite, tx: Hex, method: Method): Promise<Checked | null> {
  const { chain, config } = suite
  const transaction = await settlementsOf(chain, tx)
  const check = (reader: ChainReader, proof?: ProofFile) => checkSteps({ ...suite, chain: reader }, transaction, proof)
  if (method === 'scan') return check(chain)
  if (method !== 'published') return check(hintedChain(chain, transaction, method), method)
  return (await checkWithPublished({ chain, transaction }, publishedFiles(config.relayers, tx), check)) ?? null
}

async function* publishedFiles(stores: readonly string[], tx: Hex): AsyncIterable<Uint8Array> {
  for (const store of stores) {
    const bytes = await fetch(`${store}/${proofName(tx)}`, { signal: AbortSignal.timeout(10_000) })
      .then(response => (response.ok ? readBody(response, MAX_PUBLISHED_PROOF_BYTES) : null))
      .catch(() => null) // the next store may have it
    if (bytes) yield bytes
  }
}

async function checkSteps(suite: Suite, transaction: SettlementTransaction, proof?: ProofFile): Promise<Checked> {
  const { chain, manifest } = suite
  const books = [manifest.policyBook, manifest.covers?.book, manifest.contracts?.['CoverPools']].flatMap(
    one => one ?? [],
  )
  const shared: SharedSteps<ChainFacts> = [
    ['feed', feed],
    ['root', ({ aepId }) => root(suite, aepId, proof)],
    ['signatures', callSignatures],
    ['committee', committee],
  ]
  const named: NamedStep[] = []
  for (const settlement of transaction.settlements) {
    if (isOfCover(settlement)) {
      named.push(...(await coverStepsWith(shared, coverChainFactsOf(chain, settlement, books), transaction)))
      continue
    }
    const facts = policyChainFactsOf(chain, settlement, books)
    for (const [step, compare] of shared) named.push({ step, compare: () => compare(facts) })
    for (const [step, compare] of POLICY_STEPS) named.push({ step, compare: () => compare(facts, transaction) })
  }
  for (const settlement of transaction.ofPools) {
    const facts = poolChainFactsOf(chain, settlement, books, known => known)
    named.push(...(await poolStepsWith(shared, facts, transaction)))
  }
  return { steps: await Promise.all(named.map(async ({ step, compare }) => ({ step, ...(await resultOf(compare)) }))) }
}

/** Opening a pack computes its root, and refuses any other than the anchored one. */
async function root({ config }: Suite, aepId: Hex, proof: ProofFile | undefined) {
  try {
    const zip = proof?.packs.get(aepId)
    const pack = zip ? openPack('the proof file', zip, aepId) : await fetchPack(config.relayers, aepId)
    if (!pack) throw new Error(`no store has the pack ${aepId}`)
    return { expected: { aepId }, actual: { aepId } }
  } catch (error) {
    throw verificationError('no-pack', messageOf(error))
  }
}
