import { publishProjectText } from '@nexus/funding/chain/dossier'
import { tableOfApplications } from '@nexus/funding/review/decisions'
import { readDecisions, readRemovals } from '@nexus/funding/review/lists'
import { expect } from 'chai'
import { getAddress } from 'viem'

const [A, B, C] = ['a1', 'b2', 'c3'].map(byte => getAddress(`0x${byte.repeat(20)}`))
const bytesOf = (...lines: string[]) => Buffer.from(lines.join('\r\n'))
const removed = (...lines: string[]) => readRemovals(bytesOf(...lines)).map(({ account }) => account)

describe('a list of decisions', () => {
  it('is read as a spreadsheet saves it, without its undecided rows', () => {
    const text = `Spring round\n\nName;Applicant;Decision;Reason\nCafé;${A};ACCEPT;Très bien\n;;;\nx;${B};;\ny;${C?.toLowerCase()};Rejected;`
    expect(
      readDecisions(Buffer.from(text, 'latin1'), { reason: 'See the minutes', encoding: 'windows-1252' }),
    ).to.deep.equal([
      { line: 4, applicant: A, isAccepted: true, reason: 'Très bien', dossierHash: null },
      { line: 7, applicant: C, isAccepted: false, reason: 'See the minutes', dossierHash: null },
    ])
  })

  it('is read in Portuguese', () => {
    const decisions = readDecisions(bytesOf('applicant,decisão,motivo', `${A},Sim,Útil`, `${B},NÃO,Sem orçamento`))
    expect(decisions.map(({ isAccepted }) => isAccepted)).to.deep.equal([true, false])
  })

  it('is refused if another column decides otherwise', () => {
    for (const header of ['decision', 'After the appeal']) {
      const list = (second: string) => bytesOf(`applicant,decision,reason,${header}`, `${A},accept,Useful,${second}`)
      expect(() => readDecisions(list('rejected'))).to.throw(`"${header}" is not read, and could say which rows count`)
      expect(readDecisions(list('yes'))).to.have.length(1)
    }
  })

  it('names every bad row at once', () => {
    const rows = [
      `${A},accept,ok`,
      `${A},reject,no`,
      `${B},maybe,hm`,
      `${B},accept,`,
      '0x12,accept,ok',
      `${C},accept,a, b`,
    ]
    expect(() => readDecisions(bytesOf('applicant,decision,reason', ...rows))).to.throw(
      /line 3: line 2 decides.*line 4: unknown decision.*line 5: .*no reason.*line 6: .*no account.*line 7: .*more cells/s,
    )
  })
})

describe('a list of donors to remove', () => {
  it('removes only the marked rows, and each account once', () => {
    expect(removed('account,remove,group', `${A},X,1`, `${B},,1`, `${C},no,1`, `${A},yes,2`)).to.deep.equal([A])
  })

  it('counts whole if it has only accounts and remarks', () => {
    expect(removed('Account', `${A}`, `${B}`)).to.deep.equal([A, B])
    expect(removed('account,reason', `${A},one phone`)).to.deep.equal([A])
  })

  it('is refused if it is unclear who is meant', () => {
    expect(() => removed('account,remove', `${A},`)).to.throw('no row is marked')
    expect(() => removed('account,false?', `${A},yes`, `${B},no`)).to.throw('add a column "remove"')
    for (const [header, first, second] of [
      ['comment', 'yes', 'no'],
      ['', 'x', ''],
      ['note', 'a copy of another', 'she is real'],
      ['reason', 'one phone', ''],
    ])
      expect(() => removed(`account,${header}`, `${A},${first}`, `${B},${second}`), header).to.throw(
        'add a column "remove"',
      )
    expect(() => removed('account,remove', `${A},perhaps`)).to.throw('line 2: unknown mark')
    expect(() => removed('account,remove', `${A},yes`, `${A},no`)).to.throw('line 3: line 2 says the opposite')
  })
})

describe('the table of applications', () => {
  it('has nothing that moves the cursor or turns the text', () => {
    const { hash, uri } = publishProjectText('Wells\u001b[2J\u202e\n\nWater\u001b for all')
    const [, row] = tableOfApplications([{ applicant: A, status: 'waiting', uri, dossierHash: hash }] as never) // it reads no more
    expect(row?.slice(3, 5)).to.deep.equal(['Wells[2J', 'Water for all'])
  })
})
