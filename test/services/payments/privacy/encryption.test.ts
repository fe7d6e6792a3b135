import { createCipheriv, hkdfSync } from 'node:crypto'
import { chmodSync, cpSync, existsSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs'
import { DatabaseSync } from 'node:sqlite'
import { convert } from '@nexus/payments/store/encryption/convert'
import { isEncrypted, personal } from '@nexus/payments/store/encryption/personal'
import { createKeyFile } from '@nexus/payments/store/key-file'
import { encryptLedger, migrations, openLedger, paymentsOf } from '@nexus/payments/store/ledger'
import { openStore, type Store } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import { createCipher } from '../../../../services/payments/src/store/encryption/cipher.ts'
import { foundIn } from './search.ts'
import { addList, HOUSEHOLD_DATA, households, useFolder } from './world.ts'

describe('the cipher of a ledger', () => {
  const key = Buffer.alloc(32, 7)
  const cipher = createCipher(key, 'salt')

  it('wraps each text as a fresh AES-KWP cipher does, whatever came before', () => {
    const textKey = Buffer.from(hkdfSync('sha256', key, 'salt', 'nexus ledger text', 32))
    for (const text of ['7', 'Wanjiru Kamau', '7', 'ፋጡማ 🙂', 'x'.repeat(5_000)]) {
      const fresh = createCipheriv('id-aes256-wrap-pad', textKey, Buffer.from('a65959a6', 'hex'))
      const expected = Buffer.concat([fresh.update(text), fresh.final()]).toString('base64url')
      expect(cipher.encryptText(text).slice(7)).to.equal(expected)
      expect(cipher.decrypt(cipher.encryptText(text))).to.equal(text)
    }
  })

  it('notices changed and shortened values, and gives other ledgers other values', () => {
    const text = cipher.encryptText('+254712340021')
    const bytes = cipher.encryptBytes(Buffer.from('a list'))
    expect(`${cipher.decrypt(bytes)}`).to.equal('a list')
    const changed = text.slice(0, 10) + (text[10] === 'A' ? 'B' : 'A') + text.slice(11)
    for (const value of [changed, text.slice(0, 7), text.slice(0, -11), bytes.slice(0, -1), bytes.slice(0, 23)])
      expect(() => cipher.decrypt(value)).to.throw('was changed')
    expect(createCipher(key, 'other').encryptText('+254712340021').slice(7)).not.to.equal(text.slice(7))
  })
})

describe('INV-PAY-20: a ledger in a folder', () => {
  const { at, run, pay, refusal } = useFolder()
  const IMPORT = 'import flood.csv --provider mobile-money --by officer --ledger ledger'
  beforeEach(() => writeFileSync(at('flood.csv'), households(3).join('\n')))

  it('is encrypted from the start, with a private key outside its folder', async () => {
    const { stderr } = await run(IMPORT)
    expect(stderr).to.contain(at('home/.nexus/ledger.key'))
    expect(statSync(at('home/.nexus/ledger.key')).mode & 0o777).to.equal(0o600)
    const key = readFileSync(at('home/.nexus/ledger.key'), 'utf8').trim()
    expect(foundIn(at('ledger'), [...HOUSEHOLD_DATA, key])).to.deep.equal([])
    await pay('export all.csv --ledger ledger', { HOME: at('other-home') })
    expect(readFileSync(at('all.csv'), 'utf8')).to.match(/HH-70002,Wanjiru Kamau,.?\+254712340002/)
  })

  it('does nothing without its key, and goes on once the key is back', async () => {
    await pay(IMPORT)
    await pay('approve 1 --by manager --ledger ledger')
    const before = readFileSync(at('ledger/payments.db'))
    renameSync(at('home/.nexus/ledger.key'), at('saved.key'))
    const { code, message } = await refusal(IMPORT)
    expect([code, existsSync(at('home/.nexus/ledger.key'))]).to.deep.equal(['no-ledger-key', false])
    expect(message).to.contain('"flood"').and.to.contain('NEXUS_LEDGER_KEY_FILE')
    createKeyFile(at('home/.nexus/ledger.key'))
    for (const line of [IMPORT, 'send 1 --ledger ledger', 'encrypt --ledger ledger'])
      expect(await refusal(line)).to.include({ code: 'wrong-ledger-key' })
    expect(readFileSync(at('ledger/payments.db')).equals(before)).to.equal(true)
    const env = { NEXUS_LEDGER_KEY_FILE: at('saved.key') }
    expect(await pay(IMPORT, env)).to.include({ people: 0, known: 3 })
    chmodSync(at('saved.key'), 0o644)
    expect(await refusal(IMPORT, env)).to.include({ code: 'secret-readable' })
  })

  it('whose key is lost has a successor that pays no old payout again', async () => {
    await pay(IMPORT)
    const succeed = 'encrypt --ledger ledger --lost-key next'
    expect(await refusal(succeed)).to.include({ code: 'key-not-lost' })
    renameSync(at('home/.nexus/ledger.key'), at('lost.key'))
    expect((await pay(succeed)).closed).to.deep.equal(['flood'])
    expect(await refusal(succeed)).to.include({ code: 'ledger-not-empty' })
    const again = IMPORT.replace('--ledger ledger', '--ledger next')
    expect(await refusal(again)).to.include({ code: 'erased' })
    expect(await pay(`${again} --purpose June`)).to.include({ people: 3 })
  })

  it('never has its key in its folder, and is not made without one', async () => {
    const env = { NEXUS_LEDGER_KEY_FILE: at('ledger/key') }
    expect(await refusal(IMPORT, env)).to.include({ code: 'unusable-key-file' })
    const homeless = await refusal(IMPORT.replace('--ledger ledger', '--ledger other'), { HOME: at('flood.csv') })
    expect(homeless).to.include({ code: 'unusable-key-file' })
  })

  describe('that is plain', () => {
    const raw = () => openStore(at('ledger/payments.db'), migrations)
    const opened = <T>(work: (store: Store) => T, folder = at('ledger')): T => {
      const store = openLedger(folder, { keyFile: at('key') })
      try {
        return work(store)
      } finally {
        store.close()
      }
    }
    let payments: unknown
    beforeEach(() => {
      const store = raw()
      addList(store, 'flood', households(1_500))
      addList(store, 'flood', households(600)) // leaves names in free pages
      store.close()
      payments = opened(one => paymentsOf(one, 2))
    })
    /** Stops a conversion at a statement. @returns a copy of the folder as a crash would leave it */
    function crashAt(statement: RegExp, skip: number): string {
      const store = raw()
      let seen = 0
      const dying: Store = {
        ...store,
        run(sql, ...values) {
          if (!statement.test(sql) || seen++ < skip) return store.run(sql, ...values)
          cpSync(at('ledger'), at('crashed'), { recursive: true })
          throw new Error('killed')
        },
      }
      store.run('PRAGMA cache_size = 5') // changed pages reach the file before the commit
      expect(() => convert(dying, at('ledger'), at('key'))).to.throw('killed')
      store.close()
      return at('crashed')
    }

    it('stays so until one step converts it, and leaves nothing in free pages', () => {
      expect([opened(isEncrypted), foundIn(at('ledger'), HOUSEHOLD_DATA)]).to.deep.equal([false, HOUSEHOLD_DATA])
      expect([1, 2].map(() => encryptLedger(at('ledger'), at('key')).rows)).to.deep.equal([600, 0])
      expect(foundIn(at('ledger'), [...HOUSEHOLD_DATA, 'HH-71'])).to.deep.equal([])
      opened(store => {
        expect(paymentsOf(store, 2)).to.deep.equal(payments)
        const found = store.get('SELECT person FROM payments WHERE destination = ?', personal(store, '+254712340599'))
        expect(found?.['person']).to.equal('HH-70599')
      })
    })

    it('is whole and plain after a crash in the conversion', () => {
      const crashed = crashAt(/^UPDATE payments/, 550)
      expect(opened(store => [isEncrypted(store), paymentsOf(store, 2)], crashed)).to.deep.equal([false, payments])
    })

    it('is cleaned by the next command after a crash behind the conversion', () => {
      const crashed = crashAt(/^VACUUM/, 0)
      expect(foundIn(crashed, HOUSEHOLD_DATA)).not.to.deep.equal([])
      const look = (store: Store) => [isEncrypted(store), paymentsOf(store, 2), foundIn(crashed, HOUSEHOLD_DATA)]
      expect(opened(look, crashed)).to.deep.equal([true, payments, []])
    })

    it('shuts older releases out once it is encrypted, also after later migrations', () => {
      encryptLedger(at('ledger'), at('key'))
      for (const _ of [1, 2]) openStore(at('ledger/payments.db'), [...migrations, 'CREATE TABLE later (a)']).close()
      // All releases apply `migrations.slice(user_version)`.
      const db = new DatabaseSync(at('ledger/payments.db'))
      const [first = ''] = migrations
        .slice(0, 2)
        .slice(Number(db.prepare('PRAGMA user_version').get()?.['user_version']))
      expect(() => db.exec(first)).to.throw('table imports already exists')
      db.close()
    })
  })
})
