/** Measures the cost of a backtest as a whole process: `node scripts/bench/backtest.ts`. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { rainTable } from './inputs.ts'
import { type Usage, usageOf } from './usage.ts'

const RUNS = 5
const COVER = ['--season', '11-01..02-29', '--pays', '800 mm: 0 %, 600 mm: 100 %', '--limit', '200 USD']

function backtestRates(): [what: string, rate: string][] {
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
