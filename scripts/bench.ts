/**
 * Measures the figures of docs/reference/benchmarks.md, and writes that page, the gas reference and their data: `npm run bench`.
 * It refuses a busy machine. With `--print`, it only prints the times, on any machine.
 */
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { COCM_ROUNDS, measureCocm } from './bench/cocm.ts'
import { type Rates, writeBenchmarks } from './bench/docs.ts'
import { measureFeed } from './bench/feed.ts'
import { measureLedger } from './bench/ledger.ts'
import { describeMachine, measureAlone, requireQuiet } from './bench/machine.ts'
import { measureMatching } from './bench/matching.ts'
import { measureSlowPhone } from './bench/pages.ts'
import { measurePaying } from './bench/payments.ts'
import { measurePlaces } from './bench/places.ts'
import { measurePortfolio, OTHER_FORMS } from './bench/portfolio.ts'
import { measureStarts } from './bench/start.ts'
import { describeUsage, inTemporaryFolder } from './bench/usage.ts'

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
const plain = await measure(() => measurePortfolio({ stations: 1_000 }))
add(
  "The same for total rain, with the command's options in place of a design",
  describeUsage(plain.own),
  plain.peer && `pandas ${plain.peer.version}: ${describeUsage(plain.peer)}`,
)
const FORM_NAMES = {
  'day-first': 'dates such as 31/01/1984',
  'date-parts': 'columns for year, month and day',
  observer: 'another column that varies',
}
for (const form of OTHER_FORMS) {
  const { own } = await measure(() => measurePortfolio({ stations: 1_000, form }))
  const ratio = (own.cpuMs / plain.own.cpuMs).toFixed(1)
  add(`The same with ${FORM_NAMES[form]}`, `${describeUsage(own)}; ${ratio} times the CPU of the plain table`)
}
const places = await measure(() => inTemporaryFolder(folder => measurePlaces(100, folder)))
add(
  'Fetch 40 years for 100 places from a local mirror, and design their cover (`cover new`)',
  describeUsage(places.new),
)
add('Price those places, and write their pool (`cover pool`)', describeUsage(places.pool))
const paying = await measure(() => measurePaying(400_000))
add("Take 400,000 payments from a spreadsheet to the provider's files", describeUsage(paying))
for (const [what, figure] of await measure(() => measureLedger())) add(what, figure)
const matching = await measure(() => measureMatching(1_000_000))
add('Match 1,000,000 donations to 1,000 projects', describeUsage(matching))
for (const round of COCM_ROUNDS) add(...(await measure(() => measureCocm(round))))
if (isRecording) await requireQuiet()
for (const [what, figure] of await measureStarts()) add(what, figure)
for (const [what, figure] of await measureFeed()) add(what, figure)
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
