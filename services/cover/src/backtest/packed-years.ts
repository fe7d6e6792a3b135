/** The years of a report take 25 kB as objects and 3 kB packed, which decides whether 10,000 places fit into memory. */
import type { Report } from './report.ts'
import type { Payout, PhaseYear, YearResult } from './year-result.ts'

export interface PackedYears {
  /** Days, counts, and positions in the other lists. */
  numbers: Int32Array
  amounts: BigInt64Array | readonly bigint[]
  texts: readonly (string | null | undefined)[]
}

const NONE = -1

export function packYears(years: readonly YearResult[]): PackedYears {
  const numbers: number[] = []
  const amounts = new Map<bigint, number>()
  const texts = new Map<string | null | undefined, number>()
  const add = <T>(known: Map<T, number>, value: T) => {
    if (!known.has(value)) known.set(value, known.size)
    numbers.push(known.get(value) ?? NONE)
  }
  const addAmount = (amount: bigint | null) => (amount === null ? numbers.push(NONE) : add(amounts, amount))
  const addShared = ({ year, first, end, missingDays, reason, payout }: YearResult | PhaseYear) => {
    numbers.push(year, first, end, missingDays)
    add(texts, reason)
    addAmount(payout?.wad ?? null)
    addAmount(payout?.assets ?? null)
  }
  for (const result of years) {
    addShared(result)
    numbers.push(result.phases.length)
    for (const phase of result.phases) {
      addShared(phase)
      addAmount(phase.x)
      add(texts, phase.date)
    }
  }
  const list = [...amounts.keys()]
  const isShort = list.every(amount => BigInt.asIntN(64, amount) === amount)
  return {
    numbers: Int32Array.from(numbers),
    amounts: isShort ? BigInt64Array.from(list) : list,
    texts: [...texts.keys()],
  }
}

export function unpackYears({ numbers, amounts, texts }: PackedYears): YearResult[] {
  let at = 0
  const next = () => numbers[at++] ?? NONE
  const amount = () => {
    const position = next()
    return position === NONE ? null : (amounts[position] ?? null)
  }
  const payout = (): Payout | null => {
    const [wad, assets] = [amount(), amount()]
    return wad === null || assets === null ? null : { wad, assets }
  }
  const phase = (): PhaseYear => {
    const found = {
      year: next(),
      first: next(),
      end: next(),
      missingDays: next(),
      reason: texts[next()] ?? '',
      payout: payout(),
      x: amount(),
    }
    const date = texts[next()]
    return date === undefined ? found : { ...found, date }
  }
  const years: YearResult[] = []
  while (at < numbers.length) {
    const phases: PhaseYear[] = []
    years.push({
      year: next(),
      first: next(),
      end: next(),
      missingDays: next(),
      reason: texts[next()] ?? '',
      payout: payout(),
      phases,
    })
    for (let count = next(); count > 0; count--) phases.push(phase())
  }
  return years
}

/** Documents go through one report after the other, and ask for its years many times. */
let last: { packed: PackedYears; years: readonly YearResult[] } | null = null

/** A report that unpacks its years when somebody asks for them. */
export function withPackedYears(report: Omit<Report, 'years'>, packed: PackedYears): Report {
  return {
    ...report,
    get years() {
      if (last?.packed !== packed) last = { packed, years: unpackYears(packed) }
      return last.years
    },
  }
}
