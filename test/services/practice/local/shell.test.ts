import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import type { NexusError } from '@nexus/kit/errors'
import { accounts } from '@nexus/practice/local/accounts'
import { runCommand, stopCommandWorker } from '@nexus/practice/local/command-worker'
import { runLayout } from '@nexus/practice/local/layout'
import { localRpc } from '@nexus/practice/local/rpc'
import { openShell, type Shell } from '@nexus/practice/local/shell'
import { expect } from 'chai'

describe('the shell of a story', () => {
  const environment = process.env
  let layout: ReturnType<typeof runLayout>
  let shell: Shell

  before(async () => {
    layout = runLayout(mkdtempSync(path.join(tmpdir(), 'nexus shell ')))
    await stopCommandWorker()
    process.env = { ...environment, NEXUS_RPC: 'of the user' }
    // no command here gets as far as asking a chain
    shell = openShell({ rpc: localRpc('http://127.0.0.1:0'), layout })
  })
  after(async () => {
    process.env = environment
    await stopCommandWorker()
    rmSync(layout.root, { recursive: true, force: true })
  })

  it('runs a command in the folder of the run, and returns what it prints', async () => {
    const { keystore } = await shell.run<{ keystore: string }>('deploy key mine')
    expect(existsSync(path.join(layout.root, keystore))).to.equal(true)
  })

  it('throws the error of a command that fails, and logs the line without the key', async () => {
    const error = await shell.send(accounts.underwriter, 'deploy', { 'max-fee': "it's high" }).then(
      () => expect.fail('it was sent'),
      (failure: NexusError) => failure,
    )
    expect([error.code, error.exitCode]).to.deep.equal(['no-parameters', 2])
    expect(readFileSync(layout.log('commands'), 'utf8').split('\n').at(-2)).to.equal(
      `nexus deploy --max-fee 'it'\\''s high' --yes --json   # as UNDERWRITER`,
    )
  })

  it('does not take a wrong command line for a refusal of a contract', async () => {
    const error = await shell.revertReason(accounts.underwriter, 'nvm execute').then(
      () => expect.fail('it has a reason'),
      (failure: NexusError) => failure,
    )
    expect(error.code).to.equal('usage')
  })

  it('hides the chain that the user’s own shell names', async () => {
    const { stderr } = await runCommand({ args: ['clock'], cwd: layout.root, env: {} })
    expect(JSON.parse(stderr)).to.include({ code: 'no-rpc' })
  })
})
