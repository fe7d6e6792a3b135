import { lastDueAt } from '@nexus/cover/recall/exposure'
import { findComponent } from '@nexus/governance/registry/component'
import { type Exposure, readExposure } from '@nexus/governance/registry/exposure'
import { printable } from '@nexus/kit/printable'
import { connect } from '@nexus/lib/connect'
import type { Suite } from '../../chain/open.ts'
import { Links } from '../../ui/lists.tsx'
import { useLive } from '../../ui/live.tsx'
import * as formats from '../../words/formats.ts'
import { useNvmWords } from './words.ts'

async function read({ base, manifest }: Suite, id: string): Promise<Exposure> {
  const chain = await connect(base, manifest)
  return readExposure(chain, await findComponent(chain, id))
}

export const useExposure = (id: string) => useLive(`exposure ${id}`, suite => read(suite, id))

/** The open covers and repeating feeds that rest on a component. A component's page and a decision about it show the same. */
export function ExposureOf({ id }: { id: string }) {
  const { say, locale } = useNvmWords()
  const { data, pending } = useExposure(id)
  if (!data) return pending
  const { covers, totals, repeatingFeeds, refundedBySuspension, stoppedFeedIds } = data
  const count = (value: number) => formats.number(locale, `${value}`)
  const links = covers.map(cover => ({
    href: `#/cover/${cover.coverId}`,
    main: formats.amount(locale, cover.openAssets, cover.asset),
    about: say('exposure.dates', {
      period: formats.period(locale, cover.from, cover.to),
      due: formats.day(locale, lastDueAt([cover])),
    }),
  }))
  return (
    <div className="exposure">
      {totals.map(({ asset, count: covers, openAssets }) => (
        <p key={asset.address}>
          {say('exposure.total', { count: count(covers), amount: formats.amount(locale, openAssets, asset) })}
        </p>
      ))}
      {refundedBySuspension.map(({ asset, count: covers, openAssets }) => (
        <p key={asset.address} role="note" className="warning">
          {say('exposure.refunded', { count: count(covers), amount: formats.amount(locale, openAssets, asset) })}
        </p>
      ))}
      {totals.length > 0 && refundedBySuspension.length === 0 && stoppedFeedIds.length === 0 && (
        <p>{say('exposure.kept')}</p>
      )}
      {stoppedFeedIds.length > 0 && (
        <p role="note">{say('exposure.stopped', { count: count(stoppedFeedIds.length) })}</p>
      )}
      <Links links={links} none={say('exposure.none')} />
      {repeatingFeeds.map(({ feedId, name, valuesSecured }) => (
        <p key={feedId}>
          {say('exposure.feed', { feed: printable([name ?? formats.short(feedId), ...valuesSecured].join(', ')) })}
        </p>
      ))}
    </div>
  )
}
