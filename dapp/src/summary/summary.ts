import type { StatedPayout } from '@nexus/payout/reconstruct/stated-payout'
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
  /** Only if a cover was settled and no money moved: holders can collect a payout or their premiums, or there is no result yet. */
  state?: 'due' | 'refund' | 'waiting'
}

export type Summary = Sent

/** Summaries of earlier releases have only a percentage. They are not shown, and `dapp/summaries.ts` replaces them. */
export const hasAmount = (summary: object): boolean => 'assets' in summary

export function summarizeCover(payout: StatedPayout): Summary {
  const { paidAssets, payoutAssets, refundAssets, outcome, asset, settledAt } = payout
  const facts = { symbol: asset.symbol, decimals: asset.decimals, at: settledAt, isOwed: false }
  if (paidAssets) return { ...facts, assets: `${paidAssets}` }
  if (payoutAssets > 0n) return { ...facts, assets: `${payoutAssets}`, state: 'due' }
  if (refundAssets > 0n) return { ...facts, assets: `${refundAssets}`, state: 'refund' }
  return { ...facts, assets: '0', state: outcome === 'open' ? 'waiting' : 'due' }
}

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
  'payout.due',
  'payout.refund',
  'cover.no-result',
] as const

/** The state of a payout, in words that are true at this moment: "sent" only once the tokens moved. */
export function headlineOf(say: Say<(typeof headlineKeys)[number]>, locale: string, summary: Sent): [string, string] {
  const day = formats.day(locale, summary.at)
  const assets = BigInt(summary.assets)
  const { state = summary.isOwed ? 'owed' : 'sent' } = summary
  if (state === 'waiting') return [say('cover.no-result'), say('payout.nothing-why', { day })]
  if (assets === 0n) return [say('payout.nothing'), say('payout.nothing-why', { day })]
  return [formats.about(locale, assets, summary), say(`payout.${state}`, { day })]
}
