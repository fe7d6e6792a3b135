import { generateKeyPairSync } from 'node:crypto'
import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { publicKeyOf } from '@nexus/evidence/stations/signed/signature'
import { expect } from 'chai'
import { nexus } from '../../support/nexus.ts'
import { openRiver, type River } from '../edge-bridge/warnings/river.ts'

describe('nexus station, for warnings', () => {
  let river: River
  after(() => river.close())

  it('starts a drill, takes the answer of a person, and shows who was asked', async () => {
    const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
    river = await openRiver({ ask: [{ name: 'Chief', phone: '+254712345620', key: publicKeyOf(privateKey) }] })
    const signer = path.join(river.folder, 'chief')
    mkdirSync(signer)
    const pem = privateKey.export({ type: 'pkcs8', format: 'pem' })
    writeFileSync(path.join(signer, 'key.pem'), pem, { mode: 0o600 })
    river.pass(Math.floor(Date.now() / 1_000) - river.now()) // commands have the real time
    await river.startReceiver()
    const run = async (...args: string[]) => {
      const { status, stdout, stderr } = await nexus(['station', ...args])
      expect(status, stderr).to.equal(0)
      return stdout
    }
    const at = ['--gateway', river.url, '--signer']
    await run('order', 'nyando', '--drill', ...at, river.receiver)
    await run('answer', 'nyando', 'yes', '--person', 'Chief', ...at, signer)
    const shown = await run('warnings', '--dir', river.receiver)
    expect(shown).to.match(/Drill nyando: approved[\s\S]*Chief was asked[\s\S]*Chief said yes[\s\S]*waiting/)
    expect(shown).to.contain(`${river.url}/alerts/feed.xml`)

    await river.stopReceiver()
    river.change({ sirens: [{ gateway: river.villageUrl, key: river.villageKey, output: 'horn' }] })
    await Promise.all([river.startVillage(), river.startReceiver()])
    const { status, stdout } = await nexus(['station', 'order', 'nyando', '--drill', ...at, river.receiver])
    expect([status, stdout.includes('has no output "horn"')]).to.deep.equal([3, true])
  })
})
