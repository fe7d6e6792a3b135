import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { openPostgres } from '@nexus/runtime/database/postgres'
import { freePorts } from '@nexus/runtime/http/ports'
import { expect } from 'chai'
import { startPostgres } from '../../support/postgres.ts'
import { eventually } from '../../support/process.ts'

const folders = [...(process.env['PATH'] ?? '').split(path.delimiter), '/usr/sbin']
const program = folders.map(folder => path.join(folder, 'pgbouncer')).find(existsSync)
const migrations = ['CREATE TABLE things (name TEXT NOT NULL) STRICT']

describe('a store behind PgBouncer (deep)', () => {
  for (const mode of ['transaction', 'session'])
    it(`keeps its schema and its lock with ${mode} pooling, and stops when it loses the lock`, async function () {
      if (!program) {
        console.log('skipped: it needs pgbouncer; run scripts/install-tools.sh --deep')
        return this.skip()
      }
      const database = await startPostgres()
      const folder = mkdtempSync(path.join(tmpdir(), 'nexus-pgbouncer-'))
      const { hostname, port, username, password, pathname } = new URL(database.url)
      const [own] = await freePorts(1)
      const file = path.join(folder, 'pgbouncer.ini')
      const target = `host=${hostname} port=${port} dbname=${pathname.slice(1)} user=${username} password=${password}`
      const settings = [
        'listen_addr = 127.0.0.1',
        `listen_port = ${own}`,
        'unix_socket_dir =',
        'auth_type = any',
        `pool_mode = ${mode}`,
      ]
      writeFileSync(file, ['[databases]', `pooled = ${target}`, '[pgbouncer]', ...settings, ''].join('\n'))
      const pooler = spawn(program, [...(process.getuid?.() === 0 ? ['-u', 'nobody'] : []), file], { stdio: 'ignore' })
      const exit = once(pooler, 'exit')
      const url = `postgres://${username}@127.0.0.1:${own}/pooled`
      const open = (schema: string, at = url) => openPostgres(at, schema, migrations, { isAlone: true })
      try {
        const bridge = await eventually('the pooler', async () => open('bridge'))
        for (const at of [url, database.url]) expect(() => open('bridge', at)).to.throw('another process uses')
        const member = open('member', database.url)
        const ledger = openPostgres(url, 'ledger', migrations)
        bridge.run('INSERT INTO things VALUES (?)', 'paid')
        expect(() => ledger.run('INSERT INTO things VALUES (NULL)')).to.throw('23502')
        expect([bridge, ledger].map(store => store.all('SELECT name FROM things').length)).to.deep.equal([1, 0])

        const holders = "FROM pg_stat_activity WHERE state = 'idle in transaction'"
        expect(member.all(`SELECT 1 ${holders} AND backend_xmin IS NOT NULL`), 'what holds up a vacuum').to.deep.equal(
          [],
        )
        member.all(`SELECT pg_terminate_backend(pid) ${holders}`)
        const successor = await eventually('the lock', async () => open('bridge'))
        for (const _ of [1, 2])
          expect(() => bridge.run('DELETE FROM things')).to.throw(/cannot be used|another process/)
        expect(successor.all('SELECT name FROM things')).to.deep.equal([{ name: 'paid' }])
        for (const store of [bridge, member, ledger, successor]) store.close()
      } finally {
        pooler.kill('SIGKILL')
        await exit
        await database.stop()
        rmSync(folder, { recursive: true })
      }
    })
})
