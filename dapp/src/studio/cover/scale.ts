export interface Scale {
  min: number
  max: number
  ticks: number[]
  /** The smallest move of a handle, and its decimals. */
  step: number
  decimals: number
}

/** Round ends around some values. It begins at 0 unless they lie close together, as air pressures do. */
export function createScale(values: readonly number[], indexDecimals: number): Scale {
  const [low, high] = [Math.min(...values), Math.max(...values)]
  const from = low >= 0 && low < 0.7 * high ? 0 : low - (high - low) / 5
  const span = high - from || 1
  const power = 10 ** Math.floor(Math.log10(span / 5))
  const tick = Math.max(power * ([1, 2, 5].find(times => times * power * 7 >= span) ?? 10), 10 ** -indexDecimals)
  const [first, last] = [Math.floor(from / tick), Math.floor(high / tick) + 1]
  const exponent = Math.max(Math.floor(Math.log10(span / 100)), -indexDecimals)
  return {
    min: first * tick,
    max: last * tick,
    ticks: Array.from({ length: last - first + 1 }, (_, n) => (first + n) * tick),
    step: 10 ** exponent,
    decimals: Math.max(0, -exponent),
  }
}

/** From 0 at the top to 1 at the bottom. */
export const fromTop = ({ min, max }: Scale, value: number): number => (max - value) / (max - min)
