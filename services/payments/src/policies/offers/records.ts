/** The book's copy of each sold offer, so that pages, menus and documents never ask the chain. Times are the chain's, in unix seconds. */
import type { CoverOutcome } from '@nexus/cover/onchain/pools/outcome'
import type { Trigger } from '@nexus/cover/terms/threshold'
import type { SmsLanguage } from '@nexus/kit/sms-languages'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Address, Hex } from 'viem'

/** What settlements have made due so far. The assets are those of all holders together. */
export interface OfferResult {
  /** 10^18 is the whole sum insured. */
  payoutWad: bigint
  refundAssets: bigint
  compensationAssets: bigint
  soldAssets: bigint
}

export interface PhaseReading {
  aepId: Hex
  isFinal: boolean
  isDisputed: boolean
  anchoredAt: number
  /** Of the whole sum insured, before the phases are combined. */
  payoutWad: bigint
  /** Its evidence could not be read, so the words have only what the chain records. */
  lacksIndex?: true
}

/** A phase of a cover in one language. */
export interface PhaseWords {
  /** The seller's name for the phase, and the index without its steps. */
  name: string
  /** Such as "pays below 20 mm, 100% at 0 mm". */
  rule: string
  /** A sentence with the index, its dates and its rule. */
  trigger: string
  /** The measured index, such as "5 mm", also before it is final. Empty if it is unknown. */
  value: string
  /** The final reading in sentences, with the days that counted where they are known. Empty until then. */
  measured: string
}

export interface RuleStep {
  /** The index, as a decimal number. */
  value: string
  /** The part of the whole sum insured that this index pays. */
  payoutWad: bigint
  /** The payout jumps here and then stays level. Any other step is a point of a slope. */
  isJump: boolean
}

export interface PayoutRule {
  kind: Trigger['kind']
  unit: string
  /** Unless the kind is `other`, the first step is the trigger, and the rest lead away from it. */
  steps: RuleStep[]
}

export interface PhaseTerms {
  /** The phase's name, index and dates. */
  headings: Record<SmsLanguage, string>
  /** Once the phase is final, a phone gets these, without the steps of the index. Her schedule keeps the steps. */
  shortHeadings?: Record<SmsLanguage, string>
  rule: PayoutRule
}

export interface OfferPhase {
  startsAt: number
  /** Exclusive. */
  endsAt: number
  /** Of the whole sum insured. */
  maxPayoutWad: bigint
  /** Null until there is one that can pay. */
  reading: PhaseReading | null
  /** A record of an earlier release has none until the bridge has read the offer again. */
  terms?: PhaseTerms
  words: Record<SmsLanguage, PhaseWords>
}

/** What a policy's statement needs of its offer. */
export interface StatedOffer extends OfferResult {
  assetDecimals: number
  assetSymbol: string
  phases: OfferPhase[]
  outcome: CoverOutcome
}

export interface OfferRecord extends StatedOffer {
  cover: Hex
  pool: Hex
  place: string
  asset: Address
  premiumPpm: number
  subsidyBps: number
  maxPayoutWad: bigint
  saleEndsAt: number
  startsAt: number
  /** Exclusive. */
  endsAt: number
  /** One key signs for half of its gauges or more. */
  hasOneSigner?: true
  readAt: number
  /** Its result is in a final block. Only compensation can still be added. */
  isClosed: boolean
}

export interface DatedResult extends OfferResult {
  /** From 1. */
  number: number
  readAt: number
  seenAtMs: number
}

const toJson = (value: object): string => JSON.stringify(value, (_, one) => (typeof one === 'bigint' ? `${one}` : one))
const fromJson = <T>(text: string): T =>
  JSON.parse(text, (key, one) => (key.endsWith('Wad') || key.endsWith('Assets') ? BigInt(one) : one))

type Row = { record: string; isClosed: number }
const toRecord = ({ record, isClosed }: Row): OfferRecord => ({
  ...fromJson<OfferRecord>(record),
  isClosed: isClosed === 1,
})

/** Undefined if the bridge has not read it yet: its payout is then unknown, not zero. */
export function findOffer(store: Store, cover: Hex): OfferRecord | undefined {
  const row = store.get<Row>('SELECT record, isClosed FROM offers WHERE cover = ?', cover)
  return row && toRecord(row)
}

export const listOffers = (store: Store): OfferRecord[] =>
  store.all<Row>('SELECT record, isClosed FROM offers ORDER BY cover').map(toRecord)

/** Oldest first. Each is a total, and only a reorganisation makes one lower than the last. */
export const listOfferResults = (store: Store, cover: Hex): DatedResult[] =>
  store
    .all<Omit<DatedResult, keyof OfferResult> & { result: string }>(
      'SELECT number, result, readAt, seenAtMs FROM offer_results WHERE cover = ? ORDER BY number',
      cover,
    )
    .map(({ result, ...dates }) => ({ ...fromJson<OfferResult>(result), ...dates }))

const AMOUNTS = ['payoutWad', 'refundAssets', 'compensationAssets'] as const

/** Keeps an offer, and appends its result if that has changed. @param block the head after it was read */
export function saveOffer(store: Store, offer: OfferRecord, nowMs: number, block = 0): void {
  const { isClosed, ...record } = offer
  const { cover, payoutWad, refundAssets, compensationAssets, soldAssets, readAt } = record
  store.atomically(() => {
    store.run(
      `INSERT INTO offers (cover, record, isClosed, changedBlock) VALUES (?, ?, ?, ?) ON CONFLICT (cover)
       DO UPDATE SET record = excluded.record, isClosed = excluded.isClosed, changedBlock = excluded.changedBlock`,
      cover,
      toJson(record),
      isClosed ? 1 : 0,
      block,
    )
    const last = listOfferResults(store, cover).at(-1)
    if (AMOUNTS.every(amount => offer[amount] === (last?.[amount] ?? 0n))) return
    store.run(
      'INSERT INTO offer_results (cover, number, result, readAt, seenAtMs) VALUES (?, ?, ?, ?, ?)',
      cover,
      (last?.number ?? 0) + 1,
      toJson({ payoutWad, refundAssets, compensationAssets, soldAssets }),
      readAt,
      nowMs,
    )
  })
}
