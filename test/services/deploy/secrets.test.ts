import { execFileSync } from 'node:child_process'
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect } from 'chai'
import { openFolder } from '../../../deploy/apply/folder.ts'
import type { NetworkFile } from '../../../deploy/apply/schema.ts'
import { planSecrets, requireSecretsUntracked } from '../../../deploy/apply/steps/secrets.ts'
import { loadVariables } from '../../../services/cli/src/node/variables.ts'
import { writeSecrets } from '../../../services/cli/src/shared/secrets.ts'

describe("the secrets in a network's folder", () => {
  let root: string
  const at = (name: string) => path.join(root, name)
  const git = (...args: string[]) => execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: 'pipe' })
  const listAdded = () =>
    git('ls-files', '--others', '--exclude-standard')
      .split('\n')
      .filter(name => name && !name.endsWith('.gitignore'))
  function put(name: string, content: object | string = 'secret'): void {
    mkdirSync(path.dirname(at(name)), { recursive: true })
    writeFileSync(at(name), typeof content === 'string' ? content : JSON.stringify(content), { mode: 0o600 })
  }
  // The step reads only the fields that name files.
  const plan = (file: object) => planSecrets({ file: file as NetworkFile, folder: openFolder(root) })
  async function apply(file: object): Promise<void> {
    for (const item of await plan(file)) if ('run' in item) await item.run(undefined)
  }

  beforeEach(() => {
    root = mkdtempSync(path.join(tmpdir(), 'nexus-secrets-'))
    git('init')
  })
  afterEach(() => rmSync(root, { recursive: true }))

  it('are all left out by Git after an apply, also in a folder that had no .gitignore', async () => {
    put('bank/connection.json', { tokenFile: 'token [live]', tls: { keyFile: '../tls.key', certFile: 'tls.pem' } })
    put('node/payments/bridge.json', { vault: { folder: '../../home/payees', keyFile: '../../home/payees.key' } })
    put('sms.json', { url: 'https://sms.example', headers: { apiKey: '{SMS_KEY}' } })
    for (const name of ['bank/token [live]', 'bank/tls.pem', 'tls.key', 'meteo', 'pin', 'headers']) put(name)
    for (const name of ['admin/keystore.json', 'admin/passphrase', 'seats/bank/seat.pem']) put(name)
    const file = {
      payments: { connection: 'bank/connection.json', premiums: { sms: { gateway: 'sms.json' } } },
      sources: { 'open-meteo': { loginFile: 'meteo' } },
      keeper: { signer: { pinFile: 'pin' } },
      settings: { relayer: { chain: { rpcHeadersFile: '../../headers' } } },
    }
    await apply(file)
    for (const name of ['payees/one', 'payees.key', 'payees.key.journal/1', 'sms.db']) put(`home/${name}`)
    expect(listAdded()).to.deep.equal(['bank/connection.json', 'bank/tls.pem', 'sms.json'])
    expect(await plan(file)).to.deep.equal([])
  })

  it('include a connection or a gateway that has a key in its own text', async () => {
    put('bank.json', { url: 'https://user:password@bank.example' })
    put('sms.json', { url: 'https://sms.example', headers: { Authorization: 'Bearer abc' } })
    await apply({ payments: { connection: 'bank.json', premiums: { sms: { gateway: 'sms.json' } } } })
    expect(listAdded()).to.deep.equal([])
  })

  it('are left out as soon as a command makes them', async () => {
    await writeSecrets(at('ana'), { 'keystore.json': '{}', passphrase: 'secret' })
    put('ana/notes.txt')
    expect(listAdded()).to.deep.equal(['ana/notes.txt'])
    expect(await plan({})).to.deep.equal([])
  })

  it('stop an apply while Git tracks them', async () => {
    const file = { heartbeat: { urlFile: 'ping' } }
    put('ping')
    git('add', '.')
    await apply(file)
    const [, remedy = ''] = /`git (.+)`/.exec(`${(await plan(file))[0]?.text}`) ?? expect.fail('no warning')
    const check = () => requireSecretsUntracked({ file: file as NetworkFile, folder: openFolder(root) })
    expect(check).to.throw(remedy)
    git(...remedy.split(' '))
    expect(check).not.to.throw()
    expect([await plan(file), listAdded()]).to.deep.equal([[], []])
  })

  it("reach the services from the node's secrets.env, unless others can read it", () => {
    put('node/secrets.env', '\uFEFFTEST_SMS_KEY="a#b"\r\nPATH=/nowhere\r\n')
    try {
      loadVariables(at('node'))
      expect(process.env['TEST_SMS_KEY']).to.equal('a#b')
      expect(process.env['PATH']).not.to.equal('/nowhere')
    } finally {
      delete process.env['TEST_SMS_KEY']
    }
    chmodSync(at('node/secrets.env'), 0o644)
    expect(() => loadVariables(at('node'))).to.throw('chmod 600')
  })
})
