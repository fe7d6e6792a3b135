import { createPause } from '@nexus/evidence/observatory/pause'
import { expect } from 'chai'

describe("an idle observatory's pause", () => {
  const config = { chain: { pollMs: 4_000, idleMs: 60_000 }, delivery: { retryMs: 5_000 }, sourceRetryMs: 600_000 }
  const pauseAfter = createPause(config, { clock: { nowMs: () => 0 }, registry: { head: () => undefined } })

  it('is two seconds while relayers have yet to answer, since a pool cannot open before they have heard from it', () => {
    expect(pauseAfter([], { isStarting: true })).to.equal(2_000)
    expect(pauseAfter([], { isStarting: false })).to.equal(60_000)
  })
})
