/**
 * Times a newcomer's first minutes with the committed HEAD, and writes them into docs/reference/benchmarks.md:
 * `node scripts/bench/first-run.ts [--beside COMMIT] [--print]`. Each run has a new folder, an empty home and an empty npm cache.
 * The times of `--beside` are only printed.
 */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, existsSync, globSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { type FirstRun, writeBenchmarks } from './docs.ts'
import { describeMachine, requireQuiet } from './machine.ts'

const { values } = parseArgs({ options: { beside: { type: 'string' }, print: { type: 'boolean' } } })
const PAYOUT = /✓ nobody disputes/
const LINK = /Play a season in your browser: (\S+)\n/
const { PATH } = process.env
const scratch = mkdtempSync(path.join(tmpdir(), 'nexus-first-run-'))
process.once('exit', () => rmSync(scratch, { recursive: true, force: true }))

interface Machine {
  cwd: string
  env: NodeJS.ProcessEnv
}

/** @param commit is checked out in the folder; without it, the folder is empty */
function openMachine(commit?: string): Machine {
  const home = mkdtempSync(path.join(scratch, 'home-'))
  const [cwd, settings] = [path.join(home, 'nexus'), path.join(homedir(), '.npmrc')]
  if (existsSync(settings)) cpSync(settings, path.join(home, '.npmrc'))
  mkdirSync(cwd)
  if (commit) {
    const hash = execFileSync('git', ['rev-parse', commit], { encoding: 'utf8' }).trim()
    execFileSync('git', ['clone', '--quiet', '--no-checkout', '.', cwd])
    execFileSync('git', ['checkout', '--quiet', hash], { cwd })
  }
  return { cwd, env: { HOME: home, PATH, LANG: 'C.UTF-8' } }
}

/** Seconds until the first payout, and until the command ends or its page answers. */
async function time(machine: Machine, command: string): Promise<{ payout: number; ready: number }> {
  if (!values.print) await requireQuiet()
  const began = performance.now()
  const elapsed = () => Math.round((performance.now() - began) / 1_000)
  const child = spawn('sh', ['-c', command], { ...machine, stdio: ['ignore', 'pipe', 'pipe'], detached: true })
  const ended = once(child, 'close')
  const link = Promise.withResolvers<string>()
  let [output, payout] = ['', 0]
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => {
      output += text
      if (PAYOUT.test(output)) payout ||= elapsed()
      const [, url] = LINK.exec(output) ?? []
      if (url) link.resolve(url)
    })
  const url = await Promise.race([link.promise, ended.then(() => undefined)])
  const isRight = url
    ? (await fetch(url)).ok && (await fetch(`${url}/play/season`)).ok
    : child.exitCode === 0 && payout > 0
  const ready = elapsed()
  if (url && child.pid) process.kill(-child.pid, 'SIGKILL')
  await ended
  if (!isRight) throw new Error(`${command} failed:\n${output}`)
  console.error(`${output}\n${command}: ${ready} s`)
  return { payout, ready }
}

const inSeconds = (...figures: number[]) => figures.map(figure => `${figure} s`)
const rows: FirstRun['rows'] = []

const clone = openMachine('HEAD')
const play = await time(clone, './nexus up --play')
execFileSync('npm', ['pack', '--pack-destination', scratch], { ...clone, stdio: 'pipe' })
const [tarball = ''] = globSync(path.join(scratch, '*.tgz'))
function install(): Machine {
  const machine = openMachine()
  writeFileSync(path.join(machine.cwd, 'package.json'), '{}')
  execFileSync('npm', ['install', tarball], { ...machine, stdio: 'pipe' })
  return machine
}
const installedPlay = await time(install(), 'npx nexus up --play')
const installedTour = await time(install(), 'npx nexus up --story tour')
const start = await time(openMachine('HEAD'), 'npm start')
rows.push(['A clone', ...inSeconds(start.payout, start.ready, play.ready)])
rows.push(['The installed package', ...inSeconds(installedTour.payout, installedTour.ready, installedPlay.ready)])
if (values.beside) {
  const { payout, ready } = await time(openMachine(values.beside), 'npm start')
  console.log([`A clone of ${values.beside}, for comparison`, ...inSeconds(payout, ready)].join(' | '))
}

for (const row of rows) console.log(row.join(' | '))
if (!values.print) {
  const conditions = `The times are from one run on a quiet machine: ${describeMachine()}.`
  const command = 'node scripts/bench/first-run.ts'
  writeFileSync('docs/first-run.json', `${JSON.stringify({ command, conditions, rows } satisfies FirstRun, null, 2)}\n`)
  writeBenchmarks()
}
