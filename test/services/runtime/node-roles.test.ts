import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { listAlarms } from '@nexus/runtime/alarms'
import { nodeSchema } from '@nexus/runtime/node/config'
import { startNode } from '@nexus/runtime/node/run'
import { expect } from 'chai'
import { eventually, getJson } from '../../support/process.ts'

describe('a running node', () => {
  it('starts a new service, stops a removed one, restarts a revised one, and outlasts a mistake in its file (long)', async () => {
    const cwd = mkdtempSync(path.join(tmpdir(), 'nexus-roles-'))
    writeFileSync(path.join(cwd, 'idle.mjs'), 'setInterval(() => {}, 1000)')
    const specs = (...names: string[]) => names.map(name => ({ name, cwd, args: [path.join(cwd, 'idle.mjs')] }))
    let isMended = false
    const config = nodeSchema.parse({ roles: {}, listen: { port: 0 }, logLevel: 'silent' })
    const node = await startNode(cwd, config, specs('stays', 'leaves', 'revised'), () => {
      if (isMended) return [...specs('stays', 'joins'), ...specs('revised').map(one => ({ ...one, revision: '2' }))]
      throw new Error('a comma is missing')
    })
    const readPids = (wanted: string) =>
      eventually(wanted, async () => {
        const ready = await getJson<{ services: { name: string; pid?: number }[] }>(`${node.url}/ready`)
        const pids = new Map(ready?.services.map(({ name, pid }) => [name, pid]))
        return pids.get(wanted) ? pids : undefined
      })
    try {
      const before = await readPids('leaves')
      expect(listAlarms().map(({ message }) => message)).to.include('a comma is missing')
      isMended = true
      const after = await readPids('joins')
      expect([...after.keys()]).to.deep.equal(['stays', 'joins', 'revised'])
      expect(after.get('revised')).to.be.a('number').and.not.equal(before.get('revised'))
      expect(after.get('stays')).to.equal(before.get('stays'))
      expect(() => process.kill(Number(before.get('leaves')), 0)).to.throw('ESRCH')
      expect(listAlarms().map(({ code }) => code)).not.to.include('bad-config')
    } finally {
      await node.stop()
      rmSync(cwd, { recursive: true })
    }
  })
})
