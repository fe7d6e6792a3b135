import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { openLink, readConnection } from '@nexus/payments/connection'
import { serveSftp } from '@nexus/practice/sandbox/sftp-server'
import { expect } from 'chai'

describe('files for a bank through folders on an SFTP server (long)', () => {
  it('arrive once and whole, also if the bank takes them away before the reply, and answers come back', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-sftp-'))
    const at = (...names: string[]) => path.join(folder, ...names)
    for (const name of ['bank/in', 'bank/out', 'ours/in']) mkdirSync(at(name), { recursive: true })
    const server = await serveSftp(at('bank'), 'secret')
    writeFileSync(at('password'), 'secret\n', { mode: 0o600 })
    const linkTo = (hostKey: string) => {
      const sftp = { hostKey, passwordFile: 'password', pauseSeconds: 0 }
      writeFileSync(at('c.json'), JSON.stringify({ url: server.url, sftp }))
      return openLink(readConnection(at('c.json')), at('ours'))
    }
    const link = linkTo(server.hostKey)
    const large = `<MsgId>M1</MsgId>${'x'.repeat(300_000)}`
    writeFileSync(at('ours/in/payments-1.xml'), large)
    expect((await link.exchange()).sent).to.deep.equal(['payments-1.xml'])
    expect(readdirSync(at('bank/in'))).to.deep.equal(['M1.xml'])
    expect(readFileSync(at('bank/in/M1.xml'), 'utf8')).to.equal(large)

    // The bank picks the second file up at once, and the reply is lost.
    writeFileSync(at('ours/in/payments-2.xml'), '<MsgId>M2</MsgId>')
    server.state.losesNextReply = true
    expect((await link.exchange()).unclear.map(({ file }) => file)).to.deep.equal(['payments-2.xml'])
    server.state.losesNextReply = false
    rmSync(at('bank/in/M2.xml'))
    writeFileSync(at('bank/out/status.xml'), '<answer/>')
    expect(await link.exchange()).to.deep.include({ sent: ['payments-2.xml'], received: ['status.xml'], unclear: [] })
    expect(readdirSync(at('bank/in'))).to.deep.equal(['M1.xml'])

    const other = `SHA256:${'A'.repeat(43)}`
    const wrong = await linkTo(other)
      .exchange()
      .catch(error => error)
    expect(wrong.message).to.contain(`the server has the key ${server.hostKey}`)
    link.close()
    await server.close()
    rmSync(folder, { recursive: true })
  })
})
