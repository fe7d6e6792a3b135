/** Prices seeded daily weather by the product's method, and compares that with the true expected loss. */
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { type Basis, planRegion, priceRegion } from '../../services/cover/src/pricing/method.ts'
import { measurePlans, summarisePhase } from '../../services/cover/src/pricing/phase-past.ts'
import { clamp, mean, sumNumbers, variance } from '../../services/cover/src/pricing/statistics.ts'
import type { PhaseWeather } from '../../services/cover/src/pricing/weather.ts'
import { readWritten } from '../../services/cover/src/sheet/fit-history.ts'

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

const DAYS = 60

/** @param wetness the logarithm of a factor, of which half makes rain heavier and half more frequent */
export function drawRain(normal: () => number, wetness: number): Float64Array {
  let front = normal()
  return new Float64Array(DAYS).map(() => {
    front = 0.5 * front + 0.866 * normal()
    return front + wetness / 2 < 0.25 ? 0 : Math.round(80 * Math.exp(wetness / 2 + 0.7 * normal())) / 10
  })
}

/** In °C, read to a tenth. Hot days follow each other. */
export function drawHeat(normal: () => number, warming: number): Float64Array {
  let front = normal()
  return new Float64Array(DAYS).map(() => {
    front = 0.6 * front + 0.8 * normal()
    return Math.round(10 * (32 + warming + 2.5 * front)) / 10
  })
}

function longestDrySpell(days: Float64Array): number {
  let [run, longest] = [0, 0]
  for (const mm of days) {
    run = mm < 1 ? run + 1 : 0
    longest = Math.max(longest, run)
  }
  return longest
}

/** `spread` is how much years differ, beyond the chance of their days. */
const RAIN = { unit: 'mm', draw: drawRain, spread: 0.15 }
const HEAT = { unit: '°C', draw: drawHeat, spread: 0.7 }
const countHot = (days: Float64Array) => days.filter(degrees => degrees >= 35).length

/** Each begins to pay about once in 5 years, and pays all once in 20. */
const COVERS = {
  drought: { ...RAIN, index: sumNumbers, trigger: 185, exit: 135 },
  'dry spell': { ...RAIN, index: longestDrySpell, trigger: 13, exit: 19 },
  downpour: { ...RAIN, index: (days: Float64Array) => Math.max(...days), trigger: 42, exit: 60 },
  heat: { ...HEAT, index: countHot, trigger: 12, exit: 18 },
  'heat in whole degrees': {
    ...HEAT,
    draw: (normal: () => number, warming: number) => drawHeat(normal, warming).map(Math.floor),
    index: countHot,
    trigger: 12,
    exit: 18,
  },
}

export interface Trial {
  cover: keyof typeof COVERS
  /** In °C, or as the logarithm of a factor on rain. */
  perDecade: number
  places: number
  /** Independent histories. */
  runs: number
  seed: number
  years?: number
  /** One day in 20 is lost. */
  losesDays?: boolean
}

const TRUE_SEASONS = 20_000
const truths = new Map<string, number>()

/** Prices and burning costs as multiples of the truth: their mean, its standard error, and the root mean square error of a single one. */
export async function trySeeded({ cover, perDecade, places, runs, seed, years: count = 40, losesDays }: Trial) {
  const { unit, draw, spread, index, trigger, exit } = COVERS[cover]
  const pay = (days: Float64Array) => clamp((index(days) - trigger) / (exit - trigger), 0, 1)
  // In a region, the places have three climates.
  const climates = Array.from({ length: places }, (_, n) => (((n + 1) % 3) - 1) * 0.5 * spread)
  const truth = climates.map(climate => {
    const [key, normal] = [`${cover} ${climate}`, seededNormal(1_000)]
    const season = () => pay(draw(normal, climate + spread * normal()))
    truths.set(key, truths.get(key) ?? mean(Array.from({ length: TRUE_SEASONS }, season)))
    return Number(truths.get(key))
  })
  const written = {
    name: cover,
    station: 'seeded',
    season: '06-01..07-30',
    limit: '100 USD',
    pays: `${trigger}: 0 %, ${exit}: 100 %`,
  }
  const design = readWritten(loadCatalogue(), written)
  const years = Array.from({ length: count }, (_, n) => 2030 - count + n)
  const basis: Basis = { year: 2030, before: null, detrend: undefined, kind: undefined, shifts: [], settings: {} }
  const [normal, luck] = [seededNormal(seed), seededNormal(-seed)]
  const lose = (days: Float64Array) => (losesDays ? days.map(value => (luck() > 1.645 ? Number.NaN : value)) : days)
  const toWeather = (seasons: Float64Array[]): PhaseWeather => ({
    years,
    tracks: [{ name: '', unit, bounds: { min: 0, max: Infinity }, seasons: seasons.map(lose) }],
    canFill: true,
    canMove: true,
    hasEvents: false,
    measure: async ([track]) =>
      (track?.seasons ?? []).map(days => Math.round(10 * index(days.map(x => Math.round(1e4 * x) / 1e4)))),
  })
  const [technical, burn]: [number[][], number[][]] = [[], []]
  for (let run = 0; run < runs; run++) {
    const shared = years.map(year => (perDecade * (year - basis.year)) / 10 + spread * normal())
    const seasons = climates.map(climate => shared.map(anomaly => draw(normal, climate + anomaly)))
    const region = await Promise.all(
      seasons.map(toWeather).map(async weather => ({ design, weather, phases: [await summarisePhase(weather)] })),
    )
    const plans = planRegion(region, basis)
    const measured = region.map(async (place, n) => {
      const [moved = []] = await measurePlans([place.weather], plans.slice(n, n + 1))
      return { ...place, moves: plans[n]?.moves ?? [], moved }
    })
    technical.push(priceRegion(await Promise.all(measured), basis).map(one => Number(one?.estimate.expectedLoss)))
    burn.push(seasons.map(own => mean(own.map(pay))))
  }
  const score = (prices: number[][]) => ({
    ratio: mean(prices.flat()) / mean(truth),
    ratioError: Math.sqrt(variance(prices.map(mean)) / runs) / mean(truth),
    error: Math.sqrt(mean(prices.flatMap(run => run.map((price, n) => (price - Number(truth[n])) ** 2)))) / mean(truth),
  })
  return { truth: mean(truth), technical: score(technical), burn: score(burn) }
}
