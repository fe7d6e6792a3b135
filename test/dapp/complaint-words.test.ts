import { expect } from 'chai'
import { concat, keccak256, stringToHex } from 'viem'
import { findWordsIn } from '../../dapp/src/complaint/kept-words.ts'

describe('the words that an arbiter was sent', () => {
  const words = { text: 'Nothing was paid.\n', salt: keccak256('0x01') }
  const hash = keccak256(concat([words.salt, keccak256(stringToHex(words.text))]))

  it('are found in the two files that a command wrote, in any order', () => {
    const files = [words.text, `${words.salt}\n`]
    expect([findWordsIn(files, hash), findWordsIn(files.toReversed(), hash)]).to.deep.equal([words, words])
  })

  it('are not found without their salt, or after a change', () => {
    expect([findWordsIn([words.text], hash), findWordsIn(['All was paid.\n', words.salt], hash)]).to.deep.equal([
      null,
      null,
    ])
  })
})
