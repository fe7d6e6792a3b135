import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { openLedger } from '@nexus/payments/store/ledger'
import { folderNotes } from '@nexus/payments/store/notes'
import { openLink, readConnection } from '@nexus/payments/transfers/connections/connection'
import { decideUpload, sftpFolders, sftpSchema } from '@nexus/payments/transfers/connections/sftp'
import { approve } from '@nexus/payments/transfers/send'
import { type SyncOptions, syncPayments } from '@nexus/payments/transfers/sync'
import { expect } from 'chai'
import { commandText } from '../../support/command-words.ts'
import { serveSftp } from '../../support/sandbox/sftp-server.ts'
import { sshdSkipReason, startSshd } from '../../support/sshd.ts'
import { iban, importForBank } from './iso20022/bank-world.ts'

const FILE = 'payments-1.xml'
const ORDER = `<MsgId>M1</MsgId>${'x'.repeat(300_000)}`
const status = (id: string) =>
  `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.002.001.03"><OrgnlMsgId>${id}</OrgnlMsgId></Document>`

describe("INV-PAY-50: files for a bank through OpenSSH's SFTP server (long)", () => {
  let folder: string
  let server: Awaited<ReturnType<typeof startSshd>>
  const at = (...names: string[]) => path.join(folder, ...names)
  before(function () {
    if (!sshdSkipReason) return
    console.log(`      skipped: ${sshdSkipReason}`)
    this.skip()
  })
  beforeEach(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-sftp-'))
    server = await startSshd(folder)
    mkdirSync(at('us/in'), { recursive: true })
    writeFileSync(at('us/in', FILE), ORDER)
  })
  afterEach(async () => {
    await server.close()
    rmSync(folder, { recursive: true })
  })

  const settings = () => ({ hostKey: server.hostKey, keyFile: server.keyFile })
  async function exchange(url = server.url, sftp: object = settings()) {
    writeFileSync(at('c.json'), JSON.stringify({ url, sftp }))
    const link = openLink(readConnection(at('c.json')), at('us'))
    return link.exchange().finally(() => link.close())
  }
  const atBank = () => readdirSync(at('bank/in'))
  const clearAway = () => {
    for (const name of atBank()) rmSync(at('bank/in', name))
  }
  /** Uploads the file, and stops like a killed process. */
  async function stop(moment: 'before the rename' | 'after the rename') {
    const notes = folderNotes(at('us'))
    const set = async (key: string, value: string) => {
      if (value !== 'arrived') await notes.set(key, value)
      if (value === 'arrived' || moment === 'before the rename') throw new Error('killed')
    }
    const bank = sftpFolders(server.url, sftpSchema.parse(settings()), { ...notes, set }, 30_000)
    expect(await bank.give(FILE, Buffer.from(ORDER)).catch(error => error.message)).to.contain('killed')
  }

  it('are sent again if the bank refused the rename, and cleared the upload away', async () => {
    server.deny('rename', 'posix-rename')
    const refused = await exchange()
    expect(refused.sent).to.deep.equal([])
    expect(refused.unclear[0]?.problem).to.contain('Permission denied')
    clearAway()
    server.deny()
    expect((await exchange()).sent).to.deep.equal([FILE])
    expect(atBank()).to.deep.equal(['M1.xml'])
    expect(readFileSync(at('bank/in/M1.xml'), 'utf8')).to.equal(ORDER)
  })

  it('wait for a person if they are gone after a stop, and are sent again only if they were lost', async () => {
    await stop('before the rename')
    clearAway()
    const { sent, unclear } = await exchange()
    expect([sent, atBank()]).to.deep.equal([[], []])
    expect(unclear[0]?.problem).to.contain('ask the bank whether it took M1.xml')
    await decideUpload(folderNotes(at('us')), 'M1', 'lost')
    await stop('after the rename')
    expect(atBank()).to.deep.equal(['M1.xml'])
    clearAway()
    await decideUpload(folderNotes(at('us')), 'M1', 'arrived')
    expect([(await exchange()).sent, atBank()]).to.deep.equal([[FILE], []])
    const late = await decideUpload(folderNotes(at('us')), 'M1', 'lost').catch(error => error.code)
    expect(late).to.equal('no-such-upload')
  })

  it('wait in the same way if they are sent from the ledger', async () => {
    const store = openLedger(null)
    importForBank(store, [`A,Household,${iban(100)},5,,,`])
    approve(store, 1, 'manager', new Date().toISOString())
    const connection = { url: server.url, sftp: sftpSchema.parse(settings()), timeoutMs: 30_000 }
    const sync = (upload?: SyncOptions['upload']) => syncPayments(store, { connection, number: 1, upload })
    server.deny('rename', 'posix-rename')
    await sync()
    server.deny()
    clearAway()
    store.run("UPDATE connection_notes SET note = 'renaming'") // as if the refusal had never reached us
    const { sent, problems } = await sync()
    const [, id = ''] = /--lost (\S+)/.exec(problems.map(commandText).join()) ?? []
    expect([sent, atBank()]).to.deep.equal([[], []])
    expect((await sync({ id, fate: 'lost' })).sent).to.have.length(1)
    expect(atBank()).to.deep.equal([`${id}.xml`])
    store.close()
  })

  it('count as sent once the bank answers about them', async () => {
    await stop('before the rename')
    await stop('after the rename')
    clearAway()
    writeFileSync(at('bank/out/other.xml'), status('M10'))
    expect((await exchange()).sent).to.deep.equal([])
    writeFileSync(at('bank/out/ours.xml'), status('M1'))
    expect([(await exchange()).sent, atBank()]).to.deep.equal([[FILE], []])
  })

  it('get their answers under any name, or each one is named', async () => {
    const answers = ['STATUS 2026-12-26.xml', 'STATUS_2026-12-26.xml', '20261226.CRZ', 'état (1).csv']
    for (const name of answers) writeFileSync(at('bank/out', name), status(name))
    for (const name of ['report.pgp', 'next.xml.part']) writeFileSync(at('bank/out', name), 'bytes')
    mkdirSync(at('bank/out/archive'))
    symlinkSync('gone.xml', at('bank/out/latest.xml'))
    const { received, skipped = [] } = await exchange()
    expect(received.map(name => readFileSync(at('us/out', name), 'utf8'))).to.have.members(answers.map(status))
    for (const name of received) expect(name).to.match(/^\w[\w.-]*\.(xml|csv)$/)
    const left = ['report.pgp', 'next.xml.part', 'archive', 'latest.xml'].map(name => `out/${name}`)
    expect(skipped.map(({ file }) => file)).to.have.members(left)
    expect((await exchange()).received).to.deep.equal([])
  })

  it('go to no server with another key', async () => {
    const wrong = await exchange(server.url, { ...settings(), hostKey: `SHA256:${'A'.repeat(43)}` }).catch(e => e)
    expect(wrong.message).to.contain(`the server has the key ${server.hostKey}`)
    expect(atBank()).to.deep.equal([])
  })

  // OpenSSH knows only the passwords of the system's accounts.
  it('can be sent with a password', async () => {
    const other = await serveSftp(at('bank'), 'secret')
    writeFileSync(at('password'), 'secret\n', { mode: 0o600 })
    await exchange(other.url, { hostKey: other.hostKey, passwordFile: 'password' }).finally(other.close)
    expect(atBank()).to.deep.equal(['M1.xml'])
  })
})
