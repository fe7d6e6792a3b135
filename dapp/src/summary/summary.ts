import type { Payout } from '../payout/read.ts'
import * as formats from '../words/formats.ts'
import type { Say } from '../words/messages.ts'

/** The facts in the headline of a payout. */
export interface Sent {
  /** Base units. */
  assets: string
  symbol: string
  decimals: number
  /** Unix seconds. */
  at: number
  /** The transfer failed. */
  isOwed: boolean
}

/** A cover of a pool pays the same part to all its holders. */
export type Summary = Sent | { payoutWad: string }

export const summaryOf = ({ paidAssets, asset: { symbol, decimals }, sentAt, isOwed }: Payout): Sent => ({
  assets: `${paidAssets}`,
  symbol,
  decimals,
  at: sentAt,
  isOwed,
})

/** `payouts/TRANSACTION.json`. The signature is of `signedText`: ECDSA on P-256 with SHA-256, `r` and `s` in base64. */
export interface SummaryFile {
  summary: Summary
  signature: string
}

/** A signature holds for one transaction on one chain. */
export const signedText = (genesis: string, tx: string, summary: Summary): string =>
  JSON.stringify(['Nexus payout summary', genesis, tx, summary])

export const headlineKeys = [
  'payout.sent',
  'payout.owed',
  'payout.nothing',
  'payout.nothing-why',
  'cover.paid',
] as const

/** The state of a payout, in words that are true at this moment: "sent" only once the tokens moved. */
export function headlineOf(
  say: Say<Exclude<(typeof headlineKeys)[number], 'cover.paid'>>,
  locale: string,
  summary: Sent,
): [string, string] {
  const day = formats.day(locale, summary.at)
  const assets = BigInt(summary.assets)
  if (assets === 0n) return [say('payout.nothing'), say('payout.nothing-why', { day })]
  return [formats.amount(locale, assets, summary), say(summary.isOwed ? 'payout.owed' : 'payout.sent', { day })]
}
