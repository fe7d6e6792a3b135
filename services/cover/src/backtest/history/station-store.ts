/** Sorts the rows of a table by station in batches, so that a table can be in any order, and larger than the memory. */

/** Keeps the sorted batches: in memory, or in a file. */
export interface BatchStore {
  /** Takes a copy. @returns its position */
  append(bytes: Uint8Array): number
  /** The parts at these positions. @param extents position and length of each, in turn */
  read(extents: readonly number[]): Uint8Array[]
}

export function memoryStore(): BatchStore {
  const batches: { position: number; bytes: Uint8Array }[] = []
  let size = 0
  return {
    append(bytes) {
      const position = size
      batches.push({ position, bytes: bytes.slice() })
      size += bytes.length
      return position
    },
    read: extents =>
      Array.from({ length: extents.length / 2 }, (_, n) => {
        const [at = 0, length = 0] = extents.slice(2 * n, 2 * n + 2)
        const batch = batches.findLast(({ position }) => position <= at)
        if (batch === undefined) throw new RangeError(`no batch at ${at}`)
        // a copy: a view would take its whole batch along to a thread
        return batch.bytes.slice(at - batch.position, at - batch.position + length)
      }),
  }
}

/** In a table by date, 10,000 stations then have some 80 rows each in a batch. */
const BATCH_BYTES = 16 * 1024 * 1024
const FIRST_BYTES = 65_536
/** Shorter runs are copied faster byte by byte than through a view. */
const SHORT_RUN = 64

export class StationSorter {
  /** For each station, where its rows are in the store. */
  readonly #extents: number[][] = []
  readonly #store: BatchStore
  readonly #batchBytes: number
  #bytes = new Uint8Array(0)
  #sorted = new Uint8Array(0)
  #length = 0
  /** Station and end of each run of rows, in turn. */
  #runs = new Int32Array(0)
  #runsLength = 0

  constructor(store: BatchStore, batchBytes = BATCH_BYTES) {
    this.#store = store
    this.#batchBytes = batchBytes
  }

  /** Adds whole rows. @param station from 0 */
  add(station: number, bytes: Uint8Array, from: number, to: number): void {
    if (this.#length + to - from > this.#bytes.length) this.#makeRoom(to - from)
    copy(bytes, from, to, this.#bytes, this.#length)
    this.#length += to - from
    if (this.#runsLength === this.#runs.length) {
      const runs = new Int32Array(Math.max(1024, 2 * this.#runsLength))
      runs.set(this.#runs)
      this.#runs = runs
    }
    this.#runs[this.#runsLength++] = station
    this.#runs[this.#runsLength++] = this.#length
    while (this.#extents.length <= station) this.#extents.push([])
  }

  /** @returns for each station, the extents of its rows in the store, in their order */
  end(): readonly (readonly number[])[] {
    this.#flush()
    return this.#extents
  }

  #makeRoom(more: number): void {
    if (this.#length + more > this.#batchBytes) this.#flush()
    if (this.#length + more <= this.#bytes.length) return
    const grown = Math.min(this.#batchBytes, Math.max(FIRST_BYTES, 4 * this.#bytes.length))
    const bytes = new Uint8Array(Math.max(this.#length + more, grown))
    bytes.set(this.#bytes.subarray(0, this.#length))
    this.#bytes = bytes
  }

  /** A counting sort, which keeps the order within each station. */
  #flush(): void {
    const [runs, count, bytes] = [this.#runs, this.#runsLength, this.#bytes]
    if (count === 0) return
    const starts = new Int32Array(this.#extents.length + 1)
    let isSorted = true
    for (let n = 0, from = 0, last = 0; n < count; n += 2) {
      const station = runs[n] ?? 0
      const to = runs[n + 1] ?? 0
      starts[station + 1] = (starts[station + 1] ?? 0) + to - from
      isSorted &&= station >= last
      from = to
      last = station
    }
    for (let station = 1; station < starts.length; station++)
      starts[station] = (starts[station] ?? 0) + (starts[station - 1] ?? 0)
    if (!isSorted) this.#scatter(starts.slice())
    const position = this.#store.append((isSorted ? bytes : this.#sorted).subarray(0, this.#length))
    for (const [station, extents] of this.#extents.entries()) {
      const [from = 0, to = 0] = [starts[station], starts[station + 1]]
      if (to > from) extents.push(position + from, to - from)
    }
    this.#length = 0
    this.#runsLength = 0
  }

  /** @param next where the next row of each station goes */
  #scatter(next: Int32Array): void {
    if (this.#sorted.length < this.#bytes.length) this.#sorted = new Uint8Array(this.#bytes.length)
    const [runs, count, bytes, sorted] = [this.#runs, this.#runsLength, this.#bytes, this.#sorted]
    for (let n = 0, from = 0; n < count; n += 2) {
      const station = runs[n] ?? 0
      const to = runs[n + 1] ?? 0
      const at = next[station] ?? 0
      copy(bytes, from, to, sorted, at)
      next[station] = at + to - from
      from = to
    }
  }
}

function copy(source: Uint8Array, from: number, to: number, target: Uint8Array, at: number): void {
  if (to - from > SHORT_RUN) target.set(source.subarray(from, to), at)
  else for (let n = from; n < to; n++) target[at++] = source[n] ?? 0
}
