import { packHeader, reportDigest } from '@nexus/kit/report'
import { contradict } from '@nexus/staking/proofs/conflicts'
import { signedBoth } from '@nexus/staking/proofs/signed-both'
import { expect } from 'chai'
import { concatHex, serializeCompactSignature, signatureToCompactSignature, toHex, zeroHash } from 'viem'
import { sign } from 'viem/accounts'

const network = { chainId: 31337, registry: `0x${'11'.repeat(20)}` } as const
const word = (value: number) => toHex(value, { size: 32 })

/** @param keys the signers' private keys. Sorted by address, they are 4, 2, 3, 1. */
async function signReport(pack: number, keys: readonly number[], { feed = 1, sequence = 1 } = {}) {
  const [feedId, aepId, receiptsRoot] = [word(feed), word(pack), zeroHash] as const
  const fields = { value: 7n, from: 0, to: 86_400, sequence, eql: 3, flags: 0, configVersion: 1 }
  const hash = reportDigest(network.chainId, network.registry, { ...fields, feedId, aepRoot: aepId, receiptsRoot })
  const signed = await Promise.all(keys.map(key => sign({ hash, privateKey: word(key) })))
  const signatures = concatHex(signed.map(one => serializeCompactSignature(signatureToCompactSignature(one))))
  return { feedId, aepId, receiptsRoot, header: packHeader(fields, 0), signatures }
}

describe('a proof of equivocation', () => {
  it('needs two packs for one feed and sequence', async () => {
    const first = await signReport(1, [])
    expect(contradict(first, await signReport(2, []))).to.equal(true)
    expect(contradict(first, first)).to.equal(false)
    expect(contradict(first, await signReport(2, [], { feed: 2 }))).to.equal(false)
    expect(contradict(first, await signReport(2, [], { sequence: 2 }))).to.equal(false)
  })

  it('has only the operators who signed both, once each and sorted by address', async () => {
    const proof = await signedBoth(network, [await signReport(1, [1, 2, 2, 3]), await signReport(2, [4, 1, 2])])
    expect(proof).to.deep.equal([await signReport(1, [2, 1]), await signReport(2, [2, 1])])
  })

  it('accuses nobody with signatures for another chain', async () => {
    const proof = await signedBoth({ ...network, chainId: 1 }, [await signReport(1, [1]), await signReport(2, [1])])
    expect(proof.map(report => report.signatures)).to.deep.equal(['0x', '0x'])
  })
})
