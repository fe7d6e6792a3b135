interface Range {
  low: bigint
  high: bigint
}

/** The values of a register that were counted: ranges in rising order, which do not touch. */
export type Counted = Range[]

/** Adds a rise of the register. @returns the part of it that was not counted before */
export function countOnce(counted: Counted, { low, high }: Range): bigint {
  const first = firstReaching(counted, low)
  const joined = { low, high }
  let fresh = high - low
  let end = first
  for (let range = counted[end]; range !== undefined && range.low <= high; range = counted[++end]) {
    fresh -= min(high, range.high) - max(low, range.low)
    joined.low = min(joined.low, range.low)
    joined.high = max(joined.high, range.high)
  }
  counted.splice(first, end - first, joined)
  return fresh
}

/** A binary search: the payee chooses how many ranges there are. */
function firstReaching(counted: Counted, value: bigint): number {
  let [start, end] = [0, counted.length]
  while (start < end) {
    const middle = Math.floor((start + end) / 2)
    if ((counted[middle]?.high ?? value) < value) start = middle + 1
    else end = middle
  }
  return start
}

const min = (a: bigint, b: bigint): bigint => (a < b ? a : b)
const max = (a: bigint, b: bigint): bigint => (a > b ? a : b)
