import { readCompiler } from '@nexus/chain/compiler'
import { isFrozen } from '@nexus/chain/contracts'
import { ownArtifact } from '@nexus/runtime/chain/create2'
import { expect } from 'chai'
import { slice } from 'viem'
import { hasOpcode } from '../../deploy/network/requirements.ts'
import { connection, ethers } from './funding/rounds/world.ts'

/** EIP-7939: the only instruction that Osaka added. */
const CLZ = 0x1e

describe("Prague's rules", () => {
  it('are the target of the compiler, and the frozen contracts, which were compiled for Osaka, need no more', () => {
    const { shared, contracts } = readCompiler()
    expect(shared.evmVersion).to.equal('prague')
    const users = Object.entries(contracts).filter(
      ([name, { runtimeAt, runtimeBytes }]) =>
        isFrozen(name) && hasOpcode(slice(ownArtifact(name).bytecode, runtimeAt, runtimeAt + runtimeBytes), CLZ),
    )
    expect(users.map(([name]) => name)).to.deep.equal([])
  })

  it('are those under which the tests of funding rounds run', async () => {
    expect(connection.networkConfig).to.include({ hardfork: 'prague' })
    expect(await ethers.provider.call({ data: '0x60011e60005260206000f3' }).catch(String)).to.match(
      /invalid opcode|NotActivated/i,
    )
  })
})
