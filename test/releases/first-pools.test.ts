import { matchReleased, releasedContracts } from '@nexus/deploy/network/released-code'
import { expect } from 'chai'
import { hexToBytes } from 'viem'
import { firstArtifact, firstArtifactNames } from '../support/first-pools.ts'
import { layoutOf } from './contract-code.ts'

describe('the artifacts that tests keep of the third release', () => {
  for (const name of firstArtifactNames)
    it(`have the recorded code of ${name}`, () => {
      const creation = hexToBytes(firstArtifact(name).bytecode)
      const { runtimeAt, runtimeBytes } = layoutOf(creation)
      const code = creation.subarray(runtimeAt, runtimeAt + runtimeBytes)
      const records = releasedContracts().filter(({ release, artifact }) => release === 'third' && artifact === name)
      expect(records.some(record => matchReleased(record, code))).to.equal(true)
    })
})
