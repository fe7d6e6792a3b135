import type { OfferDocument } from '../terms/offer-document.ts'

/** An offer on which depositors can expect to lose. Both rates are in millionths of the sum insured. */
export interface Underpricing {
  offer: number
  /** After the premium shares. */
  netPremiumPpm: number
  expectedLossPpm: number
}

type Stated = Pick<OfferDocument, 'price' | 'backtest'> | null

/** That of the technical price, or else the mean of the past. */
export const statedLossPpm = (document: Stated): number | null =>
  (document?.price ?? document?.backtest)?.expectedLossPpm ?? null

/** Null if the premium pays for the expected loss, or the document states none. */
export function checkPrice(
  { offer, premiumPpm }: { offer: number; premiumPpm: number },
  shares: readonly { bps: number }[],
  document: Stated,
): Underpricing | null {
  const expectedLossPpm = statedLossPpm(document)
  const keptBps = shares.reduce((left, { bps }) => left - bps, 10_000)
  const netPremiumPpm = Math.ceil((premiumPpm * keptBps) / 10_000)
  if (expectedLossPpm === null || (netPremiumPpm >= expectedLossPpm && netPremiumPpm > 0)) return null
  return { offer, netPremiumPpm, expectedLossPpm }
}

export const underpricingText = ({ offer, netPremiumPpm, expectedLossPpm }: Underpricing): string =>
  expectedLossPpm === 0
    ? `offer ${offer} earns depositors no premium, although it can pay`
    : `offer ${offer} is priced below its expected loss: depositors earn ${netPremiumPpm / 10_000} % of the sum insured, and can expect to pay ${expectedLossPpm / 10_000} %`

/** The walk-forward test of a price, as its offer states it. */
export type StatedReplay = NonNullable<NonNullable<OfferDocument['price']>['replay']> & { isLosing: boolean }

/** The highest loss ratio among these offers. Null if none states one. */
export function findWorstReplay(offers: readonly { untrustedDocument: Stated }[]): StatedReplay | null {
  const replays = offers.flatMap(({ untrustedDocument }) => untrustedDocument?.price?.replay ?? [])
  const [worst] = replays.sort((a, b) => b.lossRatioPpm - a.lossRatioPpm)
  return worst ? { ...worst, isLosing: worst.lossRatioPpm > 1_000_000 } : null
}

export function statedReplayText({
  firstYear,
  lastYear,
  lossRatioPpm,
  lowPpm,
  highPpm,
  isLosing,
}: StatedReplay): string {
  const [ratio, low, high] = [lossRatioPpm, lowPpm, highPpm].map(ppm => (ppm / 1e6).toFixed(2))
  return `${isLosing ? "the seller's pricing would have lost money: " : ''}payouts were ${ratio} (${low} to ${high}) times the premiums from ${firstYear} to ${lastYear}, each year priced only from earlier ones`
}
