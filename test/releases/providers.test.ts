/** Adds each release's example provider to a copy of today's sources, as that release's manual says, and pays with it by the command. */
import { execFile } from 'node:child_process'
import { appendFileSync, cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { servePawaPay } from '@nexus/practice/sandbox/pawapay'
import { expect } from 'chai'
import { AMINA, BARAKA, serveAcme } from '../services/payments/acme-server.ts'
import { openCommandProcess } from '../support/nexus.ts'
import { readSection } from '../support/page-section.ts'
import { commits, layCheckout, listReleased, readReleased, skipWithout } from './checkout.ts'

const ACME = 'test/services/payments/acme'
const PAWAPAY = 'services/payments/providers/pawapay'

/** Their manuals named pawaPay's client as the example. The first two releases had no page on providers. */
const BEFORE_ACME = ['v3', 'v4', 'v5'] as const
const WITH_ACME = ['v6', 'v7'] as const

/** These manuals had their readers call the client from `connection.ts`. Today that call stands in a `provider.ts`. */
const describeClient = (name: string, schemaFile: string) => `
import { pawaPay } from './counterpart.ts'
import { pawapaySchema } from './${schemaFile}'
export const ${name} = {
  title: '${name}',
  settings: pawapaySchema,
  withholds: '${name === 'v3' ? 'file' : 'payment'}',
  payouts: ({ ask, settings, clock }, memory) => pawaPay(ask, settings, clock, memory),
}`

describe('the example provider of a manual (long)', () => {
  let folder: string
  let commands: ReturnType<typeof openCommandProcess>
  const at = (...names: string[]) => path.join(folder, ...names)
  const providers = (...names: string[]) => at('checkout/services/payments/providers', ...names)

  /** Copies the example under the name of its release. */
  function copy(release: keyof typeof commits, example: string): void {
    mkdirSync(providers(release))
    for (const file of listReleased(commits[release], example)) {
      const code = readReleased(commits[release], file)
        .replaceAll('../../../../services/payments/src', '../../src')
        .replace(/export const acme\b/, `export const ${release}`)
      const named = () => JSON.stringify({ ...JSON.parse(code), provider: release })
      writeFileSync(providers(release, path.basename(file)), file.endsWith('.json') ? named() : code)
    }
    appendFileSync(providers('index.ts'), `export { ${release} } from './${release}/provider.ts'\n`)
  }

  before(function () {
    for (const commit of Object.values(commits)) skipWithout(this, commit)
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-providers-'))
    layCheckout(at('checkout'))
    for (const release of BEFORE_ACME) {
      copy(release, PAWAPAY)
      const schemaFile = release === 'v3' ? 'counterpart.ts' : 'client.ts'
      writeFileSync(providers(release, 'provider.ts'), describeClient(release, schemaFile))
    }
    for (const release of WITH_ACME) copy(release, ACME)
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
    // Acme loses its first reply to each transfer, and pawaPay's sandbox completes a payout at the second question.
    let synced = { stdout: '', stderr: '' }
    for (let n = 0; n < 4; n++) synced = await run(`sync 1 --connection ${name}.json`)
    expect(JSON.parse(synced.stdout || '{}').imports?.[0].states, synced.stderr).to.deep.equal({ paid: 2 })
  }

  for (const name of [...WITH_ACME, 'acme'])
    it(`pays once through ${name === 'acme' ? "today's Acme" : `the ${name} release's Acme`}`, async () => {
      const acme = await serveAcme()
      try {
        await pay(name, acme.url, { till: '7' })
        expect([...acme.shillings.values()]).to.deep.equal([800 + 45, 20 + 12])
      } finally {
        acme.server.close().closeAllConnections()
      }
    })

  for (const name of BEFORE_ACME)
    it(`pays once through the ${name} release's client of pawaPay`, async () => {
      const server = await servePawaPay('key')
      try {
        await pay(name, server.url, {})
        expect([...server.payouts.values()].map(({ phone, amount }) => [`+${phone}`, +amount])).to.have.deep.members([
          [AMINA, 45],
          [BARAKA, 12],
        ])
      } finally {
        await server.close()
      }
    })

  it('loads before anything else of Nexus, as its own test would load it', async () => {
    for (const name of [...WITH_ACME, 'acme']) {
      const script = `
        const { ${name} } = await import('./${name}/provider.ts')
        const { listProviders } = await import('../src/transfers/connections/provider-kind.ts')
        console.log(listProviders().find(({ name }) => name === '${name}').payouts === ${name}.payouts)`
      const args = ['--input-type=module', '-e', script]
      expect((await promisify(execFile)(process.execPath, args, { cwd: providers() })).stdout, name).to.equal('true\n')
    }
  })
})
