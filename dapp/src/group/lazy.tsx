/** Few covers have a group, so the others load none of its code. */
import type { OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import type { GroupDescription } from '@nexus/cover/onchain/shared-limits/members'
import { type ComponentProps, lazy, Suspense } from 'react'
import type { Suite } from '../chain/open.ts'
import { Loading } from '../ui/loading.tsx'

/** Returns null for a cover that no group shares. */
export async function readGroup(suite: Suite, offer: OfferDescription): Promise<GroupDescription | null> {
  if (offer.basket?.combine !== 'sum' || !offer.pool.isManagerSeller) return null
  return (await import('@nexus/cover/onchain/shared-limits/members')).describeMembers(suite, offer)
}

const Section = lazy(async () => ({ default: (await import('./section.tsx')).GroupSection }))

export const Group = (props: ComponentProps<typeof Section>) => (
  <Suspense fallback={<Loading />}>
    <Section {...props} />
  </Suspense>
)
