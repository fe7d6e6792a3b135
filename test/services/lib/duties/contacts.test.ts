import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { readContacts, tryReadContacts } from '@nexus/governance/watch/contacts'
import { expect } from 'chai'

const ANA = '0x70997970C51812dc3A010C7d01b50e0d17dc79C8'

describe('the contacts file', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-contacts-'))
  after(() => rmSync(folder, { recursive: true }))
  function save(content: string | Buffer, name = 'contacts.csv'): string {
    writeFileSync(path.join(folder, name), content)
    return path.join(folder, name)
  }
  const expected = [
    { seat: 0, email: 'chair@union.example' },
    { seat: 0, email: 'deputy@union.example' },
    { account: ANA, webhook: 'https://hooks.example/a' },
  ]

  it('reads a table as spreadsheets save it, and a JSON list', () => {
    const table = `Our contacts\r\n\r\nName;Seat;Account;E-mail;Webhook\r\nUnion;0;;"Dr. Ana Mwangi <chair@UNION.example>; mailto:deputy@union.example";\r\n;;;;\r\nAna;; ${ANA.toLowerCase()} ;;https://hooks.example/a\r\nNot known yet;3;;;\r\n`
    expect(readContacts(save(table))).to.deep.equal(expected)
    expect(() => readContacts(save(Buffer.from(`\ufeff${table}`, 'utf16le')))).to.throw(
      /line 1 is not UTF-8 text(?!.*--encoding)/,
    )
    expect(readContacts(save(JSON.stringify([...expected, ...expected]), 'contacts.json'))).to.deep.equal(expected)
  })

  it('takes the names of the network file', () => {
    const names = {
      seats: ['Bank', 'Union'],
      accounts: new Map([['operator-1', ANA] as const, ['operator-2', undefined] as const]),
    }
    const file = save('seat,account,email\nunion,,a@b.example\n,operator-1,c@d.example\n,operator-2,e@f.example\n')
    expect(readContacts(file, names)).to.deep.equal([
      { seat: 1, email: 'a@b.example' },
      { account: ANA, email: 'c@d.example' },
    ])
  })

  it('names each bad line without its address, and keeps the others for a running watcher', () => {
    const rows = [
      '7,,a@b.example',
      `,${ANA.replace('C5', 'c5')},a@b.example`,
      '1,,a@b',
      ',,a@b.example',
      '1,,a@b.example,c@d.example',
    ]
    const file = save(['seat,account,email', ...rows, '2,,good@b.example'].join('\n'))
    const { contacts, problems } = tryReadContacts(file)
    expect(contacts).to.deep.equal([{ seat: 2, email: 'good@b.example' }])
    expect(problems.map(problem => problem.split(/[:"]/, 2).join(':').trim())).to.deep.equal([
      'line 2: invalid seat',
      'line 3: invalid account',
      'line 4: invalid e-mail address',
      'line 5: it names no seat or account',
      'line 6: it has more cells than the header',
    ])
    expect(problems.join()).not.to.include('a@b')
    expect(() => readContacts(file)).to.throw('contacts.csv: line 2: invalid seat "7"')
    expect(() => readContacts(save('seat,phone\n1,0700\n'))).to.throw('no column is called "email" or "webhook"')
    expect(() => readContacts(save('[{ "seat": 1, "mail": "a@b.example" }]', 'contacts.json'))).to.throw('entry 1')
  })
})
