import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { listAlarms } from '@nexus/runtime/alarms/alarms'
import { freePorts } from '@nexus/runtime/http/ports'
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
    const readSpecs = () => {
      if (isMended) return [...specs('stays', 'joins'), ...specs('revised').map(one => ({ ...one, revision: '2' }))]
      throw new Error('a comma is missing')
    }
    const told: object[] = []
    const first = specs('stays', 'leaves', 'revised')
    const node = await startNode(cwd, config, first, readSpecs, undefined, ready => told.push(ready))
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
      expect(told, 'says once that it is ready').to.deep.equal([{ url: node.url, serviceCount: 3 }])
    } finally {
      await node.stop()
      rmSync(cwd, { recursive: true })
    }
  })

  it("is not ready, and has a practice world's clock wait, until a starting service answers (long)", async () => {
    const cwd = mkdtempSync(path.join(tmpdir(), 'nexus-roles-'))
    const [port] = await freePorts(1)
    const configFile = path.join(cwd, 'desk.json')
    writeFileSync(configFile, JSON.stringify({ listen: { port } }))
    writeFileSync(path.join(cwd, 'idle.mjs'), 'setInterval(() => {}, 1000)')
    const config = nodeSchema.parse({ roles: {}, listen: { port: 0 }, logLevel: 'silent' })
    const specs = [{ name: 'desk', cwd, configFile, args: [path.join(cwd, 'idle.mjs')] }]
    let isReady = false
    const endpoints = { 31337: [`http://127.0.0.1:${port}`], 31338: [`http://127.0.0.1:${port}`] } // the second has a mirror
    const node = await startNode(cwd, { ...config, endpoints }, specs, undefined, undefined, () => {
      isReady = true
    })
    const desk = createServer((_, response) => response.end('{"ready":true}'))
    const listPending = async () =>
      JSON.parse(await (await fetch(`${node.url}/agenda`, { method: 'POST' })).text()).pending
    try {
      expect([await listPending(), isReady]).to.deep.equal([['desk is starting'], false])
      await once(desk.listen(port, '127.0.0.1'), 'listening')
      expect([await listPending(), isReady]).to.deep.equal([[], true])
    } finally {
      await node.stop()
      desk.close()
      rmSync(cwd, { recursive: true })
    }
  })
})
