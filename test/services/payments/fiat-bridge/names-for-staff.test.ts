import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { createVaultKey, openVault } from '@nexus/payments/people/vault/vault'
import { expect } from 'chai'
import { readNames } from '../../../../dapp/src/payments/names.ts'
import { nexus } from '../../../support/nexus.ts'

describe('names on the page for staff', () => {
  let folder: string
  before(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-names-'))
  })
  after(() => rmSync(folder, { recursive: true }))

  it('are read from what nexus fiat export wrote, for orders of that person only', async () => {
    createVaultKey(path.join(folder, 'key'))
    const vault = openVault(path.join(folder, 'payees'), path.join(folder, 'key'))
    const entry = { bank: '', town: '', country: '', consent: 'form', by: 'officer', at: '2026-03-02T08:00:00.000Z' }
    const payee = await vault.add({ ...entry, person: 'HH-1', name: 'Ana Ruiz', to: '+254712345001' })
    const other = await vault.add({ ...entry, person: 'HH-2', name: 'Ben Otieno', to: '+254712345002' })
    const options = ['--vault', 'payees', '--vault-key', 'key']
    const { status, stderr } = await nexus(['fiat', 'export', 'HH-1', '--out', 'one.json', ...options], { cwd: folder })
    expect(status, stderr).to.equal(0)
    const nameOf = readNames(readFileSync(path.join(folder, 'one.json'), 'utf8'))
    expect([payee, other].map(to => nameOf({ orderId: '0x01', order: { payee: to } }))).to.deep.equal([
      'HH-1 Ana Ruiz +254…5001',
      undefined,
    ])
  })

  it('are read with the ends of their numbers and what changed, from the table for the approver', () => {
    const table = 'ID,Name,Number,Amount,Currency,Changed,Order\nHH-1,Ana Ruiz,+254…5001,5,KES,another number,0xAB'
    const nameOf = readNames(table)
    expect(nameOf({ orderId: '0xab', order: { payee: '0x01' } })).to.equal('HH-1 Ana Ruiz +254…5001 another number')
  })
})
