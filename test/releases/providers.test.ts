/** Adds the manual's example provider to a copy of today's sources, as the manual says, and pays with it by the command. */
import { execFile } from 'node:child_process'
import { appendFileSync, cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { expect } from 'chai'
import { AMINA, BARAKA, serveAcme } from '../services/payments/acme-server.ts'
import { openCommandProcess } from '../support/nexus.ts'
import { readSection } from '../support/page-section.ts'
import { layCheckout } from './checkout.ts'

const ACME = 'test/services/payments/acme'

describe('the example provider of the manual (long)', () => {
  let folder: string
  let commands: ReturnType<typeof openCommandProcess>
  const at = (...names: string[]) => path.join(folder, ...names)
  const providers = (...names: string[]) => at('checkout/services/payments/providers', ...names)

  before(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-providers-'))
    layCheckout(at('checkout'))
    cpSync(ACME, providers('acme'), { recursive: true })
    const [, line = ''] = /```ts\n(.*\n)```/.exec(readSection('docs/how-to/adding.md', 'A payment provider')) ?? []
    appendFileSync(providers('index.ts'), line)
    writeFileSync(at('token'), 'key', { mode: 0o600 })
    writeFileSync(at('people.csv'), `id,phone,amount\nA,${AMINA},45\nB,${BARAKA},12\n`)
    commands = openCommandProcess(pathToFileURL(at('checkout/services/cli/src/run.ts')))
  })
  after(async () => {
    await commands?.close()
    if (folder) rmSync(folder, { recursive: true })
  })

  /** Imports and approves the list, and sends it until no payment is open. */
  async function pay(name: string, url: string, settings: object): Promise<void> {
    writeFileSync(at(`${name}.json`), JSON.stringify({ url, tokenFile: 'token', [name]: settings }))
    function run(line: string) {
      const env = { HOME: folder, NEXUS_HOME: at(name) }
      return commands.run(['pay', ...line.split(' '), '--json'], folder, env)
    }
    for (const line of [`import people.csv --provider ${name} --by officer`, 'approve 1 --by manager']) {
      const { status, stderr } = await run(line)
      expect(status, `${line}: ${stderr}`).to.equal(0)
    }
    // Acme loses its first reply to each transfer.
    let synced = { stdout: '', stderr: '' }
    for (let n = 0; n < 4; n++) synced = await run(`sync 1 --connection ${name}.json`)
    expect(JSON.parse(synced.stdout || '{}').imports?.[0].states, synced.stderr).to.deep.equal({ paid: 2 })
  }

  it('pays once through Acme', async () => {
    const acme = await serveAcme()
    try {
      await pay('acme', acme.url, { till: '7' })
      expect([...acme.shillings.values()]).to.deep.equal([800 + 45, 20 + 12])
    } finally {
      acme.server.close().closeAllConnections()
    }
  })

  it('loads before anything else of Nexus, as its own test would load it', async () => {
    const script = `
      const { acme } = await import('./acme/provider.ts')
      const { listProviders } = await import('../src/transfers/connections/provider-kind.ts')
      console.log(listProviders().find(({ name }) => name === 'acme').payouts === acme.payouts)`
    const args = ['--input-type=module', '-e', script]
    expect((await promisify(execFile)(process.execPath, args, { cwd: providers() })).stdout).to.equal('true\n')
  })
})
