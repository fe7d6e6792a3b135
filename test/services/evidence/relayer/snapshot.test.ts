import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { copyDatabase, withDatabaseCopy } from '@nexus/evidence/relayer/operator/snapshot'
import { migrations, openState } from '@nexus/evidence/relayer/state'
import { openStore } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'

const busy = fileURLToPath(new URL('./support/busy-store.ts', import.meta.url))

describe('a copy of a database that another process writes', () => {
  let folder: string
  let file: string
  let writer: ChildProcess
  before(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-snapshot-'))
    file = path.join(folder, 'relayer.db')
    writer = spawn(process.execPath, ['--disable-warning=ExperimentalWarning', busy, file])
    await once(writer.stdout as NonNullable<typeof writer.stdout>, 'data')
  })
  after(async () => {
    writer.kill('SIGKILL')
    if (writer.exitCode === null && writer.signalCode === null) await once(writer, 'exit')
    rmSync(folder, { recursive: true })
  })

  it('is whole each time, and newer than the one before', async () => {
    let last = 0
    for (let round = 0; round < 40; round++) {
      const [left = 0, right] = await withDatabaseCopy(file, store => {
        const state = openState(store)
        return [state.cursor('left'), state.cursor('right')]
      })
      expect(left).to.equal(right)
      expect(left).to.be.at.least(last)
      last = left
    }
  })

  it('leaves the other process its lock', () => {
    copyDatabase(file, path.join(folder, 'copy.db'))
    expect(() => openStore(file, migrations)).to.throw('held by another process')
  })

  it('says what to do where there is no database', async () => {
    const none = path.join(folder, 'none.db')
    expect(() => copyDatabase(none, path.join(folder, 'copy-2.db'))).to.throw('start the service once')
    expect(existsSync(none)).to.equal(false)
  })
})
