import { globSync, readFileSync } from 'node:fs'
import { expect } from 'chai'

describe('invariants in Solidity', () => {
  // Hardhat runs the same random actions again for each function called `invariant_…`.
  it('are one function in each file, which calls every check', () => {
    const texts = globSync('test/solidity/**/*.t.sol').map(file => [file, readFileSync(file, 'utf8')] as const)
    const withChecks = texts.filter(([, text]) => /function (check|invariant)_/.test(text))
    expect(withChecks).to.not.be.empty
    for (const [file, text] of withChecks) {
      expect(text.match(/(?<=function )invariant_\w+/g), file).to.deep.equal(['invariant_all'])
      const called = /function invariant_all[^}]*/.exec(text)?.[0].match(/check_\w+/g)
      expect(called, file).to.have.members(text.match(/(?<=function )check_\w+/g) ?? [])
    }
  })
})
