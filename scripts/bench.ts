/**
 * Measures the figures of docs/reference/benchmarks.md, and writes that page, the gas reference and their data: `npm run bench`.
 * It refuses a busy machine. With `--print`, it only prints the times, on any machine.
 */
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { type Rates, writeBenchmarks } from './bench/docs.ts'
import { describeMachine, measureAlone, requireQuiet } from './bench/machine.ts'
import { measureMatching } from './bench/matching.ts'
import { measureSlowPhone } from './bench/pages.ts'
import { measurePaying } from './bench/payments.ts'
import { measurePortfolio } from './bench/portfolio.ts'
import { measureStarts } from './bench/start.ts'
import { describeUsage } from './bench/usage.ts'

const isRecording = !parseArgs({ options: { print: { type: 'boolean' } } }).values.print
const measure: typeof measureAlone = isRecording ? measureAlone : async work => work()

const rows: Rates['rows'] = []
function add(what: string, figure: string, peer = ''): void {
  rows.push([what, figure, peer])
  console.log(`${what}: ${figure}${peer && `; ${peer}`}`)
}

if (isRecording) await requireQuiet()
// Small runs fill the caches of compiled modules.
measurePortfolio({ stations: 10, sheet: 'total' })
await measurePaying(10)
await measureMatching(10_000)

for (const [sheet, what] of [
  ['total', 'Back-test total rain on 40 years of daily data at 1,000 stations'],
  ['spell', 'The same for the longest dry spell'],
  ['degree-days', 'The same for degree days'],
] as const) {
  const { own, peer } = await measure(() => measurePortfolio({ stations: 1_000, sheet }))
  add(what, describeUsage(own), peer && `pandas ${peer.version}: ${describeUsage(peer)}`)
}
const paying = await measure(() => measurePaying(400_000))
add("Take 400,000 payments from a spreadsheet to the provider's files", describeUsage(paying))
const matching = await measure(() => measureMatching(1_000_000))
add('Match 1,000,000 donations to 1,000 projects', describeUsage(matching))
if (isRecording) await requireQuiet()
for (const [what, figure] of await measureStarts()) add(what, figure)
// Chromium does not wait for all its processes, so their work would count as that of others.
if (isRecording) await requireQuiet()
for (const [what, figure] of await measureSlowPhone()) add(what, figure)

if (isRecording) {
  await requireQuiet()
  const rates: Rates = { conditions: `All times are from one run on a quiet machine: ${describeMachine()}.`, rows }
  writeFileSync('docs/rates.json', `${JSON.stringify(rates, null, 2)}\n`)
  writeBenchmarks()
  execFileSync(process.execPath, ['scripts/bench/gas.ts'], { stdio: 'inherit' })
  console.log('docs/reference/benchmarks.md and docs/reference/gas.md are written')
}
