/** Payout rules in money, as term sheets state them. */

import { max, min, WAD } from '@nexus/kit/bigint'
import { scaleDecimal, trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { inputError, NexusError } from '@nexus/kit/errors'
import { type Formula, formula } from '@nexus/kit/formula'
import { inLimit, type Money, moneyText } from '../backtest/money.ts'
import { type IndexUnit, parsePays } from '../backtest/pays.ts'
import { writtenNumber } from '../backtest/written-number.ts'
import { MAX_LIFT_WAD } from '../terms/trigger.ts'
import { namesUnit } from '../terms/written-values.ts'

const NUMBER = String.raw`\d(?:[\d.,]*\d)?`
const CURRENCY = String.raw`(?:\p{L}{0,3}\p{Sc}|\p{L}{2,10})`
/** Spaces can group its thousands: `10 000`. */
const SUM = String.raw`(?:\d{1,3}(?:\s\d{3})+(?:[.,]\d+)?|${NUMBER})`
const MONEY = `${SUM} ?${CURRENCY}|${CURRENCY} ?${SUM}`
const AMOUNT = new RegExp(`: ?(${MONEY})(?= ?(?:[,;]|$))`, 'gu')
const VALUE = `(-?${NUMBER})(?: ?([^\\d\\s].*?))??`
const RATE = new RegExp(`^(?:then )?(${MONEY}) (?:per|an?) (.+?) (?:from ${VALUE} )?(?:down |up )?to ${VALUE}$`, 'iu')
const IS_RATE = /^(?!.*:).* (?:per|an?) /i
const MAX_CHARACTERS = 4_000
/** A terms file takes a smaller share for a mistyped percentage. */
const MIN_LIFT_WAD = 10_001n
const SHARE_DECIMALS = 16

interface Context {
  index: IndexUnit
  limit: Money
  /** The phase states no limit, so its largest amount is its limit. */
  isOpen: boolean
  /** Where the rule stands, for messages. */
  place: string
  maxKnots?: number
}

/** Reads a rule of shares, amounts or rates. @throws NexusError `bad-pays`, `bad-amount` */
export function readPayouts(written: string, context: Context): { formula: Formula; limit: Money } {
  const { index, place, maxKnots } = context
  if (written.length > MAX_CHARACTERS)
    throw inputError('bad-pays', `${place}: a rule has at most ${MAX_CHARACTERS} characters`)
  const text = expandRates(written.replace(/\s+/g, ' ').trim(), context)
  const amounts = /^trigger/i.test(text)
    ? []
    : [...text.matchAll(AMOUNT)].map(([, one = '']) => readAmount(one, context))
  if (amounts.length === 0) return { formula: parsePays(text, index, place, maxKnots), limit: context.limit }
  if (/: ?[\d.,]*[1-9][\d.,]* ?%/.test(text))
    throw inputError('bad-pays', `${place}: it has both amounts and percentages: use one of them`)
  const largest = amounts.reduce(max)
  if (largest > context.limit.assets)
    throw inputError(
      'bad-pays',
      `${place}: ${moneyText(largest, context.limit)} is above the limit of ${moneyText(context.limit.assets, context.limit)}: correct one of them`,
    )
  const limit = context.isOpen && largest > 0n ? { ...context.limit, assets: largest } : context.limit
  // Payouts round down, so a share rounds up.
  const asWritten = new Map<string, string>()
  const shares = text.replace(AMOUNT, (whole, amount: string) => {
    const wad = (readAmount(amount, context) * WAD + limit.assets - 1n) / limit.assets
    const share = `: ${unscaleDecimal(wad, SHARE_DECIMALS)} %`
    asWritten.set(share, whole)
    return share
  })
  try {
    return { formula: liftSlopes(parsePays(shares, index, place, maxKnots)), limit }
  } catch (error) {
    if (error instanceof NexusError)
      error.message = error.message.replace(/: [\d.]+ %/g, share => asWritten.get(share) ?? share)
    throw error
  }
}

const isInMoney = (text: string): boolean => !/^trigger/i.test(text) && (text.search(AMOUNT) >= 0 || IS_RATE.test(text))

/**
 * The rule of one place among many. The design's amounts follow the place's limit, and the place's percentages are of the largest of them.
 * @param shared the design's rule, for its limit `whole`
 */
export function readPlacePayouts(
  own: string,
  shared: string,
  whole: Money,
  context: Context,
): ReturnType<typeof readPayouts> {
  if (!context.isOpen || !isInMoney(shared) || (own !== shared && isInMoney(own))) return readPayouts(own, context)
  const read = readPayouts(shared, { ...context, limit: whole })
  const limit = { ...whole, assets: max(1n, (read.limit.assets * context.limit.assets) / whole.assets) }
  return own === shared ? { ...read, limit } : readPayouts(own, { ...context, limit })
}

const readAmount = (text: string, { limit, place }: Pick<Context, 'limit' | 'place'>): bigint =>
  /[1-9]/.test(text) ? inLimit(text, limit, place).assets : 0n

/** A design refuses `1.125`, which can mean 1125. */
const unambiguous = (decimal: string): string => (/\.\d{3}$/.test(decimal) ? `${decimal}0` : decimal)

const plainMoney = (assets: bigint, { decimals, currency }: Money): string =>
  `${trimDecimal(unscaleDecimal(assets, decimals))} ${currency}`

/** `50 INR per mm from 200 to 150, then 80 INR per mm to 100` as points. Any other rule stays as it is. */
function expandRates(text: string, context: Context): string {
  if (!IS_RATE.test(text)) return text
  const { index, limit, place } = context
  const refuse = (problem: string) => inputError('bad-pays', `${place}: ${problem}`)
  const read = (number: string) =>
    scaleDecimal(
      number.replace(/[\d.,]+/, digits => writtenNumber(digits, refuse)),
      index.decimals,
    )
  const points: { x: bigint; assets: bigint }[] = []
  for (const part of text.split(/[,;] /)) {
    const [, rate, per = '', from, fromUnit, to = '', toUnit] = RATE.exec(part) ?? []
    const last = points.at(-1)
    const start = from === undefined ? last?.x : read(from)
    if (rate === undefined || start === undefined)
      throw refuse(`cannot read "${part}": write a rate as "50 ${limit.currency} per mm from 200 to 150"`)
    const other = [per, fromUnit, toUnit].find(
      unit => unit && !namesUnit(unit, 'points') && !namesUnit(unit, index.unit),
    )
    if (other) throw refuse(`"${part}" is in ${other}, and the index is in ${index.unit || 'points'}`)
    const [paid, end] = [last?.assets ?? 0n, read(to)]
    if (start !== last?.x) points.push({ x: start, assets: paid })
    const distance = end > start ? end - start : start - end
    points.push({ x: end, assets: paid + (readAmount(rate, context) * distance) / 10n ** BigInt(index.decimals) })
  }
  return points
    .map(({ x, assets }) => `${unambiguous(unscaleDecimal(x, index.decimals))}: ${plainMoney(assets, limit)}`)
    .join(', ')
}

/**
 * A formula rounds each share down, so 50 of 6,500 would pay 49.99. Raising the low end of a slope by one part in 10^18 for each of
 * its steps raises every share on it by at least one part, which outweighs that rounding.
 */
function liftSlopes({ rounding, xDecimals, knots }: Formula): Formula {
  const lift = (low: bigint, high: bigint, steps: bigint) =>
    high - low > MAX_LIFT_WAD && (high - low) % steps !== 0n ? low + min(max(steps, MIN_LIFT_WAD), MAX_LIFT_WAD) : low
  const lifted = knots.map((knot, n) => {
    const [before, after] = [knots[n - 1], knots[n + 1]]
    return {
      ...knot,
      below: before ? lift(knot.below, before.above, knot.x - before.x) : knot.below,
      above: after ? lift(knot.above, after.below, after.x - knot.x) : knot.above,
    }
  })
  return formula(rounding, xDecimals, lifted, lifted.length)
}

/** An amount under another limit, in its currency, rounded down. */
export const scaleAmount = (text: string, from: Money, to: Money): string =>
  plainMoney((readAmount(text, { limit: from, place: 'pays' }) * to.assets) / from.assets, to)

/** A rule under another limit. Rates become points, since a rounded rate would miss the limit. */
export const scaleRule = (text: string, index: IndexUnit, from: Money, to: Money): string =>
  /^trigger/i.test(text)
    ? text
    : expandRates(text, { index, limit: from, isOpen: false, place: 'pays' }).replace(
        AMOUNT,
        (_, amount: string) => `: ${scaleAmount(amount, from, to)}`,
      )
