/** The list of funding rounds. Their terms and phase are read from the chain. */

import { withChainErrors } from '@nexus/actions/reading'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { roundsOn } from '@nexus/funding/chain/network'
import { phases } from '@nexus/funding/chain/round'
import { isPosted, readTerms } from '@nexus/funding/chain/terms'
import { dataText } from '@nexus/kit/published-text'
import { type Address, zeroHash } from 'viem'
import type { ListContext } from './market.ts'
import { createMatcher, type Page, readPage, sortItems } from './page.ts'
import type { RoundQuery, RoundRow } from './types.ts'

const CALLS_PER_REQUEST = 16

export async function listRounds({ chain, head, source }: ListContext, query: RoundQuery): Promise<Page<RoundRow>> {
  const live = chain.batched(CALLS_PER_REQUEST)
  const matches = createMatcher(query.search)
  const items = (await source.rounds())
    .map(({ address, metadataURI }) => ({ id: address, name: dataText(metadataURI) || null }))
    .filter(({ id, name }) => !matches || matches(name ?? '', [id]))
    .reverse()

  async function readRow(address: Address): Promise<RoundRow> {
    const round = { address, abi: quadraticRoundAbi } as const
    const [terms, number] = await Promise.all([
      readTerms(roundsOn(live), address),
      live.client.readContract({ ...round, functionName: 'phase' }),
    ])
    const phase = phases[number]
    if (!phase) throw new Error(`round ${address} is in the unknown phase ${number}`)
    const hasLapsed =
      phase === 'payout' &&
      isPosted(terms.variant) &&
      (await live.client.readContract({ ...round, functionName: 'result' }))[0] === zeroHash
    return { address, terms, phase, hasLapsed, timestamp: Number(head.timestamp) }
  }
  const sorted = sortItems(items, query.orderBy ?? 'newest', query.direction, { name: ({ name }) => name })
  return readPage(sorted, query, ({ id }) => withChainErrors(() => readRow(id)))
}
