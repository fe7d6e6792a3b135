/**
 * Runs the contract tests instrumented, and fails unless every line and statement of `contracts/` was executed. Tests that add nothing to
 * that are left out unless a line is missed: see test/contracts/coverage.ts. Other steps run all tests, on the bytecode that is deployed.
 */
import { spawnSync } from 'node:child_process'
import { globSync, readFileSync, rmSync } from 'node:fs'

/** Titles of tests that cannot run here: instrumentation costs gas, and makes long comparisons and searches too slow. */
const NOT_INSTRUMENTED =
  '[Gg]as of|costs? at most|below the size limit|limits of gas|on random formulas|history of its evidence|in whatever pieces|for every count of ballots|INV-POST-[24]|five hundred|fallbacks that is too long|randomHistories'

rmSync('coverage', { recursive: true, force: true })
// Random histories do not count: a line needs a test that runs it on purpose. They also take longest to compile.
const histories = /Handler|[Ii]nvariant|Histories/
const tests = globSync(['test/contracts/**/*.test.ts', 'test/solidity/**/*.t.sol']).filter(
  file => !file.endsWith('.sol') || !histories.test(file),
)
const args = ['node_modules/hardhat/dist/src/cli.js', '--coverage', 'test', '--grep-exclude', NOT_INSTRUMENTED]
const run = spawnSync(process.execPath, [...args, 'test/contracts/coverage.ts', ...tests.sort()], {
  encoding: 'utf8',
  maxBuffer: 1 << 26,
})
// Waited for: `process.exit` would cut off the end, where the failures are.
await new Promise(written => process.stdout.write(run.stdout, written))
await new Promise(written => process.stderr.write(run.stderr, written))
if (run.status !== 0) process.exit(run.status ?? 1)

const files = readFileSync('coverage/lcov.info', 'utf8')
  .split('end_of_record')
  .map(record => ({
    name: /^SF:(.*)$/m.exec(record)?.[1] ?? '',
    missed: [...record.matchAll(/^DA:(\d+),0$/gm)].map(match => Number(match[1])),
  }))
  .filter(file => /(^|\/)contracts\//.test(file.name) && !/node_modules|(^|\/)test\//.test(file.name))
// The table on stdout has the statements, which lcov lacks: ║ file │ line % │ statement % │ …
const statements = [...run.stdout.matchAll(/^║ (\S*contracts\/\S+\.sol)\s*│\s*([\d.]+)\s*│\s*([\d.]+)/gm)]
const short = statements.filter(row => Number(row[2]) < 100 || Number(row[3]) < 100)

const isWhole = short.length === 0 && files.every(({ missed }) => missed.length === 0)
if (!isWhole && process.env['NEXUS_COVERAGE'] !== 'all') {
  console.error('Some lines were not run. All tests run now, and write test/contracts/not-for-coverage.txt again.')
  const env = { ...process.env, NEXUS_COVERAGE: 'all' }
  process.exit(spawnSync(process.execPath, [import.meta.filename], { env, stdio: 'inherit' }).status ?? 1)
}

for (const { name, missed } of files)
  if (missed.length > 0) console.error(`${name}: lines never run: ${missed.join(', ')}`)
for (const [, name, line, statement] of short)
  console.error(`${name}: ${line} % of lines, ${statement} % of statements`)
if (files.length === 0 || statements.length === 0) {
  console.error('no coverage was recorded for contracts/')
  process.exit(1)
}
process.exit(isWhole ? 0 : 1)
