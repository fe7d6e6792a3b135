/**
 * Measures gas and rates by running the real thing, and writes docs/reference/benchmarks.md, docs/reference/gas.md and their data: `npm run bench`.
 * Gas comes from receipts; a rate is the median of several runs in this process; peers run in the same go.
 */
import { spawnSync } from 'node:child_process'
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { cpus, tmpdir } from 'node:os'
import path from 'node:path'
import { verifyPack } from '@nexus/evidence/aep/verify'
import { produceAep } from '@nexus/evidence/observatory/produce'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { computeIndex } from '@nexus/evidence/packs/compute'
import { obtainSource } from '@nexus/evidence/packs/fetch'
import { readRoundFile } from '@nexus/funding/file'
import { matchRound } from '@nexus/funding/match'
import type { Outcome } from '@nexus/practice/local/outcome'
import { scenario, seconds } from '@nexus/practice/local/scenario'
import type { GasLedger } from '../test/contracts/gas/ledger.ts'
import { writeLargeRound } from '../test/services/funding/large-round.ts'
import { agentRates } from './bench-agents.ts'
import { backtestRates } from './bench-backtest.ts'
import { type Rates, writeBenchmarks } from './bench-docs.ts'
import { idleRates } from './bench-idle.ts'
import { inputRates, writeLargeList } from './bench-inputs.ts'
import { pageRates } from './bench-pages.ts'
import { paymentRates } from './bench-payments.ts'
import { portfolioRates } from './bench-portfolio.ts'
import { slashingPeers } from './bench-slashing.ts'
import { startRates } from './bench-start.ts'
import { stationRates } from './bench-stations.ts'

/** Memory grows for a while, so this takes most of the time of the whole run. */
const IDLE_MINUTES = 60

const say = (text: string) => console.error(`bench: ${text}`)
const node = (args: string[], env: NodeJS.ProcessEnv = {}) => {
  const run = spawnSync(process.execPath, ['--disable-warning=ExperimentalWarning', ...args], {
    encoding: 'utf8',
    env: { ...process.env, ...env },
    maxBuffer: 1 << 26,
  })
  if (run.status !== 0) {
    console.error(run.stdout, run.stderr)
    process.exit(run.status ?? 1)
  }
  return run.stdout
}

say('gas, from receipts')
rmSync('docs/gas.json', { force: true })
const gasTests = globSync('test/contracts/**/*.test.ts')
  .filter(file => readFileSync(file, 'utf8').includes('recordGas('))
  .sort()
node(['node_modules/hardhat/dist/src/cli.js', 'test', 'mocha', ...gasTests], { NEXUS_GAS: 'write' })
const gas = JSON.parse(readFileSync('docs/gas.json', 'utf8')) as GasLedger
for (const [what, gasUsed] of Object.entries(await slashingPeers()))
  gas[what.replace('evidence bonds:', 'peer, Symbiotic:')] = { gasUsed, most: null }
writeFileSync('docs/gas.json', `${JSON.stringify(gas, null, 2)}\n`)

/** Median milliseconds of `runs` runs, after one that is not counted. */
async function medianMs(runs: number, work: () => unknown): Promise<number> {
  await work()
  const times: number[] = []
  for (let run = 0; run < runs; run++) {
    const began = performance.now()
    await work()
    times.push(performance.now() - began)
  }
  return times.sort((a, b) => a - b)[Math.floor(runs / 2)] ?? 0
}

say('rates')
const catalogue = loadCatalogue()
const { covers, spi } = scenario(catalogue)
const rates: [string, string][] = []
for (const { name, feed, from, to } of [...Object.values(covers), spi]) {
  const window = { from: seconds(from), to: seconds(to) }
  const clock = { nowSeconds: () => 0 }
  const { inputs } = await obtainSource({ catalogue, feed, window, clock })
  const index = await medianMs(9, () => computeIndex({ catalogue, feed, window, inputs }))
  rates.push([`${name}: raw bytes to index (\`${feed.model}\`)`, `${index.toFixed(1)} ms`])
  const produced = await produceAep({ catalogue, feed, window, sequence: 1, clock })
  if (produced.kind !== 'aep') throw new Error(`${name} gives no index`)
  const seal = await medianMs(5, () => produceAep({ catalogue, feed, window, sequence: 1, clock }))
  const verify = await medianMs(5, () => verifyPack(produced.zip))
  rates.push([
    `${name}: fetch, compute, seal a pack of ${Math.round(produced.zip.length / 1_000)} kB`,
    `${seal.toFixed(1)} ms`,
  ])
  rates.push([`${name}: verify the pack`, `${verify.toFixed(1)} ms`])
}

rates.push(...inputRates(), ...startRates())

say('matching')
const rounds = mkdtempSync(path.join(tmpdir(), 'nexus-bench-round-'))
const million = path.join(rounds, 'round.csv')
await writeLargeRound(million, 1_000_000)
const settings = { budget: 10n ** 24n, capBps: 100 }
const matching = await medianMs(3, async () => matchRound('linear', await readRoundFile(million), settings))
const command = ['services/cli/src/main.ts', 'fund', 'match', '--variant', 'linear', '--json']
const matchingProcess = await medianMs(3, () =>
  node([...command, '--input', million, '--budget', `${settings.budget}`, '--cap-bps', `${settings.capBps}`]),
)
rmSync(rounds, { recursive: true, force: true })
rates.push(
  ['1,000,000 contributions, 106 MB of CSV, to capped matches of 1,000 projects', `${(matching / 1_000).toFixed(1)} s`],
  ['the same by `nexus fund match`, whole process', `${(matchingProcess / 1_000).toFixed(1)} s`],
)

say('distributions')
const lists = mkdtempSync(path.join(tmpdir(), 'nexus-bench-list-'))
const households = path.join(lists, 'households.csv')
writeLargeList(households, 100_000)
let made = 0
const listing = await medianMs(3, () => {
  const files = ['--out', path.join(lists, `${++made}.json`), '--proofs', path.join(lists, `${made}.jsonl`)]
  const terms = ['--claims-end', '2030-01-01', '--asset', `0x${'11'.repeat(20)}`]
  return node(['services/cli/src/main.ts', 'distribution', 'list', '--input', households, ...terms, ...files])
})
rmSync(lists, { recursive: true, force: true })
rates.push([
  'a list of 100,000 households, with the proofs of all, by `nexus distribution list`, whole process',
  `${(listing / 1_000).toFixed(1)} s`,
])

say('payments')
rates.push(...(await paymentRates()))

say('field stations')
rates.push(...stationRates())

say('backtests')
rates.push(...backtestRates(), ...portfolioRates())

say('web pages')
rates.push(...(await pageRates()))

say('idle relayers')
rates.push(...(await idleRates(IDLE_MINUTES)))

say('the main job')
const root = mkdtempSync(path.join(tmpdir(), 'nexus-bench-'))
const began = performance.now()
const outcome = JSON.parse(
  node(['services/cli/src/main.ts', 'up', '--once', '--json', '--quiet', '--dir', path.join(root, 'run')]),
) as Outcome
const wholeMs = performance.now() - began
say('tools for assistants')
const tools = await agentRates(path.join(root, 'run'))
rmSync(root, { recursive: true, force: true })
const { readingToAnchoredMs, readingToPaidMs } = outcome.timings
rates.push(
  ['`nexus up --once`, whole process', `${(wholeMs / 1_000).toFixed(1)} s`],
  ['slowest reading to anchor in it (with three operators down)', `${(readingToAnchoredMs / 1_000).toFixed(1)} s`],
  ['slowest reading to payment in it', `${(readingToPaidMs / 1_000).toFixed(1)} s`],
  ...tools,
)

const machine = `${cpus().length} cores of ${cpus()[0]?.model.trim() ?? 'unknown'}, Node ${process.versions.node}`
writeFileSync('docs/rates.json', `${JSON.stringify({ machine, rows: rates } satisfies Rates, null, 2)}\n`)
writeBenchmarks()
say('docs/reference/benchmarks.md and docs/reference/gas.md are written')
