/** Below this share of its area, a mean can be far from that of the district. */
export const MIN_AREA_SHARE = 0.9
const MAX_NAMED = 5

/** The times at which many cells of a district had no value. */
export class PartialMeans {
  readonly #byName = new Map<string, { times: Set<string>; worst: { time: string; share: number } }>()

  add(name: string, time: string, share: number): void {
    const known = this.#byName.get(name) ?? { times: new Set<string>(), worst: { time, share } }
    known.times.add(time)
    if (share < known.worst.share) known.worst = { time, share }
    this.#byName.set(name, known)
  }

  /** The worst districts first. */
  get notes(): string[] {
    const all = [...this.#byName].sort(([, a], [, b]) => a.worst.share - b.worst.share)
    const notes = all.slice(0, MAX_NAMED).map(([name, { times, worst }]) => {
      const more = times.size > 1 ? ` It lacks cells at ${times.size} times in all.` : ''
      return `The mean of ${name} for ${worst.time} is of only ${Math.round(100 * worst.share)} % of its area: the other cells have no value.${more}`
    })
    return all.length > MAX_NAMED ? [...notes, `${all.length - MAX_NAMED} more districts lack cells.`] : notes
  }
}
