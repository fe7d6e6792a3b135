import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { readKeeperConfig } from '@nexus/payout/keeper/config'
import { startKeeper } from '@nexus/payout/keeper/keeper'
import { accounts } from '@nexus/practice/local/accounts'
import { runLayout } from '@nexus/practice/local/layout'
import { localRpc } from '@nexus/practice/local/rpc'
import { freePorts } from '@nexus/runtime/http/ports'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { startFrozenSuite } from '../../../support/frozen/chain.ts'
import { nexus } from '../../../support/nexus.ts'
import { eventually } from '../../../support/process.ts'

interface Found {
  ok: boolean
  findings: { check: string; state: string; found: string; remedy?: string }[]
}

describe('somebody who runs a keeper', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-keeper-init-'))
  const layout = runLayout(path.join(folder, 'run'))
  let suite: Awaited<ReturnType<typeof startFrozenSuite>>
  before(async () => {
    mkdirSync(layout.root)
    suite = await startFrozenSuite({ layout })
  })
  after(async () => {
    await suite?.chain.stop()
    rmSync(folder, { recursive: true, force: true })
  })

  it('makes it with one command, and the doctor names what is missing until it runs', async () => {
    const [port = 0] = await freePorts(1)
    const network = ['--rpc', suite.chain.url, '--manifest', layout.manifest]
    const init = ['keeper', 'init', '--dir', 'keeper', ...network, '--listen', `${port}`, '--json']
    const made = JSON.parse((await nexus(init, { cwd: folder })).stdout) as { address: `0x${string}`; config: string }
    const doctor = async () => {
      const { stdout, status } = await nexus(['node', 'doctor', '--dir', 'keeper', '--json'], { cwd: folder })
      const found = JSON.parse(stdout) as Found
      expect(status).to.equal(found.ok ? 0 : 3)
      return found
    }
    const ofState = ({ findings }: Found, state: string) =>
      findings.filter(one => one.state === state).map(({ check }) => check)

    const poor = await doctor()
    expect(ofState(poor, 'bad')).to.deep.equal(['balance'])
    const rpc = localRpc(suite.chain.url)
    const hash = await rpc.walletOf(accounts.deployer).sendTransaction({ to: made.address, value: 10n ** 18n })
    await rpc.client.waitForTransactionReceipt({ hash })
    const ready = await doctor()
    expect([ready.ok, ofState(ready, 'unknown')]).to.deep.equal([true, ['keeper']])
    expect(JSON.stringify(ready.findings)).to.match(/1 ether, enough for about \d+ transactions/)

    const keeper = await startKeeper(readKeeperConfig(made.config), { log: silentLog })
    try {
      await eventually('the doctor to see it run', async () => {
        const { findings } = await doctor()
        return findings.find(({ check, state }) => check === 'keeper' && state === 'good')
      })
    } finally {
      await keeper.stop()
    }
    const again = await nexus(init, { cwd: folder })
    expect([again.status, again.stderr]).to.satisfy(
      ([status, text]: [number, string]) => status === 2 && /not empty/.test(text),
    )
    expect(JSON.parse(readFileSync(made.config, 'utf8')).chain).to.include.keys('covers', 'coverPools')
  })

  it('is told that the configuration is missing, as before', async () => {
    const { status, stderr } = await nexus(['keeper'], { cwd: folder })
    expect(status).to.equal(2)
    expect(stderr).to.include("required option '--config <file>' not specified")
  })
})
