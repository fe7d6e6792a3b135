import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { createVaultKey, openVault } from '@nexus/payments/people/vault/vault'
import { expect } from 'chai'

const entry = (person: string, name: string, to = 'DE02120300000000202051') => ({
  person,
  name,
  to,
  bank: '',
  town: '',
  country: '',
  consent: 'signed form',
  by: 'officer',
  at: '2026-03-02T08:00:00.000Z',
})

describe('the vault of payees', () => {
  let folder: string
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-vault-'))
    createVaultKey(path.join(folder, 'key'))
  })
  afterEach(() => rmSync(folder, { recursive: true }))
  const open = (key = 'key') => openVault(path.join(folder, 'payees'), path.join(folder, key))

  it('keeps names and numbers encrypted, for the owner of the files only', async () => {
    const payee = await open().add(entry('HH-1', 'Household One'))
    const file = path.join(folder, 'payees', payee.slice(2))
    expect(readFileSync(file).toString('latin1')).not.to.match(/Household|DE02|HH-1/)
    for (const secret of [file, path.join(folder, 'key')]) expect(statSync(secret).mode & 0o777).to.equal(0o600)
    expect(open().get(payee)).to.include({ name: 'Household One', to: 'DE02120300000000202051' })
  })

  it('gives the same hash for the same data, and another one for corrected data or another vault', async () => {
    const vault = open()
    const first = await vault.add(entry('HH-1', 'Household One'))
    expect(await open().add(entry('HH-1', 'Household One'))).to.equal(first)
    const corrected = await vault.add(entry('HH-1', 'Household One', 'DE88120300000000000101'))
    expect(corrected).not.to.equal(first)
    createVaultKey(path.join(folder, 'other'))
    const other = openVault(path.join(folder, 'others'), path.join(folder, 'other'))
    expect(await other.add(entry('HH-1', 'Household One'))).not.to.equal(first)
    expect(other.recipientKey('HH-1')).not.to.equal(vault.recipientKey('HH-1'))
  })

  it('takes the account that was imported last, also if it is an earlier one again', async () => {
    const [first, second] = ['DE02120300000000202051', 'DE88120300000000000101']
    for (const [n, to] of [first, second, first].entries())
      await open().add({ ...entry('HH-1', 'Household One', to), at: `2026-03-0${n + 1}T08:00:00.000Z` })
    expect(
      open()
        .all()
        .map(({ to }) => to),
    ).to.deep.equal([second, first])
  })

  it('erases all that is known of a person, and nothing else', async () => {
    const vault = open()
    await vault.add(entry('HH-1', 'Household One'))
    await vault.add(entry('HH-1', 'Household One', 'DE88120300000000000101'))
    const other = await vault.add(entry('HH-2', 'Household Two'))
    expect(vault.erase('HH-1')).to.equal(2)
    const files = readdirSync(path.join(folder, 'payees'))
    expect(files.filter(name => statSync(path.join(folder, 'payees', name)).size > 0)).to.deep.equal([other.slice(2)])
    expect(vault.all().map(({ person }) => person)).to.deep.equal(['HH-2'])
  })

  it('says so if the key is another one, is missing, or can be read by others', async () => {
    const payee = await open().add(entry('HH-1', 'Household One'))
    createVaultKey(path.join(folder, 'other'))
    expect(() => open('other').get(payee)).to.throw('another key')
    expect(() => open('none')).to.throw('there is no key')
    expect(() => createVaultKey(path.join(folder, 'key'))).to.throw('cannot be made')
  })
})
