import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { DatabaseSync } from 'node:sqlite'
import { personKey, targetKey } from '@nexus/payments/formats/same-person'
import { readTemplate } from '@nexus/payments/formats/template'
import { WITHOUT_PERSON } from '@nexus/payments/payouts/record'
import { findLastPayments, hasEarlierPayments } from '@nexus/payments/store/earlier-payments'
import { hear } from '@nexus/payments/store/heard'
import { encryptLedger, type ImportRow, openLedger, type Payment, paymentsOf } from '@nexus/payments/store/ledger'
import { markApproved, rejectImport } from '@nexus/payments/transfers/approval'
import { eraseBefore } from '@nexus/payments/transfers/records'
import { findRepeats } from '@nexus/payments/transfers/repeats'
import { send } from '@nexus/payments/transfers/send'
import type { Store } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import { unpackFolder } from '../../releases/programme/archive.ts'
import { openPlainLedger } from './plain-ledger.ts'
import { foundIn } from './privacy/search.ts'
import { AT, addList, households, useFolder } from './privacy/world.ts'

const bank = readTemplate('bank')
const importsOf = (store: Store) => store.all<ImportRow>('SELECT * FROM imports ORDER BY number')

/** Compares both searches, for each import, with a reading of the whole ledger. @returns how many last and repeated payments there are */
function expectAsWholeLedger(store: Store, at = AT): { last: number; repeated: number } {
  const imports = importsOf(store).map(one => ({ ...one, payments: paymentsOf(store, one.number) }))
  const everybody = imports.flatMap(({ payments }) => payments.map(({ person }) => person))
  const keyOf = ({ destination, bank, amount }: Payment) => `${targetKey(destination, bank)} ${amount}`
  const found = { last: 0, repeated: 0 }
  for (const own of imports) {
    const last = new Map<string, unknown>()
    for (const { number, approvedAt, currency, payments } of imports)
      if (number < own.number && approvedAt !== null)
        for (const { person, name, destination, bank, amount } of payments)
          last.set(personKey(person), { import: number, person, name, destination, bank, amount, currency })
    const lastFound = [...findLastPayments(store, everybody, own.number)].map(([key, one]) => [key, { ...one }])
    expect(Object.fromEntries(lastFound), `before import ${own.number}`).to.deep.equal(Object.fromEntries(last))
    expect(hasEarlierPayments(store, own.number)).to.equal(last.size > 0)
    const keys = new Set(own.payments.map(keyOf))
    const repeats = imports
      .filter(one => one.purpose !== own.purpose && one.currency === own.currency && !one.erasedAt)
      .map(one => [one.number, one.payments.filter(it => it.state !== 'refused' && keys.has(keyOf(it))).length])
      .filter(([, people]) => people !== 0)
      .reverse()
    const repeatsFound = findRepeats(store, own.number, at).map(({ other, people }) => [other.number, people])
    expect(repeatsFound, `repeats of import ${own.number}`).to.deep.equal(repeats)
    found.last += last.size
    found.repeated += repeats.length
  }
  return found
}

describe('the earlier payments of a person or an account', () => {
  const { at, pay, refusal } = useFolder()

  for (const seed of [1, 2, 3])
    it(`are those of the whole ledger after rejections, withdrawals, returns, erasures and encryption (seed ${seed})`, () => {
      let state = seed
      const below = (max: number) => {
        state = (state * 48_271) % 2_147_483_647
        return state % max
      }
      const pick = <T>(all: readonly T[]) => all[below(all.length)] as T
      const options = { keyFile: at('key') }
      let store = openPlainLedger(at('ledger'), options)
      const answer = (number: number, said: () => 'booked' | 'refused' | 'returned') => {
        for (const { id } of paymentsOf(store, number)) {
          const word = said()
          if (word === 'returned') hear(store, id, { said: 'booked', source: 'first reply' })
          hear(store, id, { said: word, source: 'reply' })
        }
      }
      const row = (n: number) => {
        const id = pick([`7700${n}`, `007700${n}`, `7700${n}.0`, `"77,00${n}"`, `H${n}`])
        return `${id},Member ${n},${pick(['', '00'])}55500${n}${below(2)},${pick(['11', '011', '63'])},${pick([10, 20])}`
      }
      try {
        for (let step = 0; step < 12; step++) {
          const rows = [0, 1, 2, 3, 4, 5].filter(n => n === 0 || below(4) > 0).map(row)
          const number = Number(addList(store, `Month ${step}`, ['id,name,account,bank,amount', ...rows], bank).number)
          const reject = () => rejectImport(store, { number, by: 'manager', at: AT, hasLogin: false, reason: 'wrong' })
          const fate = (['sent', 'waiting', 'sent', 'rejected', 'approved', 'withdrawn'] as const)[(step + seed) % 6]
          if (fate !== 'waiting' && fate !== 'rejected') markApproved(store, number, 'manager', AT)
          if (fate === 'sent') {
            send(store, number, AT)
            answer(number, () => pick(['booked', 'refused', 'returned'] as const))
          }
          expectAsWholeLedger(store)
          if (fate === 'rejected' || fate === 'withdrawn') reject()
          // An earlier release writes no aliases.
          if (below(3) === 0)
            store.run('UPDATE payments SET personAlias = NULL, destinationAlias = NULL WHERE import = ?', number)
          if (step === 4) {
            store.close()
            encryptLedger(at('ledger'), options.keyFile)
            store = openLedger(at('ledger'), options)
          }
          if (step === 7) expect(eraseBefore(store, '2030', AT).filter(one => one.payments > 0)).not.to.be.empty
        }
        const { last, repeated } = expectAsWholeLedger(store)
        expect(Math.min(last, repeated)).to.be.above(0)
        expect(foundIn(at('ledger'), ['77000', '77001', '555000', '555001'])).to.deep.equal([])
      } finally {
        store.close()
      }
    })

  it('are found for a list that needs several lookups', () => {
    const store = openLedger(null)
    for (const purpose of ['April', 'May'])
      markApproved(store, Number(addList(store, purpose, households(1_001)).number), 'manager', AT)
    store.run('UPDATE payments SET personAlias = NULL, destinationAlias = NULL')
    expect(expectAsWholeLedger(store)).to.deep.equal({ last: 1_001, repeated: 2 })
    store.close()
  })

  it('keep no spelling of a person who is erased from her payments', () => {
    const store = openLedger(null)
    addList(store, 'April', ['id,name,account,bank,amount', '0077001,Amina,00555001,11,10'], bank)
    const row = () => JSON.stringify(paymentsOf(store, 1))
    expect(row()).to.contain('"77001"').and.to.contain('"555001"')
    store.run(`UPDATE payments SET ${WITHOUT_PERSON}`)
    expect(row()).not.to.match(/77001|555001/)
    store.close()
  })

  it('are found in the book that release v8 wrote (long)', () => {
    mkdirSync(at('kept'))
    unpackFolder('test/releases/v8/programme.zip.zst', at('kept'))
    const store = openLedger(at('kept/world/home/payments'), {
      keyFile: at('kept/world/home/payees.key'),
      journal: at('journal'),
    })
    try {
      const countUnread = () => store.all('SELECT id FROM payments WHERE personAlias IS NULL').length
      expect(countUnread()).to.be.above(0)
      // On this day, every import is recent.
      expect(expectAsWholeLedger(store, '2000-01-01T00:00:00.000Z').last).to.be.above(0)
      expect(countUnread()).to.equal(0)
    } finally {
      store.close()
    }
  })

  it('need no check of the whole file, which still comes before anything is sent', async () => {
    writeFileSync(at('list.csv'), households(2).join('\n'))
    await pay('import list.csv --provider mobile-money --by officer --ledger ledger')
    const file = at('ledger/payments.db')
    const db = new DatabaseSync(file)
    const { rootpage } = db.prepare("SELECT rootpage FROM sqlite_schema WHERE name = 'complaints'").get() ?? {}
    const pageBytes = Number(db.prepare('PRAGMA page_size').get()?.['page_size'])
    db.close()
    writeFileSync(file, readFileSync(file).fill(0xff, (Number(rootpage) - 1) * pageBytes, Number(rootpage) * pageBytes))
    await pay('approve 1 --by manager --ledger ledger')
    expect(await refusal('send 1 --ledger ledger')).to.include({ code: 'ledger-damaged' })
    expect(existsSync(at('payments-1.csv'))).to.equal(false)
  })
})
