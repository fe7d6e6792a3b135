/** Measures the cost of a backtest as a whole process: `node scripts/bench-backtest.ts` prints it, and `npm run bench` publishes it. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { rainTable } from './bench-inputs.ts'

const RUNS = 5
const COVER = ['--season', '11-01..02-29', '--pays', '800 mm: 0 %, 600 mm: 100 %', '--limit', '200 USD']

export interface Usage {
  /** Of all threads. */
  cpuMs: number
  wallMs: number
  memoryMiB: number
}

/** A process knows best what it has used. */
export function usageOf(args: readonly string[], folder: string): Usage {
  const file = path.join(folder, 'usage.json')
  const hook = `import { writeFileSync } from 'node:fs'
    process.on('exit', () => writeFileSync(${JSON.stringify(file)}, JSON.stringify(process.resourceUsage())))`
  const options = [
    '--disable-warning=ExperimentalWarning',
    '--import',
    `data:text/javascript,${encodeURIComponent(hook)}`,
  ]
  const began = performance.now()
  execFileSync(process.execPath, [...options, ...args], { stdio: 'ignore' })
  const wallMs = performance.now() - began
  const used = JSON.parse(readFileSync(file, 'utf8')) as NodeJS.ResourceUsage
  return { wallMs, cpuMs: (used.userCPUTime + used.systemCPUTime) / 1000, memoryMiB: used.maxRSS / 1024 }
}

export function backtestRates(): [what: string, rate: string][] {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-bench-history-'))
  const history = path.join(folder, 'rain.csv')
  const rateOf = (what: string): [string, string] => {
    const run = () => usageOf(['services/cli/src/main.ts', 'cover', 'backtest', history, ...COVER], folder)
    run() // fills the cache of compiled modules
    const runs = Array.from({ length: RUNS }, run)
    const median = (name: keyof Usage) => runs.map(one => one[name]).sort((a, b) => a - b)[Math.floor(RUNS / 2)] ?? 0
    return [
      `${what} to yearly payouts and a page, by \`nexus cover backtest\`, whole process`,
      `the processors worked ${(median('cpuMs') / 1000).toFixed(1)} s; ${Math.round(median('memoryMiB'))} MB at most`,
    ]
  }
  try {
    return [60, 120].map(years => {
      writeFileSync(history, rainTable(years))
      return rateOf(`${years} years of daily rain`)
    })
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

if (import.meta.main) for (const rate of backtestRates()) console.log(rate.join(': '))
