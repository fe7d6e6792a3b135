import { WAD } from '@nexus/kit/bigint'
import { inEachLanguage } from '../../../../services/payments/src/formats/sms/phrases.ts'
import type { OfferPhase, OfferRecord } from '../../../../services/payments/src/policies/offers/records.ts'

const seconds = (day: string) => Date.parse(day) / 1_000
const PERIOD = { startsAt: seconds('2027-03-15'), endsAt: seconds('2027-04-15') }

/** A phase that pays in full without rain, and nothing from 100 mm. With `rainMm`, it has a final reading. */
export function offerPhase(rainMm?: number, maxPayoutWad = WAD): OfferPhase {
  const rule = `pays below 100 mm, ${(maxPayoutWad * 100n) / WAD}% at 0 mm`
  const value = rainMm === undefined ? '' : `${rainMm} mm`
  const payoutWad = (maxPayoutWad * BigInt(Math.max(0, 100 - (rainMm ?? 0)))) / 100n
  return {
    ...PERIOD,
    maxPayoutWad,
    reading: value ? { aepId: '0x01', isFinal: true, isDisputed: false, anchoredAt: PERIOD.endsAt, payoutWad } : null,
    words: inEachLanguage(({ say }) => ({
      name: 'Rain',
      rule,
      trigger: `Rain, 15 Mar to 14 Apr 2027: ${rule}.`,
      value,
      measured: value && say('measured', { value }),
    })),
  }
}

/** An offer as the bridge keeps it in the book. By default it is on sale. */
export const offerRecord = (changes: Partial<OfferRecord> = {}): OfferRecord => ({
  ...PERIOD,
  cover: `0x${'c'.repeat(64)}`,
  pool: `0x${'c'.repeat(60)}0000`,
  place: 'Siaya',
  asset: `0x${'1'.repeat(40)}`,
  assetDecimals: 6,
  assetSymbol: 'USDC',
  premiumPpm: 50_000,
  subsidyBps: 0,
  maxPayoutWad: WAD,
  saleEndsAt: seconds('2027-03-01'),
  phases: [offerPhase(changes.payoutWad ? Number(100n - (changes.payoutWad * 100n) / WAD) : undefined)],
  outcome: 'open',
  payoutWad: 0n,
  refundAssets: 0n,
  compensationAssets: 0n,
  soldAssets: 0n,
  readAt: seconds('2027-02-01'),
  isClosed: false,
  ...changes,
})
