import { spawn } from 'node:child_process'
import { once } from 'node:events'
import path from 'node:path'
import type { Chain, Head } from '@nexus/runtime/chain/chain'
import { openPostgres, placeText } from '@nexus/runtime/database/postgres'
import { toPostgres } from '@nexus/runtime/database/postgres-sql'
import { openStore, type Store } from '@nexus/runtime/database/sqlite'
import { cursorOf, follow, followMigration } from '@nexus/runtime/events/follow'
import { expect } from 'chai'
import { startPostgres, type TestDatabase } from '../../support/postgres.ts'
import { eventually } from '../../support/process.ts'

const migrations = [
  `CREATE TABLE things (number INTEGER PRIMARY KEY AUTOINCREMENT, shortName TEXT NOT NULL UNIQUE, size INTEGER) STRICT`,
  `ALTER TABLE things ADD COLUMN note TEXT NOT NULL DEFAULT 'What?'`,
]

describe('a store in PostgreSQL (long)', () => {
  let database: TestDatabase
  before(async () => {
    database = await startPostgres()
  })
  after(() => database?.stop())
  const open = (schema = 'things', isAlone = false) => openPostgres(database.url, schema, migrations, { isAlone })

  it('keeps the cursor of followed events', async () => {
    const store = openPostgres(database.url, 'following', [followMigration])
    const chain = { config: { confirmations: 3, logBlocks: 40 } } as Chain // `follow` looks at nothing else
    const read: string[] = []
    const followed = {
      name: 'orders',
      fromBlock: 1,
      async read(from: bigint, to: bigint) {
        read.push(`${from}-${to}`)
        return []
      },
      forget() {},
      apply() {},
    }
    try {
      for (const number of [50n, 60n]) await follow(chain, store, { number } as Head, followed)
      expect([read, cursorOf(store, followed)]).to.deep.equal([['1-40', '41-50', '49-60'], 58])
    } finally {
      store.close()
    }
  })

  it('gives the same answers as one in a file', () => {
    const answersOf = (store: Store) => {
      const answers = [
        store.run('INSERT INTO things (shortName, size) VALUES (?, ?), (?, ?)', 'b', 2, 'B', null),
        store.run('INSERT OR IGNORE INTO things (shortName, size) VALUES (?, ?)', 'b', 3),
        store.run("INSERT INTO things (shortName, size) SELECT 'is it?', count(*) + ? FROM things", 2),
        store.all('SELECT * FROM things ORDER BY shortName'),
        store.get('SELECT count(*) AS count, max(size) AS size FROM things WHERE size > ?', 1),
        store.get('SELECT * FROM things WHERE shortName = ?', 'c'),
      ]
      expect(() =>
        store.atomically(() => {
          store.run('DELETE FROM things')
          store.run('INSERT INTO things (shortName) VALUES (?)', null)
        }),
      ).to.throw()
      const left = store.all('SELECT shortName FROM things ORDER BY rowid')
      store.close()
      return JSON.parse(JSON.stringify([...answers, left]))
    }
    expect(answersOf(open())).to.deep.equal(answersOf(openStore(':memory:', migrations)))
  })

  it('keeps what was committed, and each migration runs once', () => {
    const first = open('kept')
    first.run("INSERT INTO things (shortName) VALUES ('a')")
    first.close()
    const second = open('kept')
    expect(second.all('SELECT shortName, note FROM things')).to.deep.equal([{ shortName: 'a', note: 'What?' }])
    second.close()
  })

  it('lets several processes work on it, or one alone; each piece of work has one of them', () => {
    const [first, second] = [open('shared'), open('shared')]
    expect([first.claim('a'), second.claim('a'), second.claim('b')]).to.deep.equal([true, false, true])
    const alone = open('single', true)
    expect(() => open('single', true))
      .to.throw('another process uses single')
      .with.property('exitCode', 75)
    for (const store of [first, second, alone]) store.close()
  })

  it('never takes a late answer for that of the next question', () => {
    const waiting = { maxWaitMs: 60_000 }
    const store = openPostgres(database.url, 'late', migrations, waiting)
    waiting.maxWaitMs = 1
    expect(() => store.all('SELECT 1 AS answer, pg_sleep(0.2)'))
      .to.throw('no answer within')
      .with.property('exitCode', 75)
    waiting.maxWaitMs = 60_000
    expect(store.all('SELECT 2 AS answer')).to.deep.equal([{ answer: 2 }])
    store.close()
  })

  it('gets a new connection when it has lost one, and keeps the whole of a transaction whose answer it lost', async () => {
    const url = new URL(database.url)
    const proxy = spawn(process.execPath, [path.resolve('test/support/postgres-proxy.ts'), url.port], {
      stdio: ['pipe', 'pipe', 'inherit'],
    })
    url.port = `${await once(proxy.stdout, 'data')}`.trim()
    const store = openPostgres(url.href, 'cut', migrations, { isAlone: true })
    const add = () =>
      store.atomically(() => {
        store.run("INSERT OR IGNORE INTO things (shortName) VALUES ('a')")
        store.run("INSERT OR IGNORE INTO things (shortName) VALUES ('b')")
      })
    store.all("SELECT 'lose the answer' AS word")
    expect(add).to.throw('cannot be used').with.property('exitCode', 75)
    const names = () => store.all('SELECT shortName FROM things ORDER BY shortName')
    expect(names()).to.deep.equal([{ shortName: 'a' }, { shortName: 'b' }])
    add()
    expect(names()).to.have.length(2)
    store.close()
    proxy.stdin.end()
  })

  it('takes a lost transaction back, and goes on only if nobody else has used the database alone', async () => {
    const told: string[] = []
    const first = openPostgres(database.url, 'taken', migrations, { isAlone: true, onTakenOver: one => told.push(one) })
    const cut = () => first.all('SELECT pg_terminate_backend(pg_backend_pid())')
    const addAndCut = () =>
      first.atomically(() => {
        first.run("INSERT INTO things (shortName) VALUES ('lost')")
        cut()
      })
    expect(addAndCut).to.throw('cannot be used')
    expect(first.all('SELECT * FROM things')).to.deep.equal([])

    expect(cut).to.throw('cannot be used')
    const second = open('taken', true)
    expect(() => first.all('SELECT * FROM things')).to.throw('another process uses taken')
    second.close()
    expect(told).to.deep.equal([])
    await eventually('the first one to learn of it', async () => {
      expect(() => first.all('SELECT * FROM things')).to.throw()
      return told[0]
    })
    expect(told).to.have.length(1)
    expect(told[0]).to.contain('another process has used taken')
  })

  it('says which database it cannot use, without the password', () => {
    const url = database.url.replace(/\/postgres$/, '/missing')
    expect(() => openPostgres(url, 'x', []))
      .to.throw('database "missing" does not exist')
      .with.property('exitCode', 75)
    expect(placeText('postgresql://me:secret@db.example.org/x?password=secret')).to.equal(
      'postgresql://db.example.org/x',
    )
  })

  it('leaves text in quotes as it is', () => {
    expect(toPostgres("SELECT 'isIt?' AS aB WHERE a = ? AND b = ?", ['x', 1])).to.equal(
      `SELECT 'isIt?' AS "aB" WHERE a = $1 AND b = $2::bigint`,
    )
  })
})
