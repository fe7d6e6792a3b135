import { Refusal } from '@nexus/kit/refusal'
import { readTemplate } from '@nexus/payments/formats/template'
import { readPeople } from '@nexus/payments/people/lists/people'
import { expect } from 'chai'
import { zipOf } from '../../oracles/support/zip.ts'
import { commandText } from '../../support/command-words.ts'

const kenya = readTemplate('mobile-money')
const bytes = (...lines: string[]) => Buffer.from(lines.join('\n'))
const phone = (n: number) => `07120000${n + 10}`
const amounts = (currency: string, ...written: string[]) => {
  const rows = written.map((amount, n) => `${n};Household ${n};${phone(n)};${amount}`)
  const { people, problems } = readPeople(
    bytes('id;name;phone;amount', ...rows),
    readTemplate('mobile-money', { currency }),
  )
  return [...people.map(({ amount }) => amount), ...problems.map(({ problem }) => problem)]
}
const refusal = (work: () => unknown): string => {
  try {
    work()
  } catch (error) {
    if (error instanceof Refusal) return `${error.code}: ${commandText(error)}`
    throw error
  }
  return 'nothing was refused'
}

describe('a spreadsheet of people to pay', () => {
  it('gives those who can be paid, and names the rows of the others', () => {
    const { people, problems } = readPeople(
      bytes(
        'Payments of March',
        '',
        'Household ID,Name,Phone,Amount (KES)',
        'A1,Household A,0712 000 001,4500',
        'A2,Household B,071200,4500',
        'A3,Household C,0712 000 003,4500',
        'A4,Household D,+254712000003,4500',
        'A5,Household E,0712 000 005,4500',
        'A5,Household E,0712 000 006,4500',
        'A7,Household G,0712 000 007,none',
        ',Total,,31500',
      ),
      kenya,
    )
    expect(people).to.deep.equal([
      { row: 4, person: 'A1', name: 'Household A', to: '+254712000001', bank: '', amount: 450_000n },
    ])
    expect(problems.map(({ row, kind }) => [row, kind])).to.deep.equal([
      [5, 'wrong number'],
      [6, 'duplicate'],
      [7, 'duplicate'],
      [8, 'duplicate'],
      [9, 'duplicate'],
      [10, 'wrong amount'],
    ])
    expect(JSON.stringify(problems)).not.to.match(/Household [A-G]|7120000/)
  })

  it('finds IDs that a spreadsheet changed', () => {
    const { people, problems } = readPeople(
      bytes(
        'id,name,phone,amount',
        '007,Household A,0712000001,10',
        '7,Household B,0712000002,10',
        '3.20101E+15,Household C,0712000003,10',
        'aB7,Household D,0712000004,10',
        'AB7,Household E,0712000005,10',
      ),
      kenya,
    )
    expect(people.map(({ person }) => person)).to.deep.equal(['aB7', 'AB7'])
    expect(problems.map(({ row, problem }) => [row, problem.split(':')[0]])).to.deep.equal([
      [2, 'the same ID as row 3'],
      [3, 'the same ID as row 2'],
      [4, 'a spreadsheet shortened the ID'],
    ])
  })

  it('reads amounts exactly, in the smallest unit of each currency', () => {
    expect(amounts('KES', '4,500', '12,000')).to.deep.equal([450_000n, 1_200_000n])
    expect(amounts('KES', '4,500.10', 'KES 0.07', '500/=')).to.deep.equal([450_010n, 7n, 50_000n])
    expect(amounts('KES', '4.500,10', '1,5')).to.deep.equal([450_010n, 150n])
    expect(amounts('UGX', '4,500', '20000')).to.deep.equal([4_500n, 20_000n])
    expect(amounts('TND', '4.5', '12.345')).to.deep.equal([4_500n, 12_345n])
    const [, wrong] = amounts('UGX', '4500', '10.5')
    expect(wrong).to.contain('more than 0 decimals')
    expect(amounts('KES', '5', '0', '-5').slice(1)).to.deep.equal(Array(2).fill('the amount must be above zero'))
  })

  it('asks where an amount or a column can mean two things', () => {
    expect(refusal(() => amounts('KES', '1.200', '3.500'))).to.contain('ambiguous-number: line 2: the amount "1.200"')
    expect(refusal(() => amounts('TND', '1,200', '3,500'))).to.contain('ambiguous-number')
    const two = bytes('id,name,phone,mobile number,amount', '1,A,0712000001,0712000002,5')
    expect(refusal(() => readPeople(two, kenya))).to.contain('which-column: "phone" and "mobile number"')
    expect(refusal(() => readPeople(bytes('name,phone,amount', 'A,0712000001,5'), kenya))).to.contain(
      'no column of the ID: call it "id"',
    )
  })

  it('reads accounts for a bank, with the zeros at their beginning', () => {
    const rows = bytes(
      'ID\tAccount name\tBank code\tAccount number\tAmount',
      '1\tHousehold\u0007 A\t01\t0012 345678\t12.5',
    )
    expect(readPeople(rows, readTemplate('bank')).people).to.deep.equal([
      { row: 2, person: '1', name: 'Household A', to: '0012345678', bank: '01', amount: 1_250n },
    ])
  })

  it('reads a workbook, whose phone numbers lost their zeros', () => {
    const cell = (value: string | number) =>
      typeof value === 'number' ? `<c><v>${value}</v></c>` : `<c t="inlineStr"><is><t>${value}</t></is></c>`
    const rows = [
      ['Household ID', 'Name', 'Phone', 'Amount (TND)'],
      [1, 'Household A', 20123456, 4.125],
      [2, 'Household B', '+216 98 123 456', 12.375],
    ].map(row => `<row>${row.map(cell).join('')}</row>`)
    const sheet = `<worksheet>${rows.join('')}</worksheet>`
    const book = zipOf({ 'xl/workbook.xml': '<workbook/>', 'xl/worksheets/sheet1.xml': sheet })
    const tunisia = readTemplate('mobile-money', { country: 'TN', currency: 'TND' })
    expect(refusal(() => readPeople(book, tunisia))).to.contain('--decimal-mark')
    const { people, problems } = readPeople(book, tunisia, '.')
    expect(problems).to.deep.equal([])
    expect(people.map(({ row, person, to, amount }) => [row, person, to, amount])).to.deep.equal([
      [2, '1', '+21620123456', 4_125n],
      [3, '2', '+21698123456', 12_375n],
    ])
  })
})
