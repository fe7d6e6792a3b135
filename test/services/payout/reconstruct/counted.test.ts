import { countWindow, type ListedPack, type Rules } from '@nexus/runtime/pools/rules'
import { expect } from 'chai'
import { toHex } from 'viem'

/** All times are in days. The challenge window is 2, the deadline 30 and the cutoff 210. */
const DAY = 86_400

const pack = (day: number, value: number, more: Partial<ListedPack> = {}): ListedPack => ({
  aepId: toHex(value),
  value: BigInt(value),
  eql: 2,
  flags: 0,
  listedAt: day * DAY,
  finalAt: (day + 2) * DAY,
  isVoid: false,
  disputeSeconds: 0,
  disputedAt: null,
  replaceBy: null,
  ...more,
})
const disputed = (day: number, days: number) => ({
  disputedAt: day * DAY,
  disputeSeconds: days * DAY,
  finalAt: (day + days) * DAY,
})

function read(
  day: number,
  packs: ListedPack[],
  { paysAnyReading = false, ...more }: Partial<Rules> & { paysAnyReading?: boolean } = {},
) {
  const { counted, isOver, deadline } = countWindow(
    {
      product: { minEql: 2, acceptsProvisional: false, paysAnyReading },
      version: 3,
      paysDuringDispute: false,
      challengeSeconds: 2 * DAY,
      now: day * DAY,
      runningTime: day * DAY,
      pausedBefore: 0,
      deadline: 30 * DAY,
      cutoffAt: 210 * DAY,
      payoutAt: value => value,
      ...more,
    },
    packs,
  )
  return { value: counted && Number(counted.value), isOver, deadline: deadline / DAY }
}

describe('which evidence of a window counts', () => {
  it('follows the examples of the standard', () => {
    expect(read(2, [pack(0, 700), pack(1, 300)])).to.include({ value: null, isOver: false })
    expect(read(3, [pack(0, 700), pack(1, 300)])).to.include({ value: 300, isOver: true })
    expect(read(3, [pack(0, 700), pack(3, 300)])).to.include({ value: 700, isOver: true })
    expect(read(3, [pack(0, 700, { isVoid: true }), pack(1, 300)])).to.include({ value: 300, isOver: true })
  })

  it('ignores low, provisional and late packs, but takes a revision after the deadline', () => {
    expect(read(40, [pack(0, 1, { eql: 1 }), pack(1, 2, { flags: 1 }), pack(30, 3)])).to.include({
      value: null,
      isOver: true,
    })
    expect(read(40, [pack(29, 700), pack(30, 300)])).to.include({ value: 300 })
  })

  it('waits while a disputed first pack could still make a later one a revision', () => {
    const packs = [pack(0, 700, disputed(1, 14)), pack(5, 300)]
    expect(read(10, packs)).to.include({ value: null, isOver: false })
    expect(read(15, packs)).to.include({ value: 700, isOver: true })
  })

  it('extends the deadline for a void pack, and for a false one until its replacement is due', () => {
    const voided = pack(29, 700, { ...disputed(30, 4), isVoid: true })
    expect(read(48, [voided])).to.deep.equal({ value: null, isOver: false, deadline: 29 + 14 + 2 + 4 })
    expect(read(60, [voided, pack(48, 300)])).to.include({ value: 300 })
    expect(read(60, [voided, pack(49, 300)])).to.include({ value: null, isOver: true })
    const lie = pack(0, 700, { replaceBy: 100 * DAY })
    expect(read(96, [lie], { pausedBefore: 3 * DAY })).to.deep.equal({ value: null, isOver: false, deadline: 97 })
    expect(read(120, [lie, pack(100, 300)])).to.include({ value: null, isOver: true })
  })

  it('ends at the cutoff, also in a pause, and takes only what was final by then', () => {
    const paused = { runningTime: 20 * DAY }
    expect(read(209, [], paused)).to.include({ isOver: false })
    expect(read(210, [], paused)).to.include({ isOver: true })
    expect(read(220, [pack(19, 700, { finalAt: 210 * DAY })], paused)).to.include({ value: 700, isOver: true })
    expect(read(220, [pack(19, 700, { finalAt: 210 * DAY + 1 })], paused)).to.include({ value: null, isOver: true })
  })

  it('pays during a dispute only if the pool does, and stays open', () => {
    const packs = [pack(0, 700, disputed(1, 14))]
    expect(read(3, packs)).to.include({ value: null })
    expect(read(2.5, packs, { paysDuringDispute: true })).to.include({ value: null })
    expect(read(3, packs, { paysDuringDispute: true })).to.include({ value: 700, isOver: false })
  })

  it('pays the highest final pack of an any-reading product in version 2, and the first one today', () => {
    const packs = [pack(0, 300), pack(10, 700), pack(29, 900), pack(30, 999)]
    expect(read(30.5, packs, { paysAnyReading: true, version: 2 })).to.include({ value: 700, isOver: false })
    expect(read(40, packs, { paysAnyReading: true, version: 2 })).to.include({ value: 900, isOver: true })
    expect(read(29, packs, { paysAnyReading: true })).to.include({ value: 300, isOver: false })
    expect(read(30, packs, { paysAnyReading: true })).to.include({ value: 300, isOver: true })
  })
})
