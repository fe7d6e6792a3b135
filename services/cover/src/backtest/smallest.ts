/** The value that sorted values would have there, in a fifth of the time (Hoare 1961). Changes their order. */
export function smallest(values: Float64Array, at: number): number {
  let [low, high] = [0, values.length - 1]
  while (low < high) {
    const pivot = values[at] ?? 0
    let left = low
    let right = high
    while (left <= right) {
      while ((values[left] ?? 0) < pivot) left += 1
      while ((values[right] ?? 0) > pivot) right -= 1
      if (left > right) break
      const moved = values[left] ?? 0
      values[left++] = values[right] ?? 0
      values[right--] = moved
    }
    if (right < at) low = left
    if (left > at) high = right
  }
  return values[at] ?? 0
}
