import type { FeedSpec } from '@nexus/kit/feed'
import type { Formula } from '@nexus/kit/formula'
import type { Window } from '@nexus/kit/observation'
import { lazy, Suspense } from 'react'
import type { Hex } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { pointOf } from '../index/places.ts'
import { useRead } from '../ui/read.ts'

const QuakeMap = lazy(async () => ({ default: (await import('./quake.tsx')).QuakeMap }))
const Charts = lazy(async () => ({ default: (await import('./charts.tsx')).Charts }))

const WITH_CHARTS = ['rain-sum', 'dry-spell', 'rain-sum-extreme', 'river-level', 'plan']

interface PictureProps {
  feed: FeedSpec
  /** The time that is covered. */
  season: Window
  /** Null where a measurement is shown without a cover. */
  formula: Formula | null
  /** Undefined while nothing was measured. */
  aepId: Hex | undefined
}

/** Draws a measurement from the data that the operators signed. Nothing is drawn for other kinds of measurements. */
export function Picture({ feed, season, formula, aepId }: PictureProps) {
  const { config } = useSuite()
  const centre = feed.model === 'quake-max-magnitude' && Number(feed.params['radiusKm']) > 0 ? pointOf(feed) : null
  const wanted = centre || WITH_CHARTS.includes(feed.model) ? aepId : undefined
  const { data: pack } = useRead(`pack ${wanted}`, async () =>
    wanted ? (await import('@nexus/evidence/aep/open-pack')).fetchPack(config.relayers, wanted) : null,
  )
  return (
    <Suspense>
      {centre ? (
        <QuakeMap feed={feed} centre={centre} quake={pack?.claims.observations[0]} />
      ) : (
        pack && wanted && <Charts aepId={wanted} pack={pack} feed={feed} season={season} formula={formula} />
      )}
    </Suspense>
  )
}
