import { receiptsRoot } from '@nexus/evidence/aep/receipt'
import { zipPack } from '@nexus/evidence/aep/zip'
import { inputError, tryAgainError, verificationError } from '@nexus/kit/errors'
import { firstOf, type PackSource } from '@nexus/payout/reconstruct/store'
import { expect } from 'chai'
import { samplePack, signedReceipt } from '../../evidence/aep/fixtures.ts'

const serving = (zip: Uint8Array | null): PackSource => ({ zip: async () => zip })
const failing = (error: Error): PackSource => ({ zip: () => Promise.reject(error) })
const hasNot = serving(null)
const down = failing(tryAgainError('store-unreachable', 'nobody answers'))
const codeOf = (error: { code?: string }) => error.code

describe('several stores of packs', () => {
  const pack = samplePack()
  const { aepId } = pack
  const receipts = [1, 2, 3].map(n => signedReceipt(pack, n))
  const zipWith = (held: readonly { name: string; bytes: Uint8Array }[]) =>
    zipPack(new Map([...pack.files, ...held.map(({ name, bytes }) => [name, bytes] as const)]))
  const complete = zipWith(receipts)
  const another = zipPack(samplePack({ sequence: 2 }).files)

  it('give a pack that any of them has, whoever is down or serves something else', async () => {
    const huge = failing(verificationError('pack-too-large', 'too large'))
    const page = serving(new TextEncoder().encode('<html>Welcome</html>'))
    const stores = [down, hasNot, huge, page, serving(another), serving(complete)]
    expect(await firstOf(stores).zip(aepId)).to.equal(complete)
  })

  it('prefer the copy with the anchored receipts to those where some are missing or damaged', async () => {
    const fewer = zipWith(receipts.slice(1))
    const damaged = zipWith(receipts.map(({ name, bytes }) => ({ name, bytes: bytes.subarray(1) })))
    const best = (...zips: Uint8Array[]) => firstOf(zips.map(serving)).zip(aepId, receiptsRoot(receipts))
    expect(await best(damaged, fewer, complete)).to.equal(complete)
    expect(await best(damaged, fewer, another)).to.equal(fewer)
  })

  it('say that one cannot be reached when no other has the pack: it might', async () => {
    expect(await firstOf([down, hasNot]).zip(aepId).catch(codeOf)).to.equal('store-unreachable')
    expect(
      await firstOf([serving(another), down])
        .zip(aepId)
        .catch(codeOf),
    ).to.equal('store-unreachable')
    expect(await firstOf([hasNot, hasNot]).zip(aepId)).to.equal(null)
  })

  it('do not pass over a store that was named wrong', async () => {
    const wrong = failing(inputError('no-such-store', 'no folder'))
    expect(
      await firstOf([wrong, serving(complete)])
        .zip(aepId)
        .catch(codeOf),
    ).to.equal('no-such-store')
  })
})
