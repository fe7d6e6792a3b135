import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect } from 'chai'

const support = (name: string) => JSON.stringify(import.meta.resolve(`../support/${name}.ts`))

/** A miner makes empty blocks, and a service polls the chain and repeats one line. `step` is what it does besides, for twice the limit. */
const writeTest = (step: string, wait: string) => `
import { spawn } from 'node:child_process'
import { existsSync, openSync } from 'node:fs'
import { startMiner } from ${support('miner')}
import { startPlainNode } from ${support('plain-node')}
import { eventually } from ${support('process')}

it('pays the farmer', async () => {
  const chain = await startPlainNode({ rich: ['0x${'11'.repeat(20)}'], blockTime: 1 })
  await chain.request('anvil_autoImpersonateAccount', true)
  startMiner(chain)
  const done = import.meta.filename + '.done'
  const service = \`
    const ask = (method, ...params) =>
      fetch('\${chain.url}', { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify({ jsonrpc: '2.0', id: 1, method, params }) })
    process.stdin.on('end', process.exit).resume()
    for (let n = 0; ; n++) {
      await ask('eth_blockNumber')
      console.log(JSON.stringify({ time: new Date(), msg: 'the bank does not answer', attempt: n }))
      ${step}
      await new Promise(resolve => setTimeout(resolve, 250))
    }\`
  const log = openSync(import.meta.filename + '.log', 'a')
  const child = spawn(process.execPath, ['--input-type=module', '-e', service, done], { stdio: ['pipe', log, log] })
  ${wait}
})`

const FINISH = "if (n === 24) (await import('node:fs')).writeFileSync(process.argv[1], '')"
const WAIT = "await eventually('the keeper to pay', async () => existsSync(done) || undefined)"

describe('a wait beside a running miner (long)', () => {
  let folder: string
  before(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-stall-'))
  })
  after(() => rmSync(folder, { recursive: true }))

  /** Runs a test whose waits end after three seconds without progress. @returns what Mocha printed */
  function runTest(name: string, step: string, wait = WAIT): Promise<string> {
    const file = path.join(folder, `${name}.mjs`)
    writeFileSync(file, writeTest(step, wait))
    const args = ['node_modules/mocha/bin/mocha.js', '--exit', file]
    const env = { ...process.env, TEST_WAIT_MS: '3000' }
    return new Promise(resolve => execFile(process.execPath, args, { env }, (_, stdout) => resolve(stdout)))
  }

  it('ends when its service is stuck, and says what it waited for', async () => {
    const [named, unnamed] = await Promise.all([
      runTest('named', ''),
      runTest('unnamed', '', "await new Promise(resolve => child.once('exit', resolve))"),
    ])
    expect(named).to.include('no progress for 3 s while waiting for the keeper to pay')
    expect(named).to.include('the bank does not answer')
    expect(unnamed).to.match(/pays the farmer:\s.*no progress for 3 s while waiting for this test or hook to end/)
  })

  it('goes on while the service sends transactions, logs new lines or computes', async () => {
    const steps = {
      sends: `await ask('eth_sendTransaction', { from: '0x${'11'.repeat(20)}', to: '0x${'22'.repeat(20)}' })`,
      logs: "console.log('paid 0x' + String(n).padStart(64, '0'))",
      computes: 'for (const end = Date.now() + 6000; n === 0 && Date.now() < end; ); n = 24',
    }
    const printed = await Promise.all(Object.entries(steps).map(([name, step]) => runTest(name, `${step}; ${FINISH}`)))
    for (const output of printed) expect(output).to.include('1 passing').and.not.include('failing')
  })
})
