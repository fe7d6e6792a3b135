import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect } from 'chai'
import { nexus } from '../../support/nexus.ts'

const KEY = `0x${'11'.repeat(32)}`
const env = { PATH: process.env['PATH'] ?? '', NEXUS_KEY_ENV: 'KEY', KEY }
const out = path.join(tmpdir(), 'never-written.ballot')
const sign = ['round', 'sign-ballot', `0x${'22'.repeat(20)}`, '0=1 base unit', '--deadline', '2026-03-20', '--out', out]
const refusal = async (args: string[], environment: NodeJS.ProcessEnv) =>
  JSON.parse((await nexus([...sign, ...args], { env: environment })).stderr).code

describe('the environment', () => {
  it('names the key that signs, unless the command names another', async () => {
    const { NEXUS_KEY_ENV: _, ...without } = env
    expect(await refusal([], without)).to.equal('no-key')
    expect(await refusal([], env), 'it has a key, and lacks the next thing').to.equal('no-nonce')
    const typed = ['--keystore', 'missing.json', '--passphrase', 'missing']
    expect(await refusal(typed, env)).to.equal(await refusal(typed, without))
    expect(await refusal(typed, env)).not.to.equal('no-key')
  })

  it('names a keystore, unless the command names another key', async () => {
    const { PATH, KEY } = env
    const keystore = { PATH, KEY, NEXUS_KEYSTORE: 'missing.json', NEXUS_PASSPHRASE: 'missing' }
    expect(await refusal([], keystore)).to.equal(
      await refusal(['--keystore', 'missing.json', '--passphrase', 'missing'], { PATH }),
    )
    expect(await refusal(['--key-env', 'KEY'], keystore)).to.equal('no-nonce')
    expect(await refusal([], { ...env, ...keystore }), 'both').to.equal('no-nonce')
  })
})
