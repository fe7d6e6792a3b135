/** Prices each year from the years before it, with the product's own statistics, and scores that beside the burning cost. */

import { parsePays } from '../../services/cover/src/backtest/pays.ts'
import { estimateLosses } from '../../services/cover/src/pricing/expected-loss.ts'
import { clamp, mean, type Yearly } from '../../services/cover/src/pricing/statistics.ts'
import { fitTrends, moveValue } from '../../services/cover/src/pricing/trend.ts'
import { weighYears } from '../../services/cover/src/pricing/weights.ts'

/** A drought cover on a season's total, in whole mm. */
interface Cover {
  past: Yearly
  trigger: number
  exit: number
}

const pay = ({ trigger, exit }: Cover, rain: number) => clamp((trigger - rain) / (trigger - exit), 0, 1)
const mapValues = (values: Yearly, to: (value: number, year: number) => number): Yearly =>
  new Map([...values].map(([year, value]) => [year, to(value, year)]))

export type Mode = 'together' | 'together, detrend' | 'alone'

function priceTotals(covers: readonly Cover[], year: number, isForced = false): number[] {
  const levels = covers.map(({ past }) => ({ kind: 'ratio', isTemperature: false, levels: past }) as const)
  const trends = fitTrends(levels, year, isForced)
  const risks = covers.map((cover, n) => {
    const trend = trends[n]
    const indexes = mapValues(cover.past, (rain, at) => Math.round(10 * (trend ? moveValue(trend, at, rain) : rain)))
    const formula = parsePays(`${cover.trigger}: 0 %, ${cover.exit}: 100 %`, { unit: 'mm', decimals: 1 })
    const payouts = mapValues(indexes, tenths => pay(cover, tenths / 10))
    return {
      payouts,
      ...weighYears(payouts, {}, true),
      combination: 'sum',
      phases: [{ formula, shareOfLimit: 1, indexes }],
    } as const
  })
  return estimateLosses(risks, {}).map(({ expectedLoss }) => expectedLoss)
}

type Case = Record<'truth' | 'burn' | 'technical', number>

function compare(covers: readonly (Cover & { truth: number })[], year: number, mode: Mode): Case[] {
  const prices =
    mode === 'alone'
      ? covers.flatMap(cover => priceTotals([cover], year))
      : priceTotals(covers, year, mode !== 'together')
  return covers.map((cover, n) => ({
    truth: cover.truth,
    burn: mean([...cover.past.values()].map(rain => pay(cover, rain))),
    technical: prices[n] ?? Number.NaN,
  }))
}

/** @param batches independent of each other, which gives the standard error of the bias */
function score(batches: readonly Case[][]) {
  const cases = batches.flat()
  const judge = (method: 'burn' | 'technical') => {
    const biases = batches.map(batch => mean(batch.map(one => one[method] - one.truth)))
    const bias = mean(biases)
    return {
      error: Math.sqrt(mean(cases.map(one => (one[method] - one.truth) ** 2))),
      bias,
      biasError: Math.sqrt(mean(biases.map(one => (one - bias) ** 2)) / (biases.length - 1)),
      lossRatio: mean(cases.map(one => one.truth)) / mean(cases.map(one => one[method])),
    }
  }
  return { burn: judge('burn'), technical: judge('technical') }
}

export function seededNormal(seed: number): () => number {
  let state = seed
  const uniform = () => {
    state = (state + 0x9e3779b9) | 0
    let bits = Math.imul(state ^ (state >>> 16), 0x85ebca6b)
    bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35)
    return (((bits ^ (bits >>> 16)) >>> 0) + 0.5) / 2 ** 32
  }
  return () => Math.sqrt(-2 * Math.log(uniform())) * Math.cos(2 * Math.PI * uniform())
}

const YEARS = 40
const CORRELATION = 0.3

/** Regions of 20 stations with one rule. Rain is log-normal, and each station has its own median, spread and trend. */
export function trySeeded(options: { regions: number; percentPerDecade: number; mode: Mode; seed: number }) {
  const normal = seededNormal(options.seed)
  const regions = Array.from({ length: options.regions }, () => {
    const weather = Array.from({ length: YEARS }, normal)
    const covers = Array.from({ length: 20 }, () => {
      const median = 500 * Math.exp(0.06 * normal())
      const spread = 0.22 * Math.exp(0.15 * normal())
      const slope = (options.percentPerDecade / 1000) * (1 + 0.2 * normal())
      const rain = (year: number, z: number) => median * Math.exp(slope * (year - YEARS) + spread * z)
      const local = (shared: number) => Math.sqrt(CORRELATION) * shared + Math.sqrt(1 - CORRELATION) * normal()
      const cover = { past: new Map(weather.map((z, year) => [year, rain(year, local(z))])), trigger: 415, exit: 350 }
      let truth = 0
      for (let z = -6; z < 6; z += 0.02)
        truth += (pay(cover, rain(YEARS, z)) * Math.exp(-(z ** 2) / 2) * 0.02) / Math.sqrt(2 * Math.PI)
      return { ...cover, truth }
    })
    return compare(covers, YEARS, options.mode)
  })
  return score(regions)
}

/** Each region's cover starts at the 1-in-5 year of its first 30, and is complete at the 1-in-20. The truth is what each later year paid. */
export function tryRegions(regions: readonly Yearly[], options: { maxYears: number; mode: Mode }) {
  const years = [...(regions[0]?.keys() ?? [])].slice(30)
  const batches = years.map(year => {
    const covers = regions.map(totals => {
      const driest = [...totals.values()].slice(0, 30).sort((a, b) => a - b)
      const past = new Map([...totals].filter(([at]) => at < year && at >= year - options.maxYears))
      const cover = { past, trigger: Math.ceil(driest[5] ?? 0), exit: Math.floor(driest[1] ?? 0) }
      return { ...cover, truth: pay(cover, totals.get(year) ?? Number.NaN) }
    })
    return compare(covers, year, options.mode)
  })
  return score(batches)
}
