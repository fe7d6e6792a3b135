import { type CoverData, createStudy } from '@nexus/cover/backtest/from-data'
import { type DesignOffers, offerDesign } from '@nexus/cover/design/offers'
import type { SaleOptions } from '@nexus/cover/design/sale'
import { getCatalogue } from '../catalogue.ts'
import { requireParameters } from '../usage.ts'
import type { PriceCoverErrorCode } from './price-cover.ts'

export interface CreateOffersParameters extends CoverData, SaleOptions {}

export type CreateOffersReturnType = DesignOffers

export type CreateOffersErrorCode =
  | Exclude<PriceCoverErrorCode, 'several-places'>
  | 'eql-out-of-reach'
  | 'fallback'
  | 'shared-limit'
  | 'source-ends'

/**
 * Prices a design and turns it into the offers of a pool for one year: one offer for each place and phase. Each has the feed, window
 * and formula that the back-test assumed, and its premium rate. `openPool` takes `offers` as they are. It needs no chain.
 * @throws NexusError with a {@link CreateOffersErrorCode}
 * @example
 * const { offers } = await createOffers({ design, history: await readFile('kisumu.csv'), year: 2027 })
 * await openPool(client, { manifest, pool: { asset: 'nxUSD', startsAt: '2027-01-15T00:00:00Z', offers } })
 */
export async function createOffers(parameters: CreateOffersParameters): Promise<CreateOffersReturnType> {
  requireParameters(parameters, '{ design, history, year }')
  return offerDesign(createStudy(getCatalogue(), parameters), parameters)
}
