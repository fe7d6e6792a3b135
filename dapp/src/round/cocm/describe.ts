/** Reads a round as `getRound` does, but computes no COCM on the page's own thread. */
import { describeRound, type RoundDescription } from '@nexus/funding/chain/describe'
import { forecastOf, forecastWith } from '@nexus/funding/chain/forecast'
import type { RoundOnChain } from '@nexus/funding/chain/round'
import { connect } from '@nexus/lib/connect'
import type { Address } from 'viem'
import type { Suite } from '../../chain/open.ts'

const postedIn = ({ cocm, status }: RoundOnChain) => (status === 'cancelled' ? undefined : cocm?.post.standing?.amounts)

/** Once a teller has posted, the page shows that post. It is unchecked until the reader has it computed again. */
export async function describeOnPage({ base, manifest }: Suite, address: Address): Promise<RoundDescription> {
  const description = await describeRound(await connect(base, manifest), address, state => {
    const posted = postedIn(state)
    if (posted) return forecastOf(state, posted)
    return forecastWith(state, async input => (await import('./compute.ts')).computeOnce(input))
  })
  return postedIn(description.state) ? { ...description, isPostRight: null } : description
}
