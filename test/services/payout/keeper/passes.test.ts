import { createPasses } from '@nexus/payout/keeper/passes'
import type { Chain } from '@nexus/runtime/chain/chain'
import { expect } from 'chai'
import { manualClock } from '../../runtime/support.ts'

const START = 1_800_000_000

describe('a keeper with nothing to do', () => {
  function world() {
    const time = manualClock(START * 1_000)
    const now = () => time.clock.nowMs() / 1_000 + found.skippedSeconds
    const found = {
      skippedSeconds: 0,
      passes: 0,
      heads: 0,
      nextAt: Number.POSITIVE_INFINITY,
      isMissing: false,
      fails: false,
    }
    const getBlock = async () => ({ number: 1n, hash: '0x', timestamp: BigInt(Math.floor(now())) })
    const passes = createPasses({
      config: { pollMs: 2_000 },
      chain: { client: { getBlock } } as unknown as Chain, // all that is used of it
      clock: time.clock,
      async pass() {
        found.passes++
        if (found.fails) throw new Error('the endpoint hung up')
      },
      nextAt: async () => found.nextAt,
      headSeconds: now,
      isMissing: () => found.isMissing,
      onHead: () => void found.heads++,
    })
    return { found, passes, pass: time.pass }
  }

  it('looks for new events every five minutes, and at its endpoint every minute', async () => {
    const { found, passes, pass } = world()
    for (let minute = 0; minute <= 10; minute++) {
      expect(await passes.look()).to.equal(60_000)
      pass(60_000)
    }
    expect([found.passes, found.heads]).to.deep.equal([3, 8])
  })

  it('pays when time allows it, after its own transactions, and soon while events are missing', async () => {
    const { found, passes, pass } = world()
    found.nextAt = START + 30
    expect(await passes.look()).to.equal(30_000)
    pass(30_000)
    found.nextAt = Number.POSITIVE_INFINITY
    await passes.look()
    expect(found.passes).to.equal(2)
    passes.tellNews()
    found.isMissing = true
    expect(await passes.look()).to.equal(10_000)
    expect(found.passes).to.equal(3)
  })

  it('makes a pass at the first head that skips to a known time, or past its rest', async () => {
    const { found, passes } = world()
    const passesAfter = async (seconds: number) => {
      found.skippedSeconds += seconds
      await passes.look()
      return found.passes
    }
    found.nextAt = START + 100
    await passes.look()
    found.nextAt = Number.POSITIVE_INFINITY
    expect([await passesAfter(99), await passesAfter(1)]).to.deep.equal([1, 2])
    expect([await passesAfter(299), await passesAfter(1), await passesAfter(0)]).to.deep.equal([2, 3, 3])
  })

  it('makes a pass again that failed', async () => {
    const { found, passes, pass } = world()
    await passes.look()
    passes.tellNews()
    found.fails = true
    await passes.look().catch(() => {})
    pass(2_000)
    found.fails = false
    await passes.look()
    expect([found.passes, passes.isCurrent()]).to.deep.equal([3, true])
  })
})
