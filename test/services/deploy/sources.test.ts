import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { readCompiler } from '@nexus/chain/compiler'
import { matchCode } from '@nexus/deploy/network/code'
import { standardInput } from '@nexus/deploy/network/sources'
import { expect } from 'chai'
import { bytesToHex, hexToBytes } from 'viem'

const artifact = (name: string) =>
  JSON.parse(readFileSync(`services/chain/generated/artifacts/${name}.json`, 'utf8')) as { bytecode: `0x${string}` }

describe('the sources of a deployment', () => {
  it('give the code that is deployed, byte for byte', () => {
    const solc = createRequire(import.meta.url)('solc') as { compile(input: string): string }
    const { contracts } = JSON.parse(solc.compile(JSON.stringify(standardInput('EffectsGuard'))))
    const { evm } = contracts['project/contracts/governance/rail/EffectsGuard.sol'].EffectsGuard
    expect(`0x${evm.bytecode.object}`).to.equal(artifact('EffectsGuard').bytecode)
  })
})

describe('the comparison of code', () => {
  const creation = hexToBytes(artifact('DisputeBond').bytecode)
  const compilation = readCompiler().contracts['DisputeBond'] ?? expect.fail('it is not compiled')
  const { runtimeAt, runtimeBytes, immutables } = compilation
  /** As on chain: with the constructor's values. */
  const deployed = () => {
    const code = creation.slice(runtimeAt, runtimeAt + runtimeBytes)
    for (const [n, places] of immutables.entries()) for (const at of places) code.fill(n + 1, at, at + 32)
    return code
  }

  it('reads the immutables, which each deployment has its own of', () => {
    expect(matchCode(creation, compilation, deployed())).to.deep.equal(
      immutables.map((_, n) => bytesToHex(new Uint8Array(32).fill(n + 1))),
    )
  })

  it('finds every other byte that differs, and an immutable that is not the same everywhere', () => {
    const twice = immutables.find(places => places.length > 1)?.[1] ?? expect.fail('none is used twice')
    for (const at of [0, 100, runtimeBytes - 1, twice]) {
      const code = deployed()
      code[at] = (code[at] ?? 0) ^ 1
      expect(matchCode(creation, compilation, code), `byte ${at}`).to.equal(null)
    }
    expect(matchCode(creation, compilation, deployed().slice(1))).to.equal(null)
  })
})
