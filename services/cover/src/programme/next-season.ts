/** What a renewal moves and compares. The command and the studio share it, so it reads no file. */
import { statedLossPpm } from '../sale/check-price.ts'
import type { OfferDocument } from '../terms/offer-document.ts'

/** The same day and time, in unix seconds. */
export function addYears(seconds: number, years: number): number {
  const date = new Date(1000 * seconds)
  return date.setUTCFullYear(date.getUTCFullYear() + years) / 1000
}

export interface Quote {
  premiumPercent: number
  expectedLossPercent: number | null
  /** Of its history. */
  lastYear: number | null
}

export function quoteOffer(offer: {
  premiumPercent: number
  document?: Pick<OfferDocument, 'backtest' | 'price'> | undefined
}): Quote {
  const ppm = statedLossPpm(offer.document ?? null)
  return {
    premiumPercent: offer.premiumPercent,
    expectedLossPercent: ppm === null ? null : ppm / 10_000,
    lastYear: offer.document?.backtest?.lastYear ?? null,
  }
}

export interface PriceChange {
  name: string
  /** Null for a new offer. */
  before: Quote | null
  after: Quote
}

export type NamedQuote = readonly [name: string, quote: Quote]

export function compareQuotes(expiring: readonly NamedQuote[], renewed: readonly NamedQuote[]) {
  const left = new Map(expiring)
  const changes = renewed.map(([name, after]): PriceChange => ({ name, before: left.get(name) ?? null, after }))
  for (const { name } of changes) left.delete(name)
  const stale = changes.filter(({ before, after }) => before?.lastYear === after.lastYear)
  const notes = [...left.keys()].map(name => `Not renewed, because no design gives an offer of this name: ${name}`)
  if (stale[0])
    notes.push(
      `Warning: ${stale.length} of ${changes.length} offers have no new season in their history, such as ${stale[0].name}, which ends with ${stale[0].after.lastYear}. Add the latest data to it, and renew again`,
    )
  return { changes, notes }
}
