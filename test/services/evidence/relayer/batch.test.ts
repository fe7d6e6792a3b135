import { MAX_BATCH_BYTES, MAX_BATCH_PACKS, nextBatch } from '@nexus/evidence/relayer/batch'
import { expect } from 'chai'
import { toHex } from 'viem'

type Waiting = readonly [feed: number, bytes: number]

/** @returns the places of the chosen packs */
function choose(waiting: readonly Waiting[]): number[] {
  const due = waiting.map(([feed], place) => ({ aepId: toHex(place), report: { feedId: toHex(feed) } }))
  return nextBatch(due, aepId => waiting[Number(aepId)]?.[1] ?? 0).map(({ aepId }) => Number(aepId))
}

describe('the packs that a relayer judges at the same time', () => {
  it('are the oldest of each feed', () => {
    expect(choose([1, 2, 1, 3, 2].map(feed => [feed, 1]))).to.deep.equal([0, 1, 3])
  })

  it('are limited in number', () => {
    expect(choose(Array.from({ length: 100 }, (_, feed) => [feed, 1]))).to.have.length(MAX_BATCH_PACKS)
  })

  it('are limited in size, and no small pack overtakes a large one', () => {
    const half = MAX_BATCH_BYTES / 2
    expect(choose([half, half, 1].map((bytes, feed) => [feed, bytes]))).to.deep.equal([0, 1])
    expect(choose([1, MAX_BATCH_BYTES, 1].map((bytes, feed) => [feed, bytes]))).to.deep.equal([0])
  })

  it('are one alone if that is larger than the limit', () => {
    expect(choose([10 * MAX_BATCH_BYTES, 1].map((bytes, feed) => [feed, bytes]))).to.deep.equal([0])
  })
})
