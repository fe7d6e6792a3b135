import { verifyWitness, witnessDigest } from '@nexus/evidence/mirror/entry'
import { expect } from 'chai'
import { concat, id, N, TypedDataEncoder, toBeHex, Wallet } from 'ethers'

const [operator, other] = [new Wallet(id('operator')), new Wallet(id('other'))]
const pair = { homeChainId: 1, outbox: `0x${'11'.repeat(20)}`, chainId: 10, mirror: `0x${'22'.repeat(20)}` }
const entryHash = id('an entry')
const digest = TypedDataEncoder.hash(
  { name: 'Nexus Mirror', version: '1', chainId: 10, verifyingContract: pair.mirror },
  {
    Witness: [
      { name: 'homeChainId', type: 'uint256' },
      { name: 'outbox', type: 'address' },
      { name: 'entryHash', type: 'bytes32' },
    ],
  },
  { homeChainId: 1, outbox: pair.outbox, entryHash },
)
const verify = (text: string) => verifyWitness(Buffer.from(text), operator.address, digest)
const fileOf = (signature: string) => JSON.stringify({ signature })

describe("an operator's signature for a mirror", () => {
  const { r, s, v, serialized } = operator.signingKey.sign(digest)

  it('is of the digest that another library computes', async () => {
    expect(witnessDigest(pair, entryHash)).to.equal(digest)
    expect(await verify(fileOf(serialized))).to.equal(serialized)
  })

  it('is given to the mirror with the last byte that the mirror takes', async () => {
    expect(await verify(fileOf(concat([r, s, toBeHex(v - 27)])))).to.equal(serialized)
  })

  it('does not count if the mirror would refuse it, or if the file is something else', async () => {
    const files = {
      'another key': fileOf(other.signingKey.sign(digest).serialized),
      'another entry': fileOf(operator.signingKey.sign(witnessDigest(pair, id('another'))).serialized),
      'the higher s': fileOf(concat([r, toBeHex(N - BigInt(s), 32), toBeHex(55 - v)])),
      'too short': fileOf(serialized.slice(0, -2)),
      "a host's page": '<html>Not found</html>',
    }
    for (const [what, text] of Object.entries(files)) expect(await verify(text), what).to.equal(undefined)
  })
})
