import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { readHouseholds } from '@nexus/cover/terms/distribution/households'
import { claimLines, createList, readClaim, readList } from '@nexus/cover/terms/distribution/list'
import { readListFile } from '@nexus/cover/terms/distribution/list-file'
import { proofOf, rootOf, sumTree } from '@nexus/cover/terms/distribution/sum-tree'
import { openPlainTable } from '@nexus/kit/tables/table-file'
import { expect } from 'chai'
import { id } from 'ethers'
import { getAddress } from 'viem'
import { randomNumbers, referenceTree } from '../../../contracts/capital/distribution/reference.ts'
import { listText } from '../../../support/list-text.ts'

const accountOf = (n: number): `0x${string}` => `0x${id(`account ${n}`).slice(2, 42)}`
const entriesOf = (count: number) =>
  Array.from({ length: count }, (_, n) => ({
    ...{ account: accountOf(n), weight: BigInt(n % 5) + 1n, salt: id(`salt ${n}`) as `0x${string}` },
  }))
const [a, b, c] = [accountOf(0), accountOf(1), accountOf(2)]
const read = (text: string, choice = {}) => readHouseholds(new TextEncoder().encode(text), choice)
const refusal = (text: string, choice = {}) => {
  try {
    return read(text, choice)
  } catch (error) {
    return (error as Error).message
  }
}

describe('A list of households', () => {
  it('has the root and the proofs of the tree that the contract is tested with', () => {
    const random = randomNumbers(3)
    for (const count of [1, 2, 3, 5, 8, 13, 33]) {
      const entries = entriesOf(count)
      const tree = sumTree(entries)
      const expected = referenceTree(new Map(entries.entries()), tree.depth)
      expect(rootOf(tree)).to.equal(expected.root)
      for (let n = 0; n < 8; n++) {
        const first = random(count)
        const size = 1 + random(count - first)
        expect(proofOf(tree, first, size), `${size} from ${first} of ${count}`).to.deep.equal(
          expected.proof(first, size),
        )
      }
    }
  })

  it('is read as it was written, and refused once a weight was changed', () => {
    const list = createList(getAddress(a), 1_900_000_000, entriesOf(5))
    const text = listText(list)
    expect(readList(JSON.parse(text))).to.deep.equal(list)
    expect(() => readList(JSON.parse(text.replace('"weight":"2"', '"weight":"3"')))).to.throw('the list was changed')
    const third = readClaim(JSON.parse([...claimLines(list)][2] ?? ''))
    expect(third).to.deep.equal({
      ...{ terms: list.terms, first: 2, entries: [list.entries[2]], proof: proofOf(list.tree, 2) },
    })
  })

  it('is read from its file line by line, and left to the JSON parser if it is cut off or has another layout', () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-list-'))
    const fromFile = (text: string) => {
      writeFileSync(path.join(folder, 'list.json'), text)
      const found = readListFile(path.join(folder, 'list.json'))
      const fiat = found?.fiat && { ...found.fiat, recipients: [...found.fiat.recipients] }
      return found && { ...found, entries: [...found.entries], fiat }
    }
    try {
      const recipients = entriesOf(600).map(({ account, salt }) => ({ account, recipientId: salt }))
      const fiat = { initiator: a, approver: b, recipients }
      const list = { ...createList(getAddress(a), 1_900_000_000, entriesOf(600)), fiat } // more than one chunk
      const text = listText(list)
      expect(readList(JSON.parse(text))).to.deep.equal(list)
      for (const same of [text, text.replaceAll('\n', '\r\n')]) expect(fromFile(same)).to.deep.equal(list)
      expect(() => fromFile(text.replace('"weight":"2"', '"weight":"3"'))).to.throw('the list was changed')
      for (const other of ['', text.slice(0, -3), `${text}x`, text.replace('},\n', '}\n'), text.replaceAll('\n', '')])
        expect(fromFile(other)).to.equal(undefined)
    } finally {
      rmSync(folder, { recursive: true })
    }
  })

  it('is read from a plain table in pieces, with the numbers of its lines', () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-table-'))
    const open = (text: string) => {
      writeFileSync(path.join(folder, 'table.csv'), text)
      return openPlainTable(path.join(folder, 'table.csv'))
    }
    try {
      const rows = Array.from({ length: 2_000 }, (_, n) => [accountOf(n), `${n}`])
      const text = `\ufeffA title\r\n\r\naccount,weight\r\n${rows.join('\r\n')}`
      const found: unknown[] = []
      open(text)?.visitRecords({ delimiter: ',', headerLine: 3 }, (fields, line) => found.push([line, ...fields]))
      expect(found).to.deep.equal([['account', 'weight'], ...rows].map((row, n) => [n + 3, ...row]))
      const readAll = (end: string) => () => open(text + end)?.visitRecords({ delimiter: ',', headerLine: 3 }, () => {})
      expect(readAll('\r\n"')).to.throw('line 2004: a quote that does not end')
      expect(readAll('1'.repeat(70_000))).to.throw('line 2003: more than 65536 characters')
    } finally {
      rmSync(folder, { recursive: true })
    }
  })

  it('finds a repeated account among many, and scales all weights to the last row', () => {
    const rows = Array.from({ length: 500 }, (_, n) => `${accountOf(n)};${n + 1}`)
    expect(refusal(['account;weight', ...rows, rows[123]].join('\n'))).to.match(/^line 502: .* is also on line 125/)
    const weights = read(['account;weight', ...rows, `${accountOf(500)};0,25`].join('\n')).map(({ weight }) => weight)
    expect([weights[0], weights[499], weights[500]]).to.deep.equal([100n, 50_000n, 25n])
  })

  const plain = [
    { account: a, weight: 3n },
    { account: b, weight: 12n },
  ]
  const asSaved: Record<string, string> = {
    commas: `account,weight\n${a},3\n${b},12\n`,
    'semicolons and CRLF': `Account;Weight\r\n${a};3\r\n${b};12\r\n`,
    'a title, empty rows and other columns': `Households of the river\n\nName,Wallet,Members\nAna,${a},3\n,,\nBo,${b},12\n,,\n`,
    'quotes, blanks and capital letters': `"account" , "weight"\n" ${a.toUpperCase()}",3\n${b} ,"12"\n`,
    decimals: `wallet\tshare\n${a}\t0.3\n${b}\t1.20\n`,
    'three decimals in some rows': `wallet,share\n${a},0.3\n${b},1.200\n`,
    'decimal commas': `wallet;share\n${a};0,3\n${b};1,2\n`,
  }
  for (const [form, text] of Object.entries(asSaved))
    it(`is read from a table with ${form}`, () => expect(read(text)).to.deep.equal(plain))

  it('is read where points stand between thousands', () =>
    expect(read(`wallet;members\n${a};1.200.000\n${b};1.200\n${c};7\n`).map(({ weight }) => weight)).to.deep.equal([
      1_200_000n,
      1_200n,
      7n,
    ]))

  it('is read where the columns are called something else, or there are no weights', () => {
    const text = `Konto,Anteil\n${a},3\n${b},12\n`
    expect(read(text, { account: 'konto', weight: 'Anteil' })).to.deep.equal(plain)
    expect(read(`account\n${a}\n${b}\n`, { equal: true }).map(({ weight }) => weight)).to.deep.equal([1n, 1n])
  })

  const refused: [string, string, RegExp][] = [
    ['a household twice', `account,weight\n${a},1\n${b},1\n${a.toUpperCase()},2\n`, /line 4: .* is also on line 2/],
    ['a typing error', 'account,weight\n0x52908400098527886E0F7030069857D2E4169Ee7,1\n', /line 2: .*checksum is wrong/],
    ['a name for an account', `account,weight\n${a},1\nBen,1\n`, /line 3: "Ben" is no account/],
    ['an empty account', `account,weight\n,1\n`, /line 2: the account is empty/],
    ['a weight of nothing', `account,weight\n${a},0\n`, /line 2: the weight "0" is no number above zero/],
    ['a weight below nothing', `account,weight\n${a},-1\n`, /line 2: the weight "-1"/],
    ['a weight that is a word', `account,weight\n${a},much\n`, /line 2: the weight "much"/],
    [
      'points that may be decimals or thousands',
      `wallet;members\n${a};3\n${b};1.200\n`,
      /line 3: .* can be 1200 or 1.2:/,
    ],
    ['two columns that may be the weight', `account,share,members\n${a},1,2\n`, /"share" and "members" can both be/],
    ['no weights', `account,name\n${a},Ana\n`, /no column of weights/],
    ['no accounts', `name,weight\nAna,1\n`, /no column of accounts/],
    ['no households', 'account,weight\n', /no households below the header/],
    ['a weight with many decimals', `account,weight\n${a},22500000\n${c},4500.000000000001\n`, /digits.* in line 3/],
    ['weights beyond 64 bits', `account,weight\n${a},18446744073709551615\n${c},1\n`, /too many digits/],
  ]
  for (const [what, text, message] of refused)
    it(`with ${what} is refused, and the message says where`, () => expect(refusal(text)).to.match(message))
})
