/** What all statements of a cover share: each phase's name, rule and measured index. It also runs in browsers. */
import type { CoverDescription, CoverReading } from '@nexus/cover/onchain/pools/describe-cover'
import type { PartDescription } from '@nexus/cover/onchain/pools/describe-parts'
import { findTable } from '@nexus/cover/sheet/feed-words'
import { PHONE_LANGUAGES } from '@nexus/cover/sheet/language'
import { describeWorking } from '@nexus/cover/sheet/statement'
import { mostPayoutWad } from '@nexus/cover/terms/most'
import { findStretch } from '@nexus/cover/terms/recorded-index'
import { nameIndex } from '@nexus/cover/wording/index-name'
import { namePhase } from '@nexus/cover/wording/phase-name'
import { min, WAD } from '@nexus/kit/bigint'
import type { FeedSpec } from '@nexus/kit/feed'
import { smsLanguages } from '@nexus/kit/sms-languages'
import { periodDates } from '../../formats/sms/dates.ts'
import { inEachLanguage, type Voice } from '../../formats/sms/phrases.ts'
import type { OfferPhase, PhaseWords, StatedOffer } from '../offers/records.ts'
import type { Workings } from '../sms/workings.ts'
import { type Curve, indexText, MAX_PHONE_STEPS, ruleText, toDecimal, toRule } from './rule.ts'

export interface Phase {
  /** The seller's, or empty. */
  name: string
  part: PartDescription
  basket: CoverDescription['basket']
  reading: CoverReading | null | undefined
}

/** Gives the unit of a feed's index. Node reads it from the sector packs, and a page has it built in. */
export type UnitFinder = (feed: FeedSpec, feedId: string) => string

/** A text message lists so many stretches of days. */
const MAX_SPANS = 3

/** The chain records one value for all indexes that pay the same, so without the evidence only their range is known. */
function recordedText(voice: Voice, feed: FeedSpec | undefined, curve: Curve, x: bigint): string {
  const text = (value: bigint) => indexText(voice, toDecimal(curve, value), curve.unit)
  const { from, to } = findStretch(feed, curve.formula, x)
  if (from === null) return voice.say('orLess', { value: text(to ?? x) })
  if (to === null) return voice.say('orMore', { value: text(from) })
  return from === to ? text(x) : `${text(from)} - ${text(to)}`
}

export function openPhase({ name, part, basket, reading }: Phase, workings: Workings, unitOf: UnitFinder) {
  const product = part.fallbacks.find(({ productId }) => productId === reading?.productId) ?? part
  const feed = product.untrusted?.feed
  // Half a season's rain would read like a drought.
  const counted = reading?.payoutWad === null ? null : reading
  const isFinal = counted?.isFinal === true
  const working = counted && workings.get(counted.aepId)
  const table = feed?.model === 'expression' ? findTable(feed.params) : null
  const curve = table ?? { formula: product.formula, unit: feed ? unitOf(feed, product.feedId) : '' }
  /** Rounds up, as a basket does. */
  const ofWhole = (wad: bigint) => (basket ? min(WAD, (wad * part.limit + basket.limit - 1n) / basket.limit) : wad)
  const rule = toRule(curve, ofWhole)
  // A phase that is named after its peril says nothing new, and the index has that in her language.
  const isPeril = feed && smsLanguages.some(one => nameIndex(feed, one, true).startsWith(`${name}:`))
  const title = ({ language }: Voice, isShort: boolean) =>
    [!isPeril && name, feed && nameIndex(feed, language, isShort)].filter(Boolean).join(' - ')

  function heading(voice: Voice, isShort = isFinal): string {
    const period = voice.say('period', periodDates(voice.language, part.windowStartsAt, part.windowEndsAt))
    return [title(voice, isShort), period].filter(Boolean).join(', ')
  }

  function valueText(voice: Voice): string {
    if (working) return indexText(voice, toDecimal(curve, working.measured), curve.unit)
    // The chain has only what a table pays, which is no measurement.
    return counted && !table ? recordedText(voice, feed, curve, counted.value) : ''
  }

  function words(voice: Voice): PhaseWords {
    const value = valueText(voice)
    const inPercent = ruleText(voice, rule, undefined, MAX_PHONE_STEPS)
    const language = PHONE_LANGUAGES.find(one => one === voice.language)
    const told = feed && working && language && describeWorking(feed.params, working, language, MAX_SPANS)
    const measured = told ? `${told.days} ${told.index}` : value && voice.say('measured', { value })
    return {
      name: title(voice, true),
      rule: inPercent,
      trigger: `${heading(voice)}: ${inPercent}.`,
      value,
      measured: isFinal ? measured : '',
    }
  }
  return { rule, ofWhole, heading, words, lacksIndex: feed?.model === 'expression' && !working }
}

function toOfferPhase(phase: Phase, workings: Workings, unitOf: UnitFinder): OfferPhase {
  const { part, reading } = phase
  const { rule, ofWhole, heading, words, lacksIndex } = openPhase(phase, workings, unitOf)
  return {
    startsAt: part.windowStartsAt,
    endsAt: part.windowEndsAt,
    maxPayoutWad: ofWhole(mostPayoutWad(part.formula)),
    reading:
      reading && reading.payoutWad !== null
        ? {
            aepId: reading.aepId,
            isFinal: reading.isFinal,
            isDisputed: reading.isDisputed,
            anchoredAt: reading.anchoredAt,
            payoutWad: ofWhole(reading.payoutWad),
            ...(lacksIndex && { lacksIndex }),
          }
        : null,
    terms: {
      headings: inEachLanguage(voice => heading(voice, false)),
      ...(reading?.isFinal && { shortHeadings: inEachLanguage(voice => heading(voice)) }),
      rule,
    },
    words: inEachLanguage(words),
  }
}

export function toStatedOffer(cover: CoverDescription, workings: Workings, unitOf: UnitFinder): StatedOffer {
  const { parts, basket, partReadings, untrustedDocument, pool } = cover
  return {
    assetDecimals: pool.asset.decimals,
    assetSymbol: pool.asset.symbol,
    phases: parts.map((part, n) =>
      toOfferPhase({ name: namePhase(untrustedDocument, n), part, basket, reading: partReadings[n] }, workings, unitOf),
    ),
    outcome: cover.outcome,
    payoutWad: cover.payoutWad ?? 0n,
    refundAssets: cover.refundAssets,
    compensationAssets: cover.compensationAssets,
    soldAssets: cover.sumInsuredAssets,
  }
}

/** An offer before any sale or reading. */
export const toUnsoldOffer = (
  offer: Pick<CoverDescription, 'parts' | 'basket' | 'untrustedDocument' | 'pool'>,
  unitOf: UnitFinder,
): StatedOffer => ({
  assetDecimals: offer.pool.asset.decimals,
  assetSymbol: offer.pool.asset.symbol,
  phases: offer.parts.map((part, n) =>
    toOfferPhase(
      { name: namePhase(offer.untrustedDocument, n), part, basket: offer.basket, reading: null },
      new Map(),
      unitOf,
    ),
  ),
  outcome: 'open',
  payoutWad: 0n,
  refundAssets: 0n,
  compensationAssets: 0n,
  soldAssets: 0n,
})
