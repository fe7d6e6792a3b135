/** A cover's triggers, readings and payout in few words, from its terms on chain. */
import type { CoverDescription, CoverReading } from '@nexus/cover/onchain/pools/describe-cover'
import type { PartDescription, ProductDescription } from '@nexus/cover/onchain/pools/describe-parts'
import { minOf, WAD } from '@nexus/cover/onchain/pools/shares'
import { findTable } from '@nexus/cover/sheet/feed-words'
import { LANGUAGES } from '@nexus/cover/sheet/language'
import { describeWorking } from '@nexus/cover/sheet/statement'
import type { Formula } from '@nexus/cover/terms/formula'
import { payoutSteps } from '@nexus/cover/terms/payout-steps'
import { findStretch } from '@nexus/cover/terms/recorded-index'
import { triggerOf } from '@nexus/cover/terms/threshold'
import { nameIndex } from '@nexus/cover/wording/index-name'
import { namePhase } from '@nexus/cover/wording/phase-name'
import { unitOfFeed } from '@nexus/evidence/packs/units'
import { trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { smsLanguages } from '@nexus/kit/sms-languages'
import { preferGsm } from '@nexus/kit/sms-length'
import { periodDates } from '../../formats/sms/dates.ts'
import type { Voice } from '../../formats/sms/phrases.ts'
import { localMoney } from '../../formats/sms/text.ts'
import type { Workings } from './workings.ts'

export { dayText, describeResult } from '../legacy/describe-result.ts'

/** Finding a unit reads the packs from the disk. */
const units = new Map<string, string>()

interface Curve {
  formula: Formula
  unit: string
}

function curveOf({ feedId, formula, untrusted }: ProductDescription): Curve {
  if (untrusted && !units.has(feedId)) units.set(feedId, unitOfFeed(untrusted.feed) ?? '')
  return { formula, unit: units.get(feedId) ?? '' }
}

function valueText(voice: Voice, { formula, unit }: Curve, x: bigint): string {
  const value = localMoney(voice.language, trimDecimal(unscaleDecimal(x, formula.xDecimals)))
  return unit === 'days' ? voice.say('days', { value }) : `${value} ${unit === 'percent' ? '%' : unit}`.trim()
}

/**
 * Where it begins to pay, and where it pays most. A curve without one trigger gives all its steps.
 * @param toPercent turns the product's payout into per cent of the sum insured, which is the only amount that she knows
 */
function ruleText(voice: Voice, curve: Curve, toPercent: (payoutWad: bigint) => bigint): string {
  const trigger = triggerOf(curve.formula)
  const steps = payoutSteps(curve.formula)
  const share = (payoutWad: bigint, x: bigint) =>
    voice.say('share', { share: `${toPercent(payoutWad)}`, value: valueText(voice, curve, x) })
  if (trigger.kind === 'other')
    return steps
      .flatMap(({ from, to, payoutWad }) =>
        [...new Set([from, to])].flatMap(x => (x === null ? [] : share(payoutWad, x))),
      )
      .join(', ')
  const start = voice.say(trigger.kind, { value: valueText(voice, curve, trigger.x) })
  const end = steps.at(trigger.kind === 'below' || trigger.kind === 'up-to' ? 0 : -1)
  if (!end) return start
  if (steps.length > 2) return `${start}, ${share(end.payoutWad, end.to ?? end.from ?? 0n)}`
  const percent = toPercent(end.payoutWad)
  return percent < 100n ? `${start} (${percent}%)` : start
}

function readingText(voice: Voice, product: ProductDescription, x: bigint): string {
  const text = (value: bigint) => valueText(voice, curveOf(product), value)
  const { from, to } = findStretch(product.untrusted?.feed, product.formula, x)
  if (from === null) return voice.say('orLess', { value: text(to ?? x) })
  if (to === null) return voice.say('orMore', { value: text(from) })
  return from === to ? text(x) : `${text(from)} - ${text(to)}`
}

/** A text message lists so many stretches of days. */
const MAX_SPANS = 3

/** A phase of a cover in one language. */
export interface PhaseWords {
  /** The seller's name for the phase, and the index without its steps. */
  name: string
  /** Such as "pays below 20 mm, 100% at 0 mm". */
  rule: string
  /** A sentence with the index, its dates and its rule. */
  trigger: string
  /** The reading, such as "5 mm", also before it is final. Empty if it is unknown. */
  value: string
  /** The final reading in sentences, with the days that counted where they are known. Empty until then. */
  measured: string
}

interface Phase {
  /** The seller's, or empty. */
  name: string
  part: PartDescription
  basket: CoverDescription['basket']
  reading: CoverReading | null | undefined
}

export function describePhase(voice: Voice, { name, part, basket, reading }: Phase, workings: Workings): PhaseWords {
  const product = part.fallbacks.find(({ productId }) => productId === reading?.productId) ?? part
  const feed = product.untrusted?.feed
  // Half a season's rain would read like a drought.
  const counted = reading?.payoutWad === null ? null : reading
  const isFinal = counted?.isFinal === true
  const table = feed?.model === 'expression' ? findTable(feed.params) : null
  const toPercent = (wad: bigint) =>
    minOf(100n, basket ? (wad * 100n * part.limit) / (basket.limit * WAD) : (wad * 100n) / WAD)
  const rule = ruleText(voice, table ?? curveOf(product), toPercent)
  const period = voice.say('period', periodDates(voice.language, part.windowStartsAt, part.windowEndsAt))
  // The chain has only what a table pays, which is no measurement.
  const value = counted && !table ? readingText(voice, product, counted.value) : ''
  const working = counted && workings.get(counted.aepId)
  const language = LANGUAGES.find(one => one === voice.language)
  const statement = feed && working && language && describeWorking(feed.params, working, language, MAX_SPANS)
  const measured = statement ? `${statement.days} ${statement.index}` : value && voice.say('measured', { value })
  // A phase that is named after its peril says nothing new, and the index has that in her language.
  const isPeril = feed && smsLanguages.some(one => nameIndex(feed, one, true).startsWith(`${name}:`))
  const title = (isShort: boolean) =>
    [!isPeril && name, feed && nameIndex(feed, voice.language, isShort)].filter(Boolean).join(' - ')
  return {
    name: title(true),
    rule,
    trigger: `${[title(isFinal), period].filter(Boolean).join(', ')}: ${rule}.`,
    value,
    measured: isFinal ? measured : '',
  }
}

export const phaseText = ({ trigger, measured }: PhaseWords): string => `${trigger} ${measured}`.trimEnd()

/** One sentence for each part, followed by its reading if there is one. With its working, also by the days that counted. */
export function describeTriggers(
  voice: Voice,
  {
    parts,
    basket,
    partReadings = [],
    untrustedDocument,
  }: Pick<CoverDescription, 'parts' | 'basket'> & Partial<Pick<CoverDescription, 'partReadings' | 'untrustedDocument'>>,
  workings: Workings = new Map(),
): string {
  const phases = parts.map((part, n) =>
    describePhase(voice, { name: namePhase(untrustedDocument, n), part, basket, reading: partReadings[n] }, workings),
  )
  return preferGsm(phases.map(phaseText).join(' '))
}
