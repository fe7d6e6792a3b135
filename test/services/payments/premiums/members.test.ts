import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { readTemplate } from '@nexus/payments/formats/template'
import { readContacts, readMembers } from '@nexus/payments/policies/premiums/members'
import { readPayees } from '@nexus/payments/transfers/read-payees'
import { expect } from 'chai'
import { asCommand } from '../../../support/command-words.ts'

const NUMBERED = Buffer.from('Member No.,Line,Sum Insured (KSh)\n17,0712345041,9000\n')
const UNNUMBERED = Buffer.from('Line,Sum insured\n0712345041,9000\n')
const LINE = { columns: { phone: 'Line' } }

describe("a cooperative's list", () => {
  const template = readTemplate('pawapay')
  let vault: string
  beforeEach(() => {
    vault = path.join(mkdtempSync(path.join(tmpdir(), 'nexus-members-')), 'vault')
  })
  afterEach(() => rmSync(path.dirname(vault), { recursive: true }))

  it('keeps the chosen columns, and never makes a sum insured the amount of a payment', async () => {
    for (const [bytes, person, lacking] of [
      [NUMBERED, '17', 'amount'],
      [UNNUMBERED, 'tel-254712345041', 'ID, amount'],
    ] as const) {
      await readMembers(vault, bytes, template, LINE).keepColumns()
      expect(readMembers(vault, bytes, template, {}).read.people[0]).to.include({ person, amount: 900_000n })
      expect(() => readPayees(vault, bytes, template, {})).to.throw(`no column of the ${lacking}:`)
    }
  })

  it("is read with a secretary's own headers for phone and sum", () => {
    const read = (header: string) =>
      readMembers(vault, Buffer.from(`${header}\n17,0712345041,Siaya,Bondo,9000\n`), template, {}).read.people[0]
    for (const header of [
      'Member No,Phone,County,Sub-County,Cover (Kshs)',
      'Member #,M-Pesa,Region,SUBCOUNTY,Insured amount in KES',
      'ID,Simu,Mkoa,Wilaya,Amount',
      'Member No.,Phone,Sub County,District,S.I. KSh',
    ])
      expect(read(header), header).to.include({ person: '17', amount: 900_000n })
    expect(read('M/No,Phone,County,Ward,Sum assured'), 'IDs stay as released').to.include({
      person: 'tel-254712345041',
    })
    expect(() => read('M/No,Phone,County,Ward,Cover')).to.throw('no column of the amount')
    expect(() => read('M/No,Phone,County,Ward,Cover (USD)')).to.throw('USD')
  })

  it('is asked for its phones, not for IDs that a sale does not need', () => {
    expect(asCommand(() => readMembers(vault, UNNUMBERED, template, {}))).to.throw('--column "phone=HEADER"')
  })

  it('corrects a number with the headers of its sale, or without amounts', () => {
    for (const bytes of [NUMBERED, Buffer.from('id,Line\n17,0712345041\n')])
      expect(readContacts(vault, bytes, template, LINE).read.people[0]).to.include({
        person: '17',
        to: '+254712345041',
      })
  })

  it('corrects no number without an ID, and says which ID she has', () => {
    expect(() => readContacts(vault, UNNUMBERED, template, LINE)).to.throw('her first number, such as tel-')
  })
})
