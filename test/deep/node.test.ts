/** Needs `promtool` on the PATH: it comes with Prometheus, from Debian or conda-forge. */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { freePorts } from '@nexus/runtime/http/ports'
import { expect } from 'chai'
import { nexus } from '../support/nexus.ts'
import { eventually, getJson } from '../support/process.ts'

const main = fileURLToPath(import.meta.resolve('../../services/cli/src/main.ts'))

describe('a node with two gateways', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-node-'))
  let node: ChildProcess
  let url = ''
  const metrics = async () => (await fetch(`${url}/metrics`)).text()
  const pids = async () =>
    (await getJson<{ services: { pid: number }[] }>(`${url}/ready`))?.services.map(({ pid }) => pid)

  before(async () => {
    const [port, ...ports] = await freePorts(3)
    for (const [i, name] of ['ahero', 'nyando'].entries()) {
      const add = ['node', 'add', 'gateway', '--name', name, '--device', name, '--listen', `127.0.0.1:${ports[i]}`]
      expect(await nexus(add, { cwd: folder })).to.include({ status: 0 })
    }
    const file = path.join(folder, 'node', 'node.json')
    writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), listen: { port }, hungMs: 20_000 }))
    node = spawn(process.execPath, [main, 'node', 'run'], { cwd: folder, stdio: 'ignore' })
    url = `http://127.0.0.1:${port}`
  })
  after(async () => {
    node.kill()
    await once(node, 'exit')
    rmSync(folder, { recursive: true })
  })

  it('has metrics that promtool accepts', async () => {
    await eventually('the node', pids)
    const input = await metrics()
    expect(input.match(/^nexus_edge_bridge_build_info\{service="(ahero|nyando)"/gm)).to.have.length(2)
    const { error, status, stderr } = spawnSync('promtool', ['check', 'metrics'], { input, encoding: 'utf8' })
    expect(error, 'install Prometheus, which has promtool').to.equal(undefined)
    expect([status, stderr]).to.deep.equal([0, ''])
  })

  it('starts a stopped service again, and no other', async () => {
    const [stopped = Number.NaN, other] = await eventually('the node', pids)
    process.kill(stopped, 'SIGSTOP')
    const now = await eventually('another process', async () => {
      const found = await pids()
      return found?.[0] === stopped ? undefined : found
    })
    expect(now[1]).to.equal(other)
    expect(() => process.kill(stopped, 0)).to.throw('ESRCH')
    expect((await metrics()).match(/^nexus_node_service_hangs_total.*/gm)).to.deep.equal([
      'nexus_node_service_hangs_total{service="ahero"} 1',
      'nexus_node_service_hangs_total{service="nyando"} 0',
    ])
  })
})
