import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { readTemplate } from '@nexus/payments/formats/template'
import { overviewOf } from '@nexus/payments/payouts/review/listing'
import { readList } from '@nexus/payments/people/lists/people'
import { enrol } from '@nexus/payments/people/register/enrol'
import { syncRegister } from '@nexus/payments/people/register/sync'
import { createVaultKey, openVault } from '@nexus/payments/people/vault/vault'
import { openLedger } from '@nexus/payments/store/ledger'
import { importList } from '@nexus/payments/transfers/import-list'
import { approve } from '@nexus/payments/transfers/send'
import type { Store } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import { eachEntry } from '../../../services/payments/src/people/register/entries.ts'
import { releases } from '../../releases/releases.ts'
import { runFolderFiles } from '../../releases/run-folder.ts'
import { openBackups } from './journal/disk.ts'
import { openPlainLedger } from './plain-ledger.ts'
import { foundIn } from './privacy/search.ts'
import { useFolder } from './privacy/world.ts'

const ANN = '1,Ann Moraa,0712345021'
const BEN = '2,Ben Kiptoo,0712345022'

describe('the register', () => {
  const { at } = useFolder()
  const template = readTemplate('mobile-money')
  let store: Store
  let seconds = 0
  const now = () => new Date(Date.UTC(2026, 4, 4, 0, 0, ++seconds)).toISOString()
  const open = () => openLedger(at('ledger'), { keyFile: at('key') })
  const vault = (folder = 'payees') => openVault(at(folder), at('payees.key'))
  const csv = (rows: string[]) => Buffer.from(['id,name,phone', ...rows].join('\n'))
  const choices = { amount: '100', cooperative: 'Tana' }
  const register = (rows: string[], into = vault()) =>
    enrol(
      into,
      { people: readList(csv(rows), template, choices).read.people, consent: 'forms', by: 'Olive', now },
      store,
    )
  const numbers = (folder?: string) =>
    vault(folder)
      .all()
      .map(({ to }) => to.slice(-2))
  beforeEach(() => {
    store = open()
    createVaultKey(at('payees.key'))
  })
  afterEach(() => store.close())

  it('holds a stranger and shows a new number, whether a list or an account had the ID first', async () => {
    await register([ANN, BEN])
    const bytes = csv(['1,Zed Barasa,0733000090', '2,Ben Kiptoo,0712345088', '3,Cara Njeri,0712345023'])
    const outcome = importList(store, { ...choices, bytes, template, file: 'flood.csv', by: 'Olive', at: now() })
    expect(outcome).to.deep.include({
      people: 2,
      differences: { new: 1, same: 0, otherNumber: 1, otherName: 0, otherPerson: 1 },
    })
    expect(overviewOf(store, 1, 9).list.map(({ change }) => change)).to.deep.equal([
      'another number than +254…5022 before',
      '',
    ])
    approve(store, 1, 'Peter', now())
    expect((await register(['3,Yusuf Ali,0733000091'])).held).to.have.length(1)
    expect(foundIn(at('ledger'), ['Moraa', '712345021'])).to.deep.equal([])
  })

  it('brings back no old number and no erased person when either side is restored', async () => {
    const [vaults, ledgers] = [openBackups(at('payees')), openBackups(at('ledger'))]
    await register([ANN, BEN])
    await register(['1,Ann Moraa,0712345099'])
    const [oldVault, oldLedger] = [vaults.take(), ledgers.take()]
    vault().erase('tana::2')
    await register([ANN, '3,Cara Njeri,0712345023'])
    vaults.restore(oldVault)
    expect([await syncRegister(store, vault()), numbers()]).to.deep.equal([2, ['99', '21', '23']])
    store.close()
    ledgers.restore(oldLedger)
    store = open()
    expect([await syncRegister(store, vault()), numbers()]).to.deep.equal([0, ['99', '21', '23']])
    expect([...eachEntry(store)]).to.have.deep.members(vault().all())
  })

  it('merges no two vaults, and puts nobody into a ledger in plain text', async () => {
    await register([ANN])
    await register([BEN], vault('others'))
    await syncRegister(store, vault())
    expect([numbers(), numbers('others')]).to.deep.equal([['21'], ['22']])
    const plain = openPlainLedger(at('plain'), { keyFile: at('key') })
    await syncRegister(plain, vault()).finally(plain.close)
    expect(foundIn(at('plain'), ['Moraa'])).to.deep.equal([])
  })

  // The first release had no vaults.
  for (const release of releases.filter(({ version }) => version > 1))
    it(`has the vaults of release ${release.name} whole, with each salt and spelling (long)`, async () => {
      const files = [...runFolderFiles(release)].filter(([name]) => name.includes('/vaults/'))
      for (const [name, bytes] of files) {
        mkdirSync(path.dirname(at(name)), { recursive: true })
        writeFileSync(at(name), bytes, { mode: 0o600 })
      }
      const folders = files.flatMap(([name]) => (name.endsWith('.key') ? at(name.slice(0, -4)) : [])).filter(existsSync)
      expect(folders).not.to.deep.equal([])
      for (const folder of folders) {
        const stored = openVault(folder, `${folder}.key`)
        const before = stored.all()
        expect(await syncRegister(store, stored)).to.equal(0)
        rmSync(folder, { recursive: true })
        expect(await syncRegister(store, stored)).to.be.above(0)
        expect(stored.all()).to.deep.equal(before)
      }
    })
})
