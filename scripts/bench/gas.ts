/** Measures gas from receipts, and writes docs/gas.json and its pages: `node scripts/bench/gas.ts`. The machine may be busy. */
import { execFileSync } from 'node:child_process'
import { globSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { readLedger } from '../../test/contracts/gas/ledger.ts'
import { writeBenchmarks } from './docs.ts'

const FILE = 'docs/gas.json'

const tests = globSync('test/contracts/**/*.test.ts').filter(file => readFileSync(file, 'utf8').includes('recordGas('))
const before = readFileSync(FILE, 'utf8')
try {
  rmSync(FILE) // so that no figure outlives its test
  execFileSync(process.execPath, ['node_modules/hardhat/dist/src/cli.js', 'test', 'mocha', ...tests.sort()], {
    env: { ...process.env, NEXUS_GAS: 'write', NEXUS_GAS_BEFORE: before },
    stdio: 'inherit',
  })
  const gas = readLedger()
  const { slashingPeers } = await import('./slashing.ts') // needs the compiled contracts
  for (const [what, gasUsed] of Object.entries(await slashingPeers()))
    gas[what.replace('evidence bonds:', 'peer, Symbiotic:')] = { gasUsed, most: null }
  writeFileSync(FILE, `${JSON.stringify(gas, null, 2)}\n`)
  writeBenchmarks()
} catch (error) {
  writeFileSync(FILE, before)
  throw error
}
