import { execFileSync, spawnSync } from 'node:child_process'
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { leafHash, merkleRoot } from '@nexus/evidence/aep/merkle'
import { addEntries, filesIn } from '@nexus/evidence/log/folder'
import { newKey, publicText, readSecretKey } from '@nexus/evidence/log/notes'
import { treeAt } from '@nexus/evidence/log/tree'
import { toHex } from '@nexus/kit/canonical'
import { expect } from 'chai'
import { nexus } from '../../../support/nexus.ts'
import { verifyInclusion } from '../../../support/reference/merkle.ts'

/** Debian's golang-golang-x-mod-dev. */
const GO = { GO111MODULE: 'off', GOPATH: '/usr/share/gocode', GOCACHE: path.join(tmpdir(), 'nexus-go-cache') }

const entry = (n: number) => Buffer.from(JSON.stringify({ kind: 'block', n }))
const entries = (from: number, to: number) => Array.from({ length: to - from }, (_, n) => entry(from + n))

describe('the public log', () => {
  let folder: string
  let log: string
  const secret = newKey('example.org/log')
  const key = readSecretKey(secret)
  before(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-log-'))
    log = path.join(folder, 'log')
  })
  after(() => rmSync(folder, { recursive: true, force: true }))
  const at = (name: string) => path.join(folder, name)

  it('has the tree that its entries make, at each size', async () => {
    let size = 0
    for (const next of [1, 2, 255, 256, 257, 513, 700]) {
      await addEntries(log, key, entries(size, next))
      size = next
      const leaves = entries(0, size).map(one => leafHash(one))
      const tree = treeAt(filesIn(log), size)
      const root = merkleRoot(leaves)
      expect(toHex(await tree.range(0, size)), `${size} entries`).to.equal(toHex(root))
      for (const index of new Set([0, size >> 1, size - 1])) {
        const proof = await tree.inclusionProof(index)
        expect(verifyInclusion(leaves[index] ?? root, index, size, proof, toHex(root))).to.equal(true)
      }
    }
    expect(await addEntries(log, key, entries(0, 700)), 'again').to.deep.equal({ added: 0, size: 700 })
  })

  it('loses nothing if a process died before it signed what it had added', async () => {
    copyFileSync(path.join(log, 'checkpoint'), at('before'))
    const { pid } = spawnSync(process.execPath, ['--version'])
    for (const size of [800, 762]) {
      await addEntries(log, key, entries(700, size)) // fills a tile, whose earlier part is then gone
      copyFileSync(at('before'), path.join(log, 'checkpoint'))
      writeFileSync(`${log}.lock`, String(pid))
    }
    expect(await addEntries(log, key, entries(700, 762))).to.deep.equal({ added: 62, size: 762 })
  })

  it("is accepted by the code of Go's checksum database", function () {
    if (spawnSync('go', ['version']).status !== 0) {
      console.log('skipped: install the Debian packages golang-go and golang-golang-x-mod-dev')
      return this.skip()
    }
    const check = path.join(import.meta.dirname, 'check.go')
    const args = ['run', check, log, publicText(key), at('before')]
    const printed = execFileSync('go', args, { env: { ...process.env, ...GO }, encoding: 'utf8' })
    expect(printed).to.equal('762 entries, 700 of them before\n')
  })

  it('is kept, watched and checked by commands, over the web too', async () => {
    const run = async (...args: string[]) => {
      const { status, stdout, stderr } = await nexus(['log', ...args])
      expect(status, stderr).to.equal(0)
      return stdout.trim()
    }
    writeFileSync(at('log.key'), secret, { mode: 0o600 })
    const logKey = ['--log-key', publicText(key)]
    const witness = await run('key', at('watch.key'), '--name', 'watch.example/w1')
    writeFileSync(at('package.tgz'), 'a package')
    expect(await run('add', log, '--key', at('log.key'), '--release', at('package.tgz'))).to.include('1 added')

    const server = createServer(async (request, response) => {
      const file = await filesIn(log)(`${request.url}`.slice(1))
      response.writeHead(file ? 200 : 404).end(file)
    }).listen(0, '127.0.0.1')
    try {
      await new Promise(resolve => server.once('listening', resolve))
      const { port } = server.address() as { port: number }
      const url = `http://127.0.0.1:${port}`
      const line = await run('countersign', url, ...logKey, '--key', at('watch.key'), '--seen', at('seen'))
      const early = await nexus(['log', 'verify', url, ...logKey, '--witness', witness, '--json'])
      expect([early.status, JSON.parse(early.stderr).code]).to.deep.equal([3, 'not-countersigned'])
      await run('accept', log, line)
      const sha256 = '3b9e31a4a4e5bd8e3dc7a1a4c3c1e2ff' // of another package
      expect(await run('verify', url, ...logKey, '--witness', witness, '--find', sha256)).to.include('not found')
      expect(await run('verify', url, ...logKey, '--witness', witness, '--find', 'release')).to.match(
        /entry 762 .*sha256/,
      )
    } finally {
      server.close()
    }
  })

  it('has the newest final block of a private chain, and no other', async () => {
    const hash = `0x${'5c'.repeat(32)}`
    const other = `0x${'9a'.repeat(32)}`
    let hasTag = false
    const node = createServer(async (request, response) => {
      const chunks: Buffer[] = []
      for await (const chunk of request) chunks.push(chunk)
      const { id, method, params } = JSON.parse(Buffer.concat(chunks).toString('utf8'))
      const isFinal = method === 'eth_getBlockByNumber' && params[0] === 'finalized'
      const seventh = { number: '0x7', hash, transactions: [] }
      const block = isFinal || params?.[0] === '0x7' ? seventh : { ...seventh, number: '0x9', hash: other }
      const result = method === 'eth_chainId' ? '0xbde31' : isFinal && !hasTag ? null : block
      response.setHeader('content-type', 'application/json').end(JSON.stringify({ jsonrpc: '2.0', id, result }))
    }).listen(0, '127.0.0.1')
    try {
      await new Promise(resolve => node.once('listening', resolve))
      const rpc = `http://127.0.0.1:${(node.address() as AddressInfo).port}`
      const own = path.join(folder, 'blocks')
      const add = (...more: string[]) =>
        nexus(['log', 'add', own, '--key', at('log.key'), '--block', '--rpc', rpc, ...more])
      const refused = await add()
      expect(refused.status).to.equal(75)
      expect(refused.stderr).to.include('does not say which blocks are final')
      expect((await add('--finality-depth', '3')).stdout).to.include('1 added')
      hasTag = true
      expect((await add()).stdout).to.include('0 added')
      const { stdout } = await nexus(['log', 'verify', own, '--log-key', publicText(key), '--find', hash, '--json'])
      expect(JSON.parse(stdout).found).to.deep.equal([
        { place: 0, entry: { kind: 'block', chainId: 777_777, number: 7, hash } },
      ])
    } finally {
      node.close()
    }
  })

  it('cannot change or drop what somebody has seen', async () => {
    const other = path.join(folder, 'other')
    await addEntries(other, key, [...entries(0, 762), entry(5_000), entry(5_001)])
    const check = async (where: string) => {
      const { status, stderr } = await nexus([
        'log',
        'verify',
        where,
        '--log-key',
        publicText(key),
        '--seen',
        at('seen'),
        '--json',
      ])
      return [status, status === 0 ? '' : JSON.parse(stderr).message]
    }
    expect(await check(log)).to.deep.equal([0, ''])
    expect((await check(other))[1]).to.include('the log changed what it said before')
    const short = path.join(folder, 'short')
    await addEntries(short, key, entries(0, 762))
    expect((await check(short))[1]).to.include('the log has 762 entries, and had 763')

    const bundle = path.join(log, 'tile/entries/001')
    writeFileSync(bundle, readFileSync(bundle, 'latin1').replace('"n":300', '"n":301'), 'latin1')
    expect((await check(log))[1]).to.equal('entry 300 is not what the log signed')
  })
})
