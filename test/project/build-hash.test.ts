import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect } from 'chai'
import { HASH_FILE, hashBuild, isBuildCurrent } from '../../scripts/build/hash.ts'

describe('the hash of the committed build', () => {
  let root: string
  function write(file: string, text: string): void {
    mkdirSync(path.dirname(path.join(root, file)), { recursive: true })
    writeFileSync(path.join(root, file), text)
  }
  function survivesEdit(file: string, from: string, to: string): boolean {
    write(file, from)
    write(HASH_FILE, hashBuild(root))
    write(file, to)
    return isBuildCurrent(root)
  }
  const lock = (name: string, version: string) =>
    JSON.stringify({ packages: { [`node_modules/${name}`]: { version } } })

  before(() => {
    root = mkdtempSync(path.join(tmpdir(), 'nexus-build-'))
    write('package-lock.json', lock('solc', '1'))
  })
  after(() => rmSync(root, { recursive: true }))

  it('changes with sources, settings and outputs, and with no other file', () => {
    const others = ['contracts/README.md', 'services/kit/src/sum.ts', 'test/solidity/Pool.t.sol']
    const files = [
      'contracts/cover/Pool.sol',
      'test/mocks/Token.sol',
      'hardhat.config.ts',
      'scripts/build.ts',
      'services/chain/generated/abi/Pool.ts',
      'services/chain/generated/artifacts/Pool.json',
      'test/generated/artifacts/Token.json',
    ]
    expect([...files, ...others].filter(file => survivesEdit(file, 'a', 'b'))).to.deep.equal(others)
  })

  it('changes with the compiler and the libraries of contracts', () => {
    const survivesUpdate = (name: string) => survivesEdit('package-lock.json', lock(name, '1'), lock(name, '2'))
    expect(['solc', '@openzeppelin/contracts', 'zod'].filter(survivesUpdate)).to.deep.equal(['zod'])
  })
})
