import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect } from 'chai'
import { nexus } from '../../support/nexus.ts'

const address = `0x${'11'.repeat(20)}`
const manifest = {
  chainId: 137,
  genesis: `0x${'ab'.repeat(32)}`,
  deployedAtBlock: 7,
  accessManager: address,
  registry: address,
  termsStore: address,
  policyBook: address,
  pools: {},
  assets: {},
}
const options = ['--url', 'https://localhost:7420', '--rpc', 'http://127.0.0.1:8545', '--manifest', 'manifest.json']

describe('nexus node add relayer (long)', () => {
  let folder: string
  const run = (...args: string[]) => nexus(args, { cwd: folder })
  const json = (name: string) => JSON.parse(readFileSync(path.join(folder, name), 'utf8'))

  before(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-add-'))
    writeFileSync(path.join(folder, 'manifest.json'), JSON.stringify(manifest))
  })
  after(() => rmSync(folder, { recursive: true }))

  it('makes no key for a name that the node cannot take', async () => {
    const { stderr } = await run('node', 'add', 'relayer', '--name', '../outside', ...options)
    expect(JSON.parse(stderr)).to.include({ code: 'bad-config' })
    expect(existsSync(path.join(folder, 'outside'))).to.equal(false)
  })

  it('writes the same configuration as a relayer without a node has, and the operator commands find it', async () => {
    const { stdout } = await run('node', 'add', 'relayer', ...options)
    expect(stdout).to.include('nexus node run --dir node').and.include('some POL')
    expect((await run('operator', 'init', '--dir', 'alone', ...options)).stdout).to.include('nexus relayer --config')
    expect(json('node/relayer/relayer.json')).to.deep.equal(json('alone/relayer.json'))
    const { stderr } = await run('operator', 'peers', 'node/relayer/operator.json', 'alone/operator.json')
    expect(stderr).to.equal('')
    expect(JSON.stringify(json('node/relayer/relayer.json'))).to.include(json('alone/operator.json').operator)
  })

  it('takes over a relayer that exists', async () => {
    await run('node', 'add', '--dir', 'other', 'relayer', '--config', 'alone/relayer.json')
    expect(json('other/node.json').roles.relayer).to.deep.equal([
      'relayer',
      '--config',
      path.join(folder, 'alone/relayer.json'),
    ])
  })
})
