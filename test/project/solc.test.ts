import { createRequire } from 'node:module'
import { expect } from 'chai'
import { solc } from '../../scripts/solc.ts'

describe('the faster Solidity compiler', () => {
  it("answers as npm's does, also after it has thrown and caught errors", () => {
    const original: typeof solc = createRequire(import.meta.url)('solc')
    const settings = { outputSelection: { '*': { '*': ['evm.bytecode.object'] } } }
    const callbacks = { import: () => ({ contents: 'contract B {}' }) }
    for (const [content, expected] of [
      ['contract A {', 'ParserError'],
      ['contract A is Missing {}', 'DeclarationError'],
      ['import "B.sol"; contract A is B {}', '"object":"6080'],
    ] as const) {
      const input = JSON.stringify({ language: 'Solidity', sources: { 'A.sol': { content } }, settings })
      expect(solc.compile(input, callbacks)).to.equal(original.compile(input, callbacks)).and.include(expected)
    }
  })
})
