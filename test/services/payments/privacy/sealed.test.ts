import { chmodSync, copyFileSync, existsSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { completeIdentity, openSealed, readIdentities, readRecipients, sealList } from '@nexus/payments/formats/sealed'
import { openLedger } from '@nexus/payments/store/ledger'
import { armor, generateX25519Identity, identityToRecipient } from 'age-encryption'
import { expect } from 'chai'
import { ledgerIdentity } from '../../../../services/payments/src/store/ledger-identity.ts'
import { foundIn } from './search.ts'
import { HOUSEHOLD_DATA, households, useFolder } from './world.ts'

// Made by Go's age 1.3.1, with `age-keygen -pq` and `age -e`. The identity protects nothing else.
const fixture = (name: string) => path.join(import.meta.dirname, 'fixture', name)
const goList = readFileSync(fixture('go-list.csv.age'))
const goIdentityFile = readFileSync(fixture('go-identity.txt'), 'utf8')
const goIdentities = readIdentities(goIdentityFile, 'the fixture')
const goRecipient = /age1pq1\w+/.exec(goIdentityFile)?.[0] ?? ''
const codeOf = (work: Promise<unknown>) =>
  work.then(
    () => 'no error',
    error => error.code,
  )

describe('INV-PAY-21: a sealed list', () => {
  const { at, pay, refusal } = useFolder()

  it("of Go's age opens, also armored and saved by Windows", async () => {
    expect((await completeIdentity(goIdentities[0] ?? '')).recipient).to.equal(goRecipient)
    const armored = `\ufeff\r\n${armor.encode(goList).replaceAll('\n', '\r\n')}`
    for (const bytes of [goList, Buffer.from(armored), Buffer.from(armored, 'utf16le')])
      expect(`${Buffer.from(await openSealed(bytes, goIdentities))}`).to.equal(
        'id,name,phone,amount\nHH-1,Wanjiru Kamau,0712340021,4500\n',
      )
  })

  it('opens whole or not at all', async () => {
    const sealed = await sealList(Buffer.from(households(2_000).join('\n')), [goRecipient])
    const firstChunkEnd = Buffer.from(sealed).indexOf('\n--- ') + 49 + 16 + 65_536 + 16
    for (const bytes of [sealed.slice(0, firstChunkEnd), sealed.slice(0, -1), sealed.slice(0, 100)])
      expect(await codeOf(openSealed(bytes, goIdentities))).to.equal('seal-damaged')
  })

  it('has post-quantum recipients only', async () => {
    const classic = await identityToRecipient(await generateX25519Identity())
    expect(await codeOf(sealList(goList, [goRecipient, classic]))).to.equal('classic-recipient')
    expect(await codeOf(sealList(goList, [goRecipient.slice(0, -5)]))).to.equal('bad-recipient')
    expect(await codeOf(sealList(goList, []))).to.equal('bad-recipient')
    expect(() => readRecipients(`${goRecipient}\n${classic}`, 'team.txt')).to.throw('key 2 of team.txt is not post-q')
    expect(() => readRecipients('ssh-ed25519 AAAA', 'a.pub')).to.throw('not post-quantum')
    expect(() => readRecipients(goIdentityFile, 'a.pub')).to.throw('holds a secret')
    const mailed = `# Amina\r\n${goRecipient.replace(/.{76}/g, '$&\r\n')}\r\n`
    expect(readRecipients(mailed, 'a.pub')).to.deep.equal([goRecipient])
  })

  it('is imported by each colleague without plain text on disk, as the same payout', async () => {
    const amina = { HOME: at('amina') }
    const { identity, fingerprint } = await pay('identity amina.pub', amina)
    expect(statSync(identity).mode & 0o777).to.equal(0o600)
    expect(await pay('identity again.pub', amina)).to.include({ isNew: false, fingerprint })
    const list = households(3).join('\n')
    writeFileSync(at('flood.csv'), list)
    const sealed = await pay(`seal flood.csv --to amina.pub --to ${goRecipient}`)
    expect(sealed.fingerprints).to.have.length(2).and.to.include(fingerprint)
    rmSync(at('flood.csv'))

    const line = 'import flood.csv.age --provider mobile-money --by amina --ledger ledger'
    expect(await refusal(line)).to.include({ code: 'no-identity' })
    await pay('identity stranger.pub')
    expect(await refusal(line)).to.include({ code: 'not-for-you' })
    expect(existsSync(at('ledger'))).to.equal(false)
    expect(await pay(line, amina)).to.include({ people: 3 })
    expect((await pay('show --ledger ledger'))[0]).to.include({ purpose: 'flood' })
    await pay('export all.csv.age --to amina.pub --ledger ledger')
    expect(foundIn(at(), HOUSEHOLD_DATA)).to.deep.equal([])

    copyFileSync(fixture('go-identity.txt'), at('go.txt'))
    chmodSync(at('go.txt'), 0o600)
    await pay('unseal flood.csv.age --identity go.txt')
    expect(readFileSync(at('flood.csv'), 'utf8')).to.equal(list)
    await pay('unseal all.csv.age', amina)
    expect(readFileSync(at('all.csv'), 'utf8')).to.contain('HH-70002,Wanjiru Kamau')
  })

  it("opens with a ledger's own identity, which is made once and kept encrypted", async () => {
    const store = openLedger(at('ledger'), { keyFile: at('key') })
    const [one, other] = await Promise.all([ledgerIdentity(store), ledgerIdentity(store)])
    store.close()
    expect(other).to.deep.equal(one)
    expect([...(await openSealed(await sealList(Uint8Array.of(7), [one.recipient]), [one.identity]))]).to.deep.equal([
      7,
    ])
    expect(foundIn(at('ledger'), ['AGE-SECRET-KEY'])).to.deep.equal([])
  })
})
