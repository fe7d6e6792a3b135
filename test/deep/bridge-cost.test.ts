/** The figures of docs/explanation/scaling.md for a bridge that sells. */
import { setTimeout as pause } from 'node:timers/promises'
import { DAY } from '@nexus/kit/time'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { systemClock } from '@nexus/runtime/service/clock'
import { expect } from 'chai'
import { openGroupSeller, startGroupWorld } from '../services/payments/premiums/group-world.ts'
import { manualClock } from '../services/runtime/support.ts'

const OFFERS = 30
const FARMERS = 1_000
const BLOCK_SECONDS = 12
const SPAN_SECONDS = 1_800

describe('the requests of a bridge that sells', () => {
  it('do not grow with its farmers, and are few at rest', async () => {
    const world = await startGroupWorld(OFFERS)
    const s = await openGroupSeller(world)
    const realClock = { ...systemClock }
    const time = manualClock(Date.now())
    const { requests } = s.fork
    async function pass(blocks: number, seconds = BLOCK_SECONDS): Promise<void> {
      for (let n = 0; n < blocks; n++) {
        await chainClock(s.fork.request).moveBy(seconds)
        time.pass(seconds * 1_000)
        // Until the loops sleep again.
        for (let [quiet, last] = [0, '']; quiet < 5; await pause(10)) {
          const now = `${requests.length} ${time.sleeping()}`
          quiet = now === last && s.fork.isIdle() ? quiet + 1 : 0
          last = now
        }
      }
    }
    async function count(work: () => Promise<void>): Promise<number> {
      requests.length = 0
      await work()
      return requests.length
    }
    async function reachCovered(sales: number): Promise<void> {
      for (let n = 0; (await s.client().summary()).sales.covered < sales; n++) {
        expect(n, 'blocks until all are covered').to.be.below(200)
        await pass(1)
      }
    }
    try {
      systemClock.nowMs = time.clock.nowMs // followers time their checks by it
      await s.start(({ chain, premiums }) => {
        delete chain['pollMs']
        delete premiums['confirmMs']
      }, time.clock)
      for (const [n, cover] of world.coverIds.entries()) await s.sell(cover, [n], 1_000, { payer: 'Coop' })
      await reachCovered(OFFERS)
      await pass(5, SPAN_SECONDS / 3)
      const members = Array.from({ length: FARMERS }, (_, n) => OFFERS + n)
      const list = await count(async () => {
        await s.sell(world.coverIds[0] ?? '0x', members, 1_000, { payer: 'Coop' })
        await reachCovered(OFFERS + FARMERS)
      })
      const routine = await count(() => pass(1, DAY).then(() => pass(5, SPAN_SECONDS / 3)))
      const quiet = await count(() => pass(SPAN_SECONDS / BLOCK_SECONDS))
      const day = routine + (quiet * DAY) / SPAN_SECONDS
      console.log(`      a list of ${FARMERS}: ${list}; a day at rest: ${day}, of which daily reads: ${routine}`)
      expect(list).to.be.within(10, FARMERS / 5)
      expect(day).to.be.within(1_000, 10_000)
    } finally {
      Object.assign(systemClock, realClock)
      await s.close()
      await world.stop()
    }
  })
})
