/** programme/ledger.ts has the lists, and what the officers made of each row. */
import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect } from 'chai'
import { IMPORTS } from './programme/ledger.ts'
import { usePart } from './programme/networks.ts'
import { expectRecordedReports } from './programme/observe.ts'

describe("the ninth release's ledger, with corrections and an ignored column", function () {
  this.bail(true)
  const ledger = usePart('v9', 'ledger')
  const readRows = (name: string) => ledger().read(name).trim().split(/\r?\n/).slice(1)

  it('asks once more about the ignored column, which has few values, and pays nobody again', async () => {
    for (const line of [IMPORTS.april, IMPORTS.may]) {
      const { people, problems } = await ledger().run(`${line} --dry-run`)
      expect([people, JSON.stringify(problems).includes('--ignore-column \\"Notes\\"')]).to.deep.equal([0, true])
      expect(await ledger().run(`${line} --ignore-column Notes`)).to.include({ people: 0 })
    }
  })

  it('then reads its lists as that release did', () => expectRecordedReports(ledger()))

  it('pays the approved list as the officer corrected it', async () => {
    await ledger().run('pay send 2')
    const payments = readRows('payments-2.csv')
      .map(row => row.split(','))
      .map(([, phone, , amount]) => `${phone} ${Number(amount)}`)
    expect(payments).to.have.members([51, 52, 53, 54, 55, 56, 57, 58, 62, 63].map(n => `2547123450${n} 4500`))
  })

  it('finds the same rows in another order, and plans only a new one', async () => {
    const { read, folder, run } = ledger()
    for (const [list, known] of [
      ['april', 4],
      ['may', 10],
    ] as const) {
      const file = `${list}.csv`
      const added = 'HH-30,Household 30,0712 345 090,500,Active,,has a boat'
      writeFileSync(path.join(folder, file), [read(file).split('\n')[0], added, ...readRows(file).reverse()].join('\n'))
      expect(await run(`${IMPORTS[list]} --ignore-column Notes`), list).to.include({ people: 1, known })
    }
  })

  it('holds a changed row whose correction it has stored, until the list has the corrected value', async () => {
    const { read, folder, run } = ledger()
    const original = read('may.csv')
    async function importWith(cells: string): Promise<string[]> {
      writeFileSync(path.join(folder, 'may.csv'), original.replace('Household 2,71234505,', cells))
      const { problems } = await run(`${IMPORTS.may} --dry-run`)
      return problems.flatMap(({ problem }: { problem: string }) =>
        /an officer corrected/.test(problem) ? problem : [],
      )
    }
    expect(await importWith('Household 2,71234505,')).to.deep.equal([])
    expect(`${await importWith('Household 2,0712 345 099,')}`).to.match(/this person's phone.*--release-row \d+$/)
    expect(await importWith('Household 2,0712 345 052,')).to.deep.equal([])
  })

  it('lets the released member count', async () => {
    expect(await ledger().run(IMPORTS.members)).to.include({ people: 3 })
  })
})
