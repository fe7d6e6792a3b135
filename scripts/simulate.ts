/**
 * `npm run simulate -- [maize|delta] 1-30 [--size 30,5000] [--troubles kill,lie] [--year 2028] [--phase 3] [--short] [--until STEP] [--jobs 2] [--again] [--hold] [--record]` runs a reference programme for each seed.
 * It skips the runs that have passed with the same sources. test/reference/README.md has more.
 */
import { hash } from 'node:crypto'
import { once } from 'node:events'
import { existsSync, globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { delta } from '../test/reference/delta/programme.ts'
import { type OldFault, type Programme, type RunOptions, runProgramme } from '../test/reference/engine/run.ts'
import { type Choice, YEARS } from '../test/reference/engine/troubles.ts'
import type { World } from '../test/reference/engine/world.ts'
import { maize } from '../test/reference/maize/programme.ts'
import { installedPackage } from '../test/support/installed.ts'
import { writeBenchmarks } from './bench/docs.ts'
import { recordProgramme } from './bench/programme.ts'

const { values, positionals } = parseArgs({
  options: {
    size: { type: 'string' },
    troubles: { type: 'string' },
    year: { type: 'string' },
    phase: { type: 'string' },
    short: { type: 'boolean' },
    until: { type: 'string' },
    jobs: { type: 'string', default: '1' },
    again: { type: 'boolean' },
    record: { type: 'boolean' },
    hold: { type: 'boolean' },
  },
  allowPositionals: true,
})

function refuse(message: string): never {
  console.error(message)
  process.exit(2)
}

const withRunner = <W extends World>(one: Programme<W>) => ({
  ...one,
  run: (seed: number, options: RunOptions) => runProgramme(one, seed, options),
})
const programme = positionals.includes(delta.name) ? withRunner(delta) : withRunner(maize)
const { steps, oldFaults, kinds: KINDS } = programme

const size = values.size?.split(',').map(Number) ?? programme.smallSize
const defaultYear = values.short ? YEARS[0] : undefined
const year = values.year === undefined ? defaultYear : Number(values.year)
const phase = values.phase === undefined ? undefined : Number(values.phase) - 1
const troubleSets =
  values.troubles === 'each' ? KINDS.map(kind => [kind]) : [values.troubles?.split(',').filter(kind => kind !== 'none')]

const runs = positionals
  .filter(word => word !== programme.name)
  .flatMap((range): (() => Promise<void>)[] => {
    const faults = Object.entries(oldFaults).filter(([name]) => [name, 'old-faults'].includes(range))
    if (faults.length > 0) return faults.map(one => () => putBack(...one))
    const [, first, last = first] =
      /^(\d+)(?:-(\d+))?$/.exec(range) ?? refuse(`invalid seed "${range}": expected 7, 1-30 or old-faults`)
    const seeds = Array.from({ length: Number(last) - Number(first) + 1 }, (_, n) => Number(first) + n)
    return seeds.flatMap(seed => troubleSets.map(kinds => () => runSeed(seed, { kinds, year, phase })))
  })
if (runs.length === 0) refuse('name the seeds, such as 1-30')
try {
  programme.createSchedule(1, size)
} catch (error) {
  refuse(`invalid size "${size}": ${error instanceof Error ? error.message : error}`)
}
if (!/^[1-9]\d*$/.test(values.jobs)) refuse(`invalid --jobs "${values.jobs}": expected a number of runs at once`)
if (year !== undefined && !YEARS.some(one => one === year))
  refuse(`invalid --year "${values.year}": expected ${YEARS.join(' or ')}`)
if (phase !== undefined && ![0, 1, 2].includes(phase)) refuse(`invalid --phase "${values.phase}": expected 1, 2 or 3`)
for (const kind of troubleSets.flatMap(kinds => kinds ?? []))
  if (!KINDS.some(one => one === kind))
    refuse(`unknown trouble "${kind}": expected none, each, or some of ${KINDS.join(', ')}`)
if (values.until !== undefined && !steps.some(([name]) => name === values.until))
  refuse(`unknown step "${values.until}": expected one of ${steps.map(([name]) => `"${name}"`).join(', ')}`)
if ((values.until !== undefined || values.short) && values.record)
  refuse('--record needs a whole run: leave out --until and --short')
if (programme.name !== maize.name && values.record) refuse('--record keeps only the figures of maize')

const sources = [installedPackage().tarball, ...globSync('test/reference/*/*.{ts,mjs}').sort()]
const folder = `.nexus/simulate/${hash('sha256', Buffer.concat(sources.map(file => readFileSync(file)))).slice(0, 12)}`
mkdirSync(folder, { recursive: true })
const total = runs.length
let failed = 0
const toRecord: { seed: number; file: string }[] = []

const options: RunOptions = {
  until: values.until,
  isShort: values.short,
  onStep(name, seconds) {
    if (total === 1) console.log(`${`${seconds}`.padStart(5)} s  ${name}`)
  },
  ...(values.hold && { onFailure: hold }),
}

async function hold({ network, schedule }: World, cause: unknown): Promise<void> {
  console.log(`${cause}\nSeed ${schedule.seed} still runs in ${network.file('')}. Go on with: kill -HUP ${process.pid}`)
  await once(process, 'SIGHUP')
}

async function putBack(name: string, { seed, troubles, patches, caughtAt, because }: OldFault): Promise<void> {
  const code = globSync(`${installedPackage().modules}/nexus/dist/code/*.js`).map(file => readFileSync(file, 'utf8'))
  for (const [text] of patches) {
    const count = code.join('\n').split(text).length - 1
    if (count !== 1) throw new Error(`${name}: the package has "${text}" ${count} times: update old-faults.ts`)
  }
  const run = programme.run(seed, { ...options, choice: { kinds: troubles }, patches, until: caughtAt })
  const message = await run.then(() => 'the run passed', String)
  if (!message.includes(`failed at "${caughtAt}"`) || !because.test(message))
    throw new Error(`${name} was not caught at "${caughtAt}": ${message}`)
  console.log(`✔ ${name} is caught: ${message.split('\n')[0]}`)
}

async function runSeed(seed: number, choice: Choice): Promise<void> {
  const variant = hash('sha256', JSON.stringify([choice, values.until, values.short])).slice(0, 8)
  const file = `${folder}/${programme.name}-${size.join('x')}-seed-${seed}-${variant}.json`
  if (existsSync(file) && !values.again)
    console.log(`✔ seed ${seed} has passed before${choice.kinds?.length ? `: ${choice.kinds.join(', ')}` : ''}`)
  else {
    const figures = await programme.run(seed, { ...options, size, choice })
    writeFileSync(file, JSON.stringify(figures, null, 2))
    console.log(`✔ seed ${seed} (${figures.seconds} s): ${figures.struck.join(', ') || 'no troubles'}`)
    for (const loss of figures.losses) console.log(`  loss: ${loss}`)
    if (total === 1) printCosts(figures)
  }
  if (values.record) toRecord.push({ seed, file })
}

function printCosts({
  processes,
  perFarmerAndSeason: { gas, requests },
}: Awaited<ReturnType<typeof runProgramme>>): void {
  console.table(Object.fromEntries(processes.map(({ name, ...usage }) => [name, usage])))
  console.log(
    `For each insured person and season, with all fixed costs: ${Math.round(gas)} gas, ${requests.toFixed(2)} requests`,
  )
}

function report(error: unknown): void {
  failed++
  console.log(`✘ ${error instanceof Error ? error.message : error}`)
}

await Promise.all(
  Array.from({ length: Number(values.jobs) }, async () => {
    for (let run = runs.shift(); run; run = runs.shift()) await run().catch(report)
  }),
)
const [districts = 0, farmers = 0] = size
// Only now: the manual is part of the package, which would be packed again.
for (const { seed, file } of toRecord)
  recordProgramme({ seed, districts, farmers }, JSON.parse(readFileSync(file, 'utf8')))
if (toRecord.length > 0) writeBenchmarks()
console.log(`${total - failed} passed, ${failed} failed. The figures of each run are in ${folder}`)
process.exit(failed === 0 ? 0 : 1)
