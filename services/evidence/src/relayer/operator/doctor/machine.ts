import { accessSync, constants, existsSync, statfsSync } from 'node:fs'
import path from 'node:path'
import { NexusError } from '@nexus/kit/errors'
import { bad, type Finding, good, unknown } from '@nexus/runtime/finding'
import { openKey, readPqSeed } from '@nexus/runtime/keystore'
import { requirePrivate } from '@nexus/runtime/private-file'
import type { RelayerConfig } from '../../config.ts'
import type { Probe } from './endpoint.ts'

/** Whether the keys open, nobody else can read them, and the relayer can write its data. */
export async function checkFiles({ operator, tls, databaseFile, storeDir }: RelayerConfig): Promise<Finding[]> {
  const findings: Finding[] = []
  const attempt = async (remedy: string, work: () => unknown) => {
    try {
      await work()
    } catch (error) {
      const text = error instanceof NexusError ? error.message : `${(error as Error).message}`
      findings.push(bad('files', text, remedy))
    }
  }
  const restrict = 'Let only the user of the relayer read the file: chmod 600 FILE.'
  await attempt('Put the key and its passphrase in place; nobody else may read the passphrase.', () =>
    openKey(operator),
  )
  await attempt('Put the key in place; nobody else may read it.', () => readPqSeed(operator.pqKeyFile))
  if (tls) await attempt(restrict, () => requirePrivate(tls.keyFile))
  for (const file of [databaseFile, storeDir])
    await attempt('Let the user of the relayer write there, and run this command as that user.', () => {
      let nearest = file
      while (!existsSync(nearest)) nearest = path.dirname(nearest)
      accessSync(nearest, constants.W_OK)
    })
  return findings.length > 0 ? findings : [good('files', 'the keys open, and only you can read them')]
}

/** Some months of packs, and room for a copy of the database. */
const MIN_FREE_BYTES = 1024 ** 3

export function checkDisk(
  { databaseFile, storeDir }: Pick<RelayerConfig, 'databaseFile' | 'storeDir'>,
  minFreeBytes = MIN_FREE_BYTES,
): Finding {
  const free = [path.dirname(databaseFile), storeDir].filter(existsSync).map(folder => {
    const { bavail, bsize } = statfsSync(folder)
    return { folder, bytes: bavail * bsize }
  })
  const [fullest] = free.sort((a, b) => a.bytes - b.bytes)
  if (!fullest) return unknown('disk', 'the folders of the relayer do not exist yet')
  const found = `${(fullest.bytes / 1024 ** 3).toFixed(1)} GiB are free at ${fullest.folder}`
  return fullest.bytes >= minFreeBytes
    ? good('disk', found)
    : bad(
        'disk',
        found,
        'Free some space or move the folder to a larger disk: with less than 64 MiB, the relayer accepts nothing.',
      )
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
