import { openStore } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import { bridgeMigrations } from '../../../../services/payments/src/bridge/migrations.ts'
import { createPace } from '../../../../services/payments/src/bridge/pace.ts'

describe("a bridge's looks at the chain", () => {
  it('slow down to one a minute, and an approval in the book brings the next at once', () => {
    const store = openStore(':memory:', bridgeMigrations)
    let [nowMs, lookedAtMs] = [0, 0]
    const pace = createPace(store, { nowMs: () => nowMs }, { pollMs: 2_000 })
    function countLooks(seconds: number): number {
      let looks = 0
      for (const endMs = nowMs + seconds * 1_000; nowMs < endMs; nowMs += 2_000)
        if (pace.isDue(lookedAtMs)) [looks, lookedAtMs] = [looks + 1, nowMs]
      return looks
    }
    const firstPauseMs = (chainId: number) =>
      createPace(store, { nowMs: () => 0 }, { chainId, pollMs: 2_000 }).pauseMs()
    expect([firstPauseMs(8_453), firstPauseMs(31_337)]).to.deep.equal([60_000, 10_000])
    countLooks(1_800)
    expect(countLooks(3_600)).to.equal(60)
    store.run(
      "INSERT INTO imports (purpose, file, template, currency, importedBy, importedAt, approvedAt) VALUES ('', '', '', '', '', '', 'now')",
    )
    expect(countLooks(10)).to.equal(5)
    store.close()
  })
})
