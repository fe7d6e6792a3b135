import { existsSync, statfsSync } from 'node:fs'
import type { Probe } from './endpoint.ts'
import { fault } from './fault.ts'
import { bad, type Finding, good, unknown } from './finding.ts'

/** Some months of packs, and room for a copy of the database. */
const MIN_FREE_BYTES = 1024 ** 3

export function checkFreeSpace(folders: readonly string[], minFreeBytes = MIN_FREE_BYTES): Finding {
  const free = folders.filter(existsSync).map(folder => {
    const { bavail, bsize } = statfsSync(folder)
    return { folder, bytes: bavail * bsize }
  })
  const [fullest] = free.sort((a, b) => a.bytes - b.bytes)
  if (!fullest) return unknown('disk', 'the folders of the service do not exist yet')
  const found = `${(fullest.bytes / 1024 ** 3).toFixed(1)} GiB are free at ${fullest.folder}`
  return fullest.bytes >= minFreeBytes
    ? good('disk', found)
    : fault('disk', { code: 'disk-low', subject: 'disk' }, found)
}

const MAX_CLOCK_DIFFERENCE_MS = 30_000

/** Compares the clock of this machine with those of the endpoints. Their answers have whole seconds, which is enough. */
export function checkClock(endpoints: readonly Probe[]): Finding {
  const ahead = endpoints.flatMap(endpoint => endpoint.aheadMs() ?? []).sort((a, b) => a - b)
  const middle = ahead[Math.floor(ahead.length / 2)]
  if (middle === undefined) return unknown('clock', 'no endpoint tells the time')
  const seconds = Math.round(Math.abs(middle) / 1000)
  if (Math.abs(middle) <= MAX_CLOCK_DIFFERENCE_MS) return good('clock', `right to ${Math.max(1, seconds)} s`)
  return bad(
    'clock',
    `this machine's clock is ${seconds} s ${middle > 0 ? 'behind' : 'ahead'}`,
    'Turn on time synchronisation, such as systemd-timesyncd or chrony.',
  )
}
