import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { openLedger } from '@nexus/payments/store/ledger'
import { send } from '@nexus/payments/transfers/send'
import { expect } from 'chai'
import { unzipSync } from 'fflate'
import { tablesIn } from '../../../releases/surface/databases.ts'
import { foundIn } from './search.ts'
import { AT, useFolder } from './world.ts'

const PERSONAL = ['HH-7000', 'Wanjiru', 'Odhiambo', '71234002', 'Kovalenko', 'DE65120300000000001000', 'Chebet']

// `record-ledger.ts` made the fixtures with each release's own commands. The first release had no ledger of payments.
for (const release of ['second', 'third'])
  describe(`a ledger that the ${release} release wrote`, () => {
    const { at, pay } = useFolder()
    const onLedger = (line: string) => pay(`${line} --ledger ledger`)
    const read = (file: string) => readFileSync(at(file), 'utf8')
    beforeEach(() => {
      const zip = readFileSync(path.join(import.meta.dirname, 'fixture', `${release}.zip`))
      for (const [name, bytes] of Object.entries(unzipSync(zip))) {
        mkdirSync(path.dirname(at(name)), { recursive: true })
        writeFileSync(at(name), bytes)
      }
    })

    it('keeps every value through the migrations and the encryption', async () => {
      const db = new DatabaseSync(at('ledger/payments.db'))
      const queries = Object.entries(tablesIn(db)).map(
        ([table, columns]) => `SELECT ${Object.keys(columns).join(', ')} FROM ${table} ORDER BY rowid`,
      )
      const rows = queries.map(query => db.prepare(query).all())
      db.close()
      expect(foundIn(at('ledger'), PERSONAL)).to.deep.equal(PERSONAL)
      await onLedger('encrypt')
      expect(foundIn(at('ledger'), PERSONAL)).to.deep.equal([])
      const store = openLedger(at('ledger'), { keyFile: at('home/.nexus/ledger.key') })
      const after = queries.map(query => store.all(query))
      store.close()
      expect(after).to.deep.equal(rows)
    })

    for (const form of ['plain', 'encrypted'])
      it(`goes on ${form}, and pays nobody twice`, async () => {
        if (form === 'encrypted') await onLedger('encrypt')
        const shown = await onLedger('show')
        for (const [n, before] of JSON.parse(read('shown.json')).entries()) expect(shown[n]).to.deep.include(before)
        const flood = await onLedger('import flood.csv --provider mobile-money --by officer')
        expect(flood).to.include({ people: 0, known: 3 })
        await onLedger('send 2 --out again')
        expect(read('again/payments-2.csv').match(/254712\d+/g)).to.deep.equal(['254712340032'])
        // These two files have a refused payment, so they do not leave again.
        for (const number of [1, 3]) await onLedger(`send ${number} --out again`)
        expect(readdirSync(at('again'))).to.deep.equal(['payments-2.csv'])
        const store = openLedger(at('ledger'), { keyFile: at('home/.nexus/ledger.key') })
        const texts = [1, 3].map(number => send(store, number, AT).files[0]?.text)
        store.close()
        expect(texts).to.deep.equal([read('sent/payments-1.csv'), read('sent/payments-3.xml')])
        await onLedger(
          `results ${readdirSync(at('bank/out'))
            .map(file => `bank/out/${file}`)
            .join(' ')}`,
        )
        const rent = await onLedger('import rent.csv --provider bank.json --by officer --retry')
        expect(rent).to.include({ people: 1, known: 1, corrected: 1 })
        expect(await onLedger('approve 5 --by manager')).to.include({ people: 1 })
      })
  })
