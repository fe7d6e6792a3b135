import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { readTemplate, type Template } from '@nexus/payments/formats/template'
import { readPeople } from '@nexus/payments/people/lists/people'
import { openLedger } from '@nexus/payments/store/ledger'
import { importPeople } from '@nexus/payments/transfers/import'
import { approve, send } from '@nexus/payments/transfers/send'
import { expect } from 'chai'
import { nexus } from '../../support/nexus.ts'
import { at, iban, settings } from './iso20022/bank-world.ts'

describe('paying one place a day', () => {
  const importFor = (template: Template, rows: readonly string[], firstDay = '2026-04-02') => {
    const store = openLedger(null)
    const read = readPeople(Buffer.from(['id,name,village,phone,iban,amount', ...rows].join('\n')), template)
    const about = { template, purpose: 'flood', isPurposeGiven: true, file: 'f.csv', by: 'officer', at, retry: false }
    return { store, imported: importPeople(store, { ...read, ...about, firstDay }) }
  }

  it('gives each place its own files, on days when money can be paid', () => {
    const places = ['Budalangi', 'Port Victoria', 'Budalangi', 'Sio Port', 'Budalangi']
    const rows = places.map((place, n) => `P${n},Household ${n},${place},071234500${n},,100`)
    const template = readTemplate('mobile-money')
    const { store, imported } = importFor(template, rows)
    expect(imported.waves).to.deep.equal([
      { place: 'Budalangi', day: '2026-04-02', people: 3 }, // the day before Good Friday
      { place: 'Port Victoria', day: '2026-04-07', people: 1 },
      { place: 'Sio Port', day: '2026-04-08', people: 1 },
    ])
    approve(store, 1, 'manager', at)
    const { files } = send(store, 1, at)
    expect(files.map(({ name, payments }) => [name, payments])).to.deep.equal([
      ['payments-1-1-of-3-on-2026-04-02.csv', 3],
      ['payments-1-2-of-3-on-2026-04-07.csv', 1],
      ['payments-1-3-of-3-on-2026-04-08.csv', 1],
    ])
    expect(files[0]?.text.match(/Household \d/g)).to.deep.equal(['Household 0', 'Household 2', 'Household 4'])
    store.close()
  })

  it('tells a bank the day', () => {
    const rows = ['A', 'B'].map((place, n) => `P${n},Household,${place},,${iban(n + 1)},100`)
    const { store } = importFor(settings, rows)
    approve(store, 1, 'manager', at)
    const days = send(store, 1, at).files.map(({ text }) => /<ReqdExctnDt>\s*<Dt>(.*?)</.exec(text)?.[1])
    expect(days).to.deep.equal(['2026-04-02', '2026-04-07']) // Easter is in between
    store.close()
  })

  it('needs a place for everybody', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-waves-'))
    writeFileSync(
      path.join(folder, 'list.csv'),
      'id,name,place,phone,amount\n1,A,Siaya,0712345001,5\n2,B,,0712345002,5',
    )
    const args = ['pay', 'import', 'list.csv', '--provider', 'mobile-money', '--by', 'a', '--ledger', 'l']
    const missing = await nexus([...args, '--first-day', '2026-05-04'], { cwd: folder })
    expect(JSON.parse(missing.stderr.trim().split('\n').at(-1) ?? '')).to.include({ code: 'no-place' })
    writeFileSync(path.join(folder, 'list.csv'), 'id,name,place,phone,amount\n1,A,Siaya,0712345001,5')
    const planned = await nexus([...args, '--first-day', '2026-05-04'], { cwd: folder })
    expect(planned.stdout).to.contain('Wave 1: Siaya, 1 person, Monday 2026-05-04\n')
    rmSync(folder, { recursive: true })
  })
})
