/**
 * Measures how long things take to start, in processor time with all their processes. It needs Linux.
 * `node scripts/bench/start.ts [--beside CHECKOUT] [NAME …]` prints the named rows, and their ratio to another installed checkout.
 * The rows of the package read `dist`, so build that first: `node scripts/package.ts`.
 */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { document } from '../../test/services/cover/terms/fixture.ts'
import { killAll, listTree, readChildSeconds, readTreeSeconds } from '../processor-time.ts'
import { inTemporaryFolder } from './usage.ts'

interface Times {
  cpuSeconds: number
  wallSeconds: number
}

/** @param root a checkout @param cwd an empty folder */
type Measure = (root: string, cwd: string) => Promise<Times>

const SHORT_RUNS = 5

function readEndedSeconds(): number {
  const seconds = readChildSeconds()
  if (seconds === null) throw new Error('this benchmark reads /proc: run it on Linux')
  return seconds
}

/** The mean of so many runs of a program to its end. */
function time([program = '', ...args]: readonly string[], cwd: string, runs = 1): Times {
  const [began, before] = [performance.now(), readEndedSeconds()]
  for (let run = 0; run < runs; run++) execFileSync(program, args, { cwd, stdio: 'pipe' })
  return { cpuSeconds: (readEndedSeconds() - before) / runs, wallSeconds: (performance.now() - began) / 1_000 / runs }
}

/** The first run fills the cache of compiled modules. */
function timeShort(args: readonly string[], cwd: string): Times {
  time([process.execPath, ...args], cwd)
  return time([process.execPath, ...args], cwd, SHORT_RUNS)
}

/** Starts a `nexus up` that keeps running, and ends it after `work`, which begins when the command has printed `ready`. */
async function whileUp<T>(
  { root, cwd, args, ready }: { root: string; cwd: string; args: readonly string[]; ready: RegExp },
  work: (pid: number, printed: RegExpExecArray) => Promise<T>,
): Promise<T> {
  const child = spawn(process.execPath, [path.join(root, 'nexus'), 'up', ...args], { cwd })
  const { pid } = child
  if (pid === undefined) throw new Error(`${root}/nexus did not start`)
  const ended = once(child, 'close')
  const printed = Promise.withResolvers<RegExpExecArray>()
  let output = ''
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => {
      output += text
      const found = ready.exec(output)
      if (found) printed.resolve(found)
    })
  const found = await Promise.race([printed.promise, ended.then(() => undefined)])
  if (!found) throw new Error(`nexus up ${args.join(' ')} ended early:\n${output}`)
  try {
    return await work(pid, found)
  } finally {
    killAll(listTree(pid))
    await ended
  }
}

/** The seats and the payments of the guide's network. */
const GUIDE_FIELDS = {
  seats: [0, 1, 2, 3, 4, 5].map(n => ({ name: `Seat ${n}`, owner: `$SEAT${n}`, until: `2030-0${n + 1}-15` })),
  payments: {
    country: '$COUNTRY',
    connection: 'world/pawapay.json',
    purpose: 'Weather cover',
    rate: '129',
    funding: { premiums: '60000 nxUSD', bonds: '250000 nxUSD', gas: '1' },
    premiums: {
      offers: [],
      initiator: '$OFFICER',
      approver: '$MANAGER',
      sms: { gateway: 'world/sms.json', ask: '0800 720 600' },
    },
  },
}

const measureApply: Measure = (root, cwd) =>
  whileUp({ root, cwd, args: ['--world'], ready: /The practice world is ready/ }, async () => {
    const asAdmin = (line: string) =>
      time(['bash', '-c', `. world/env.sh; as ADMIN; ${line}`, path.join(root, 'nexus')], cwd)
    const where = '--site http://127.0.0.1:7410 --source open-meteo=$WEATHER --port 7400'
    asAdmin(`"$0" deploy init --organisation "Coast Mutual" --admin $ADMIN --token $TOKEN ${where}`)
    const file = path.join(cwd, 'network.json')
    writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), ...GUIDE_FIELDS }))
    asAdmin('fill network.json && "$0" deploy plan')
    return asAdmin('"$0" deploy apply --yes')
  })

const measurePlay: Measure = (root, cwd) => {
  const began = performance.now()
  const ready = /Play a season in your browser: (\S+)\n/
  return whileUp({ root, cwd, args: ['--play', '--dir', 'run'], ready }, async (pid, [, url]) => {
    const { ok, status } = await fetch(`${url}`)
    if (!ok) throw new Error(`${url} answered with status ${status}`)
    return { cpuSeconds: readTreeSeconds(pid), wallSeconds: (performance.now() - began) / 1_000 }
  })
}

const measureTour: Measure = async (root, cwd) =>
  time([process.execPath, path.join(root, 'nexus'), 'up', '--story', 'tour', '--dir', 'run'], cwd)

const packagedCommand = (root: string) => path.join(root, 'dist/services/cli/src/main.js')

/** To print its help, the command loads all that it runs with. */
const measureCommand: Measure = async (root, cwd) => timeShort([packagedCommand(root), 'pool', 'list', '--help'], cwd)

const measureQuote: Measure = async (root, cwd) => {
  writeFileSync(path.join(cwd, 'terms.json'), JSON.stringify(document()))
  return timeShort([packagedCommand(root), 'payout', 'quote', '--terms', 'terms.json', '--value', '6.4'], cwd)
}

const measureSdk: Measure = async (root, cwd) => timeShort([path.join(root, 'dist/services/lib/src/index.js')], cwd)

const ROWS: Record<string, [what: string, measure: Measure]> = {
  apply: ["Apply the guide's network for the first time, with pages built before", measureApply],
  play: ['Get the first page of `nexus up --play`, with pages built before', measurePlay],
  tour: ['Run the story of `npm start`, after the install', measureTour],
  command: ['Start `nexus pool` from the package', measureCommand],
  quote: ['Run `nexus payout quote` from the package', measureQuote],
  sdk: ['Import the SDK from the package, in a new process', measureSdk],
}

const inSeconds = (seconds: number) => `${seconds.toFixed(seconds < 2 ? 2 : 1)} s`
const describeTimes = ({ cpuSeconds, wallSeconds }: Times) =>
  `${inSeconds(wallSeconds)}, ${inSeconds(cpuSeconds)} of CPU`

const own = path.resolve(import.meta.dirname, '../..')

/** Fills the cache of built pages. */
async function buildPages(folder: string): Promise<void> {
  const { buildPlayControls, buildWebApplication } = await import('@nexus/practice/local/web-application')
  await buildWebApplication(path.join(folder, 'web'))
  await buildPlayControls(path.join(folder, 'controls'))
}

/** The rows of `npm run bench`. It builds the package and the pages first. */
export async function measureStarts(): Promise<[what: string, figure: string][]> {
  execFileSync(process.execPath, ['scripts/package.ts'], { cwd: own, stdio: 'inherit' })
  await inTemporaryFolder(buildPages)
  const rows: [string, string][] = []
  for (const [what, measure] of Object.values(ROWS))
    rows.push([what, describeTimes(await inTemporaryFolder(cwd => measure(own, cwd)))])
  return rows
}

if (import.meta.main) {
  const { values, positionals } = parseArgs({ options: { beside: { type: 'string' } }, allowPositionals: true })
  const { beside } = values
  for (const name of positionals.length > 0 ? positionals : Object.keys(ROWS)) {
    const [what, measure] = ROWS[name] ?? []
    if (!measure) throw new Error(`unknown row "${name}"; use one of: ${Object.keys(ROWS).join(', ')}`)
    if (measure === measureApply || measure === measurePlay) await inTemporaryFolder(buildPages)
    const times = await inTemporaryFolder(cwd => measure(own, cwd))
    console.log(`${what}: ${describeTimes(times)}`)
    if (!beside) continue
    const other = await inTemporaryFolder(cwd => measure(path.resolve(beside), cwd))
    console.log(`  ${beside}: ${describeTimes(other)}; ratio ${(times.cpuSeconds / other.cpuSeconds).toFixed(2)}`)
  }
}
