import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import { type AnchorState, anchorStateOf, isFinal } from '@nexus/chain/states'
import type { Hex } from '@nexus/kit/canonical'
import { type ContractFunctionReturnType, zeroAddress } from 'viem'
import type { BatchReader } from '../rpc/batch-reader.ts'
import { type PackTimeline, toPackFacts } from './rules.ts'
import type { CoverTerms } from './terms.ts'
import { type PackState, type ProductTimeline, type RegistryClock, readTimelines } from './timeline.ts'
import { listWindows, type Period } from './windows.ts'

export type Outcome = ContractFunctionReturnType<typeof coverProductsAbi, 'view', 'outcomeOf'>
type Anchor = ContractFunctionReturnType<typeof windowRegistryAbi, 'view', 'anchorOf'>
type Listed = Pick<PackState, 'aepId' | 'listedAt'>

export interface EvidenceDeps {
  reader: BatchReader
  registry: Hex
  clock: RegistryClock
  /** The packs that events have listed for a window, in order. */
  listedIn(feedId: Hex, window: Period): readonly Listed[]
  /** Spares the reads of final and void packs. A later proof against one shows only once this is emptied. */
  decided?: Map<Hex, PackState>
}

/** Undefined where the rules do not need it, and on registries of earlier releases. */
export async function readPackTimeline(reader: BatchReader, address: Hex, aepId: Hex, state: AnchorState) {
  if (state !== 'void' && state !== 'disputed') return undefined
  const answer = await reader.ask<PackTimeline>({
    address,
    abi: windowRegistryAbi,
    functionName: 'timeline',
    args: [aepId],
  })
  return answer.ok ? answer.result : undefined
}

/** Reads the evidence of covers at one block, each window once. @returns one timeline for each product of a cover */
export function createEvidenceReader(deps: EvidenceDeps): (terms: CoverTerms) => Promise<ProductTimeline[]> {
  const { reader, registry, clock, listedIn, decided } = deps
  const histories = new Map<string, Promise<PackState[]>>()
  const bondsByProducts = new Map<Hex, Promise<Hex>>()

  async function isProvedFalse(productsAt: Hex, aepId: Hex): Promise<boolean> {
    const reading =
      bondsByProducts.get(productsAt) ??
      reader.read<Hex>({ address: productsAt, abi: coverProductsAbi, functionName: 'bonds' })
    bondsByProducts.set(productsAt, reading)
    const address = await reading
    if (address === zeroAddress) return false
    return (await reader.read<number>({ address, abi: evidenceBondsAbi, functionName: 'falseBy', args: [aepId] })) !== 0
  }

  async function readPack(productsAt: Hex, { aepId, listedAt }: Listed): Promise<PackState> {
    const known = decided?.get(aepId)
    if (known) return known
    const [[anchor, stateNumber], isFalse] = await Promise.all([
      reader.read<Anchor>({ address: registry, abi: windowRegistryAbi, functionName: 'anchorOf', args: [aepId] }),
      isProvedFalse(productsAt, aepId),
    ])
    const state = anchorStateOf(stateNumber)
    const timeline = await readPackTimeline(reader, registry, aepId, state)
    const pack = {
      ...toPackFacts(anchor, state, isFalse ? 0 : null, timeline),
      aepId,
      listedAt,
      value: anchor.value,
      state,
      isFalse,
    }
    if (isFinal(pack.state) || pack.state === 'void') decided?.set(aepId, pack)
    return pack
  }

  return async terms => {
    const keyOf = (feedId: Hex, { from, to }: Period) => `${terms.productsAt} ${feedId} ${from} ${to}`
    const found = new Map<string, PackState[]>()
    async function readHistory(feedId: Hex, window: Period): Promise<void> {
      const key = keyOf(feedId, window)
      const history =
        histories.get(key) ?? Promise.all(listedIn(feedId, window).map(pack => readPack(terms.productsAt, pack)))
      histories.set(key, history)
      found.set(key, await history)
    }
    await Promise.all(terms.products.flatMap(one => listWindows(one).map(window => readHistory(one.feedId, window))))
    return readTimelines(terms, (feedId, window) => found.get(keyOf(feedId, window)) ?? [], clock)
  }
}

/** The packs of these products, as the contracts take them. */
export const historyOf = (timelines: readonly ProductTimeline[]): Listed[] =>
  timelines.flatMap(({ packs }) => packs.map(({ aepId, listedAt }) => ({ aepId, listedAt })))

/**
 * Asks the contract what all evidence makes due. It refuses a history that is not complete.
 * @param fullHistory the packs to show, or the timelines that have them
 */
export const askOutcome = (
  reader: BatchReader,
  terms: CoverTerms,
  fullHistory: readonly (Listed | ProductTimeline)[],
) =>
  reader.ask<Outcome>({
    address: terms.productsAt,
    abi: coverProductsAbi,
    functionName: 'outcomeOf',
    args: [terms.query, fullHistory.flatMap(one => ('packs' in one ? historyOf([one]) : one))],
  })
