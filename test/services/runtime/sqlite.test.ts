import { copyFileSync, mkdirSync, mkdtempSync, rmSync, statSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { NexusError } from '@nexus/kit/errors'
import { openStore } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'

describe('a database that cannot be used', () => {
  let folder: string
  let file: string
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-sqlite-'))
    file = path.join(folder, 'a.db')
  })
  afterEach(() => rmSync(folder, { recursive: true }))

  const migrations = ['CREATE TABLE t (n INTEGER, text TEXT) STRICT']
  const refusal = (at = file) => {
    try {
      openStore(at, migrations).close()
    } catch (error) {
      expect(error).to.be.instanceOf(NexusError)
      const { code, exitCode, message } = error as NexusError
      expect(message).to.contain(at)
      return { code, exitCode, message }
    }
    throw new Error('it was opened')
  }
  const filled = () => {
    const store = openStore(file, migrations)
    store.atomically(() => {
      for (let n = 0; n < 200; n++) store.run('INSERT INTO t VALUES (?, ?)', n, 'x'.repeat(500))
    })
    store.close()
  }

  it('is no database: trying again does not help, a copy does', () => {
    writeFileSync(file, 'these are no pages of a database. '.repeat(400))
    const { code, exitCode, message } = refusal()
    expect({ code, exitCode }).to.deep.equal({ code: 'store-damaged', exitCode: 2 })
    expect(message).to.contain('Put back a copy').and.to.contain('Do not delete')
  })

  it('has lost its end', () => {
    filled()
    truncateSync(file, Math.floor(statSync(file).size / 2 / 4096) * 4096)
    expect(refusal()).to.include({ code: 'store-damaged', exitCode: 2 })
  })

  it('is a folder, or lies below a file', () => {
    mkdirSync(file)
    expect(refusal()).to.include({ code: 'store-unusable', exitCode: 2 })
    writeFileSync(path.join(folder, 'b'), '')
    expect(refusal(path.join(folder, 'b', 'c.db'))).to.include({ code: 'store-unusable', exitCode: 2 })
  })

  it('is opened again from a whole copy', () => {
    filled()
    const copy = path.join(folder, 'copy.db')
    copyFileSync(file, copy)
    truncateSync(file, 8192)
    refusal()
    copyFileSync(copy, file)
    const store = openStore(file, migrations)
    expect(store.get('SELECT count(*) AS n FROM t')).to.deep.include({ n: 200 })
    store.close()
  })

  it('says while it runs that the disk is full, and goes on when it is not', () => {
    const store = openStore(file, migrations)
    store.get('PRAGMA max_page_count = 3') // as a full disk answers
    expect(() => store.run('INSERT INTO t VALUES (1, ?)', 'x'.repeat(50_000)))
      .to.throw('disk is full')
      .with.property('exitCode', 75)
    store.get('PRAGMA max_page_count = 1000')
    store.run('INSERT INTO t VALUES (1, ?)', 'x'.repeat(50_000))
    store.close()
  })
})
