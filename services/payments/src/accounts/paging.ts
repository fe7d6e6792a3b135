import { setImmediate } from 'node:timers/promises'

export const PAGE = 1_000

/** Reads a table in pages of `PAGE` rows. Between two, the desk serves others. @param read the rows after this one */
export async function* inPages<T>(read: (last: T | undefined) => T[]): AsyncGenerator<T[]> {
  for (let rows = read(undefined); rows.length > 0; rows = read(rows.at(-1))) {
    yield rows
    if (rows.length < PAGE) return
    await setImmediate()
  }
}

export function inSlices<T>(all: readonly T[]): AsyncGenerator<T[]> {
  let pages = 0
  return inPages(() => all.slice(pages * PAGE, ++pages * PAGE))
}
