/** What commands add to a long run over places: progress, a bound on memory, and checkpoints. */
import { openCheckpoint } from '@nexus/cover/backtest/node/checkpoint'
import { withCheckpoint } from '@nexus/cover/backtest/node/resume'
import type { OnPlace, Study } from '@nexus/cover/backtest/study'
import { printable } from '@nexus/kit/printable'
import { limitHeapGrowth } from '@nexus/runtime/process/heap-growth'

/** A log gets a line for every so many places. */
const LOG_STEP = 100
/** With the results of so many places, the heap would grow to a gigabyte. A fetch keeps none. */
const LEAN_PLACES = 500

/** Shows progress: on a terminal in one line, and in a log now and then. With `json`, a log gets only the error. */
export async function overPlaces<T>(
  verb: 'Fetching' | 'Pricing',
  { json }: { json?: boolean | undefined },
  work: (onPlace: OnPlace) => Promise<T>,
): Promise<T> {
  const { stderr } = process
  let [pass, last] = [1, -1]
  const onPlace: OnPlace = (name, n, all) => {
    if (verb === 'Pricing' && all >= LEAN_PLACES) limitHeapGrowth()
    if (n <= last) pass++
    const text = `${verb}${pass > 1 ? `, pass ${pass}:` : ''} ${n + 1} of ${all}: ${printable(name)}`
    if (stderr.isTTY) stderr.write(`\r\u001b[K${text.slice(0, (stderr.columns || 80) - 1)}`)
    else if (!json && all > LOG_STEP && (last < 0 || (n + 1) % LOG_STEP === 0)) stderr.write(`${text}\n`)
    last = n
  }
  return work(onPlace).finally(() => stderr.isTTY && stderr.write('\r\u001b[K'))
}

/** The study saves its results beside its design, until `removeCheckpoints`. */
export const resumable = (study: Study): Study =>
  study.design.file === null ? study : withCheckpoint(study, openCheckpoint(study.design.file))

/** @param files designs and histories */
export function removeCheckpoints(files: readonly (string | null)[]): void {
  for (const file of files) if (file !== null) openCheckpoint(file).remove()
}
