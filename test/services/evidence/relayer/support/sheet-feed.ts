import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import type { OwnSource } from '@nexus/evidence/relayer/own-reading'
import type { Params } from '@nexus/kit/observation'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { catalogue, HUALIEN } from './parts.ts'

/** A season's rain, which pays from 100 mm to 200 mm. */
export const floodFeed = (params: Params) =>
  feedSpecFor({
    catalogue,
    model: 'expression',
    params: { expression: 'sum(rain)', 'rain.unit': 'mm', payout: '100:0/0/0 200:1/1/1', gapDays: 2, ...params },
    adapter: 'csv',
    dataset: 'village-rain',
    datasetVersion: 'one',
    decimals: 0,
    uncertainty: HUALIEN.uncertainty,
  })

/** The publisher's table. @param amounts of each day, with blanks between them; `NA` is a gap */
export function rainTable(from: number, amounts: string, retrievedAt: number): OwnSource[] {
  const rows = amounts.split(' ').map((mm, n) => `${formatUtcSeconds(from + n * DAY).slice(0, 10)},${mm}\n`)
  return [
    {
      name: 'village-rain.csv',
      bytes: new TextEncoder().encode(`date,rain (mm)\n${rows.join('')}`),
      url: 'https://gauge.example/',
      licence: 'CC0-1.0',
      retrievedAt: new Date(retrievedAt * 1_000).toISOString(),
      obtained: 'own-fetch',
    },
  ]
}
