import { expect } from 'chai'
import { readTemplate } from '../../../services/payments/src/formats/template.ts'
import { readList, readProblemRows } from '../../../services/payments/src/people/lists/people.ts'
import { recordDeath } from '../../../services/payments/src/people/payees/deaths.ts'
import { enrol } from '../../../services/payments/src/people/register/enrol.ts'
import { bookVault } from '../../../services/payments/src/people/vault/book-vault.ts'
import { createVaultKey } from '../../../services/payments/src/people/vault/vault.ts'
import { openLedger } from '../../../services/payments/src/store/ledger.ts'
import { importList } from '../../../services/payments/src/transfers/import-list.ts'
import { AT, useFolder } from './privacy/world.ts'

describe('whom a list is about', () => {
  const { at } = useFolder()
  const template = readTemplate('pawapay')
  const choices = { amount: '100', cooperative: 'Tana' }
  const read = (...rows: string[]) => readList(Buffer.from(rows.join('\n')), template, choices)
  const first = (header: string, cells: string) => read(`phone,${header}`, `0712345021,${cells}`).read.people[0]

  it('reads the usual headers of names, and prefers "name"', () => {
    for (const header of [
      'Farmer Name',
      "FARMER'S NAME",
      'member_name',
      'Names',
      'Full Names',
      'Jina',
      'Jina la Mkulima',
    ])
      expect(first(`id,${header}`, '1,Ann Moraa')?.name, header).to.equal('Ann Moraa')
    expect(first('id,Member name,name', '1,Ben,Ann')?.name).to.equal('Ann')
    expect(first('id,Spouse name', '1,Ben')?.name).to.equal('')
  })

  it("tells a national ID from the member's, and keeps it as the ID where it is alone", () => {
    expect(first('ID Number,Member ID', '"31,220,456",7')).to.include({ person: 'tana::7', nationalId: '31220456' })
    expect(first('National ID', '31220456')).to.include({ person: 'tana::31220456', nationalId: '31220456' })
    expect(first('ID number', '17')).not.to.have.property('nationalId')
    for (const none of ['N/A', '0000', '1.2E+15'])
      expect(first('id,national id', `7,${none}`)).not.to.have.property('nationalId')
  })

  it('names each column with content that it does not read', () => {
    const [warning] = read('id,phone,Mkulima,Empty,,_uuid', '1,0712345021,Ann,,7,u').warnings
    expect(warning?.message).to.match(/^the columns "Mkulima", 5 \(no header\) are not read. No names were found/)
    expect(read('id,name,phone,status', '1,Ann,0712345021,Active').warnings).to.deep.equal([])
  })

  it('holds the dead, those who have left, and any unusual status', () => {
    const list = (header: string, words: string) =>
      read(`id,name,phone,${header}`, ...words.split(',').map((word, n) => `${n},Ann,071234502${n},${word}`))
    const paid = (words: string, header = 'Status') =>
      list(header, words).read.people.map(({ row }) => words.split(',')[row - 2])
    expect(paid('Active,DECEASED,Withdrawn,,Amefariki,moved away,Widowed')).to.deep.equal(['Active', '', 'Widowed'])
    expect(paid('Deceased,Deceased')).to.deep.equal([])
    expect(paid('Gone,Gone,Active')).to.deep.equal(['Active'])
    expect(paid('Grade A,Grade A,Gone')).to.deep.equal([])
    const dead = (words: string) =>
      list('Remarks', words).read.problems.map(({ problem }) => problem.includes('says "deceased"'))
    expect(dead('deceased,deceased husband')).to.deep.equal([true, false])
    expect(dead('passed away 2026,died on 3rd May,dead cow 2026')).to.deep.equal([true, true, false])
    const remarked = list('Remarks', 'passed away')
    expect(readProblemRows(remarked.table, remarked.read.problems).get(2)?.status).to.equal('deceased')
  })

  it('holds a number that belongs to another ID without names, until an officer confirms it', async () => {
    createVaultKey(at('key'))
    const store = openLedger(null)
    const vault = bookVault(store, { folder: at('payees'), keyFile: at('key') })
    const held = async (rows: string[], confirmed: string[] = []) => {
      const { people } = read('id,phone,national id', ...rows).read
      return (await enrol(vault, { people, consent: 'forms', by: 'Olive', now: () => AT, confirmed }, store)).held.map(
        ({ row }) => row,
      )
    }
    expect(await held(['1,0712345021,501', '2,0712345022,502'])).to.deep.equal([])
    const swapped = ['1,0712345022', '2,0712345021']
    expect(await held(swapped)).to.deep.equal([2, 3])
    expect(await held(['1,0712345099', '2,0712345021', '3,0712345022']), 'a row on top').to.deep.equal([2, 3, 4])
    expect(await held(['1,0712345099,789']), 'another national ID').to.deep.equal([2])
    expect(vault.size()).to.equal(2)

    const bytes = Buffer.from(['id,phone', ...swapped].join('\n'))
    const request = { ...choices, bytes, template, file: 'flood.csv', by: 'Olive', at: AT }
    expect(importList(store, request)).to.include({ people: 0 })
    expect(importList(store, { ...request, confirmed: ['2'] })).to.include({ people: 1 })

    expect(await held(['3,0712345022'], ['3'])).to.deep.equal([])
    expect(await held(['3,0712345022', '1,0712345099,501'])).to.deep.equal([])

    recordDeath(store, vault, { person: 'tana::2', diedOn: '2026-05-01', by: 'Olive', at: AT })
    const couple = ['2', '3'].map(id =>
      importList(store, { ...request, bytes: Buffer.from(`id,phone\n${id},0712345022`) }),
    )
    expect(
      couple.map(one => one.kind === 'imported' && one.people),
      'after her death',
    ).to.deep.equal([0, 1])
    store.close()
  })
})
