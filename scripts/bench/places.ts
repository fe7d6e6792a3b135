/**
 * Time and memory of the guide's maize cover at many places, with 40 years of daily rain from a mirror on this machine.
 * `node scripts/bench/places.ts [PLACES] [FOLDER]`. A folder that is given keeps the files.
 */
import { once } from 'node:events'
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { parentPort, Worker } from 'node:worker_threads'
import { listWards, serveRain, wardsTable } from '../../test/support/many-places.ts'
import { OWN_CHECKOUT } from './row.ts'
import { describeUsage, inTemporaryFolder, type Usage, usageOf } from './usage.ts'

export async function measurePlaces(
  places: number,
  folder: string,
  checkout = OWN_CHECKOUT,
): Promise<{ new: Usage; pool: Usage }> {
  const at = (name: string) => path.join(folder, name)
  const settings = { NEXUS_LOCAL_RATE_LIMIT: 'off', NEXUS_DOWNLOAD_CACHE: 'off' }
  const run = (command: string, ...options: string[]) =>
    usageOf(
      [path.join(checkout, 'services/cli/src/main.ts'), 'cover', command, at('wards.json'), ...options],
      folder,
      settings,
    )
  mkdirSync(folder, { recursive: true })
  writeFileSync(at('places.csv'), wardsTable(listWards(places)))
  // Commands block this thread.
  const mirror = new Worker(new URL(import.meta.url))
  const [url] = await once(mirror, 'message')
  mirror.unref()
  const source = ['--source', 'open-meteo', '--mirror', url]
  const designing = run('new', '--template', 'examples/maize/term-sheet.json', '--places', at('places.csv'), ...source)
  const year = new Date().getUTCFullYear() + 1
  const sale = `--year ${year} --starts-at ${year}-02-01 --asset nxUSD --manager 0x${'1'.repeat(40)}`
  const selling = run('pool', ...sale.split(' '), '--out', at('pool.json'))
  const pools = readdirSync(folder).filter(name => name.startsWith('pool'))
  const offers = pools.reduce((sum, name) => sum + JSON.parse(readFileSync(at(name), 'utf8')).offers.length, 0)
  if (offers !== places) throw new Error(`only ${offers} of ${places} places have an offer`)
  await mirror.terminate()
  return { new: designing, pool: selling }
}

if (parentPort) parentPort.postMessage((await serveRain()).url)
else if (import.meta.main) {
  const [places = '300', folder] = process.argv.slice(2)
  const measure = (own: string) => measurePlaces(Number(places), own)
  const used = await (folder ? measure(folder) : inTemporaryFolder(measure))
  for (const [command, usage] of Object.entries(used))
    console.log(`cover ${command}, ${places} places: ${describeUsage(usage)}`)
}
