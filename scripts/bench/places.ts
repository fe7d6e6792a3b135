/**
 * Time and memory of the guide's maize cover at many places, with 40 years of daily rain from a mirror on this machine.
 * `node scripts/bench/places.ts [PLACES] [FOLDER]`. A folder that is given keeps the files.
 */
import { once } from 'node:events'
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { parentPort, Worker } from 'node:worker_threads'
import { listWards, serveRain, wardsTable } from '../../test/support/many-places.ts'
import { describeUsage, inTemporaryFolder, usageOf } from './usage.ts'

async function measure(places: number, folder: string): Promise<void> {
  const at = (name: string) => path.join(folder, name)
  const run = (command: string, ...options: string[]) => {
    const usage = usageOf(['services/cli/src/main.ts', 'cover', command, at('wards.json'), ...options], folder)
    console.log(`cover ${command}, ${places} places: ${describeUsage(usage)}`)
  }
  mkdirSync(folder, { recursive: true })
  writeFileSync(at('places.csv'), wardsTable(listWards(places)))
  Object.assign(process.env, { NEXUS_LOCAL_RATE_LIMIT: 'off', NEXUS_DOWNLOAD_CACHE: 'off' })
  // Commands block this thread.
  const mirror = new Worker(new URL(import.meta.url))
  const [url] = await once(mirror, 'message')
  mirror.unref()
  const source = ['--source', 'open-meteo', '--mirror', url]
  run('new', '--template', 'examples/maize/term-sheet.json', '--places', at('places.csv'), ...source)
  const year = new Date().getUTCFullYear() + 1
  const sale = `--year ${year} --starts-at ${year}-02-01 --asset nxUSD --manager 0x${'1'.repeat(40)}`
  run('pool', ...sale.split(' '), '--out', at('pool.json'))
  const pools = readdirSync(folder).filter(name => name.startsWith('pool'))
  const offers = pools.reduce((sum, name) => sum + JSON.parse(readFileSync(at(name), 'utf8')).offers.length, 0)
  const megabytes = Math.round(statSync(at('wards.csv')).size / 2 ** 20)
  console.log(`${offers} offers in ${pools.length} pool files, from a history of ${megabytes} MB`)
}

if (parentPort) parentPort.postMessage((await serveRain()).url)
else {
  const [places = '300', folder] = process.argv.slice(2)
  await (folder ? measure(Number(places), folder) : inTemporaryFolder(own => measure(Number(places), own)))
}
