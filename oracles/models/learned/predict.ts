/** A leaf's value, or a split. Values below the threshold go left. */
export type Tree = number | readonly [feature: number, threshold: number, left: Tree, right: Tree]

const float64 = (x: number): number => x
const float32 = (x: number): number => Math.fround(x)

/** Libraries differ in the precision of each step, and in the side that takes a value at the threshold. */
export const ARITHMETICS = {
  float64: { feature: float64, stored: float64, equalGoesLeft: true },
  'float32-features': { feature: float32, stored: float64, equalGoesLeft: true },
  xgboost: { feature: float32, stored: float32, equalGoesLeft: false },
} as const

export interface Predictor {
  arithmetic: keyof typeof ARITHMETICS
  intercept: number
  /** One for each feature, or none. */
  weights: readonly number[]
  trees: readonly Tree[]
}

/** Adds the intercept, the weighted features and each tree's leaf, in this order. IEEE 754 defines every step, so all machines agree. */
export function predict({ arithmetic, intercept, weights, trees }: Predictor, features: readonly number[]): number {
  const { feature, stored, equalGoesLeft } = ARITHMETICS[arithmetic]
  const valueAt = (n: number) => feature(features[n] ?? Number.NaN)
  const findLeaf = (tree: Tree): number => {
    if (typeof tree === 'number') return tree
    const [n, threshold, left, right] = tree
    const goesLeft = equalGoesLeft ? valueAt(n) <= stored(threshold) : valueAt(n) < stored(threshold)
    return findLeaf(goesLeft ? left : right)
  }
  const terms = [...weights.map((weight, n) => weight * valueAt(n)), ...trees.map(findLeaf)]
  return terms.reduce((sum, term) => stored(sum + stored(term)), stored(intercept))
}
