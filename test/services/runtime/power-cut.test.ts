import { spawnSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { openStore } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import { createDisks, type Disk, whyNoPowerCuts } from '../../support/power-cut/disk.ts'
import { seededRandom } from '../../support/power-cut/random.ts'
import { quickly } from '../../support/process.ts'

describe('A power cut', () => {
  let disks: ReturnType<typeof createDisks>
  let disk: Disk
  let count = 0
  before(function () {
    const reason = whyNoPowerCuts()
    if (reason) {
      console.log(`      skipped: ${reason}`)
      this.skip()
    }
    disks = createDisks()
  })
  after(() => disks?.remove())
  beforeEach(() => {
    disk = disks.create(`disk-${count++}`)
  })

  const run = (program: string, killAt = 0) => {
    const args = [...quickly, '--input-type=module', '-e', program]
    const ended = spawnSync(process.execPath, args, {
      env: { ...disk.env(killAt), FOLDER: disk.folder },
      encoding: 'utf8',
    })
    if (ended.signal !== 'SIGKILL') expect(ended.status, ended.stderr).to.equal(0)
    return { output: ended.stdout, isKilled: ended.signal === 'SIGKILL' }
  }
  const helpers = `
    import fs from 'node:fs'
    process.chdir(process.env.FOLDER)
    const sync = name => { const fd = fs.openSync(name, 'r'); fs.fsyncSync(fd); fs.closeSync(fd) }
    const write = (name, text) => fs.writeFileSync(name, text)
  `
  const filesLeft = () =>
    Object.fromEntries(readdirSync(disk.folder).map(name => [name, readFileSync(path.join(disk.folder, name), 'utf8')]))

  const cases: [what: string, program: string, left: Record<string, string>][] = [
    ['a new file that was not synced', `write('a', 'new')`, { old: 'old' }],
    ['a new file whose folder was not synced', `write('a', 'new'); sync('a')`, { old: 'old' }],
    ['the text of a file if only its folder was synced', `write('a', 'new'); sync('.')`, { old: 'old', a: '' }],
    ['nothing that was synced', `write('a', 'new'); sync('a'); sync('.')`, { old: 'old', a: 'new' }],
    [
      'what was changed after it was synced',
      `write('old', 'changed'); sync('old'); write('old', 'x')`,
      { old: 'changed' },
    ],
    ['a new name', `fs.renameSync('old', 'a')`, { old: 'old' }],
    ['a deletion', `fs.rmSync('old'); write('b', 'uses its inode')`, { old: 'old' }],
  ]
  for (const [what, program, left] of cases)
    it(`loses ${what}`.replace('loses nothing', 'does not lose anything'), () => {
      writeFileSync(path.join(disk.folder, 'old'), 'old')
      disk.syncAll()
      run(helpers + program)
      disk.cut()
      expect(filesLeft()).to.deep.equal(left)
    })

  it('leaves any part of what was not synced', () => {
    const file = path.join(disk.folder, 'file')
    const seen = new Set<string>()
    const random = seededRandom(3)
    for (let n = 0; n < 20; n++) {
      writeFileSync(file, 'o'.repeat(4_096))
      disk.syncAll()
      writeFileSync(file, 'n'.repeat(4_096))
      disk.cut(random)
      const text = readFileSync(file, 'utf8')
      seen.add(/^o+$/.test(text) ? 'old' : /^n+$/.test(text) ? 'new' : 'mixed')
    }
    expect([...seen].sort()).to.deep.equal(['mixed', 'new', 'old'])
  })

  /** Inserts rows and prints each when it is committed. @returns how often a printed row was lost, or the whole database */
  const lossesOf = (open: string) => {
    const random = seededRandom(5)
    let losses = 0
    let kills = 0
    for (let n = 0; n < 6; n++) {
      disk = disks.create(`database-${count++}`)
      const { output, isKilled } = run(
        `${helpers}
         import { DatabaseSync } from 'node:sqlite'
         import { openStore } from '@nexus/runtime/database/sqlite'
         ${open}
         for (let n = 1; n <= 20; n++) { insert(n); fs.writeSync(1, n + ' ') }`,
        1 + Math.floor(random() * 60),
      )
      if (isKilled) kills++
      disk.cut(n % 2 === 0 ? undefined : random)
      const printed = output.trim().split(' ').filter(Boolean).length
      if (printed > 0 && countRows() < printed) losses++
    }
    return { losses, kills }
  }
  const countRows = () => {
    const file = ['rows.sqlite', 'made/now/rows.sqlite'].map(name => path.join(disk.folder, name)).find(existsSync)
    if (!file) return 0
    try {
      const store = openStore(file, [])
      const rows = store.all('SELECT n FROM t').length
      store.close()
      return rows
    } catch {
      return 0
    }
  }

  it('loses no row that a service has committed', () => {
    const { losses, kills } = lossesOf(`
      const store = openStore('made/now/rows.sqlite', ['CREATE TABLE t (n INTEGER) STRICT'])
      const insert = n => store.run('INSERT INTO t VALUES (?)', n)`)
    expect(losses).to.equal(0)
    expect(kills).to.be.greaterThan(2)
  })

  it('loses rows of a program that does not wait for the disk', () => {
    const { losses } = lossesOf(`
      const db = new DatabaseSync('rows.sqlite')
      db.exec('PRAGMA synchronous=OFF; CREATE TABLE t (n INTEGER) STRICT')
      const insert = n => db.exec('INSERT INTO t VALUES (' + n + ')')`)
    expect(losses).to.be.greaterThan(2)
  })
})
