import type { Hex } from '@nexus/kit/canonical'
import type { AnchorRecord } from '@nexus/runtime/evidence-registry/registry'
import type { Outgoing } from '@nexus/runtime/http/transport'
import { expect } from 'chai'
import { createTurnClaims } from '../../../../services/evidence/src/observatory/claim-turn.ts'
import { createTurnBook, type TurnClaim } from '../../../../services/evidence/src/relayer/turns.ts'
import { manualClock } from '../../runtime/support.ts'
import { anchorOf, HUALIEN, WINDOW } from '../relayer/support/parts.ts'

const hex = (n: number, digits = 64): Hex => `0x${`${n}`.padStart(digits, '0')}`
const job = { name: 'job', feed: HUALIEN, feedId: hex(9), window: WINDOW }

/** @param ticks delays a claim on its way to a relayer */
function openCommittee(ticks = (_observatory: number, _relayer: number) => 0) {
  const { clock, pass } = manualClock()
  const books = new Map<number, (claim: TurnClaim) => boolean>([0, 1, 2, 3].map(n => [n, createTurnBook(clock)]))
  const anchors: AnchorRecord[] = []
  function join(number: number) {
    async function request({ url, body }: Outgoing) {
      const relayer = Number.parseInt(url, 10)
      for (let tick = 0; tick < ticks(number, relayer); tick++) await Promise.resolve()
      const grant = books.get(relayer)
      if (!grant) throw new Error('down')
      const granted = grant(JSON.parse(new TextDecoder().decode(body)))
      return { status: 200, bytes: new TextEncoder().encode(JSON.stringify({ operator: hex(relayer, 40), granted })) }
    }
    const relayers = [0, 1, 2, 3].map(n => `${(n + number) % 4}`) // each lists its own first
    return createTurnClaims({
      clock,
      transport: { request },
      registry: { anchorsWithin: () => anchors },
      relayers,
      observatory: hex(number),
    })
  }
  return { pass, books, anchors, join }
}

describe('observatories that find a window due at the same moment', () => {
  it('let exactly one seal, whoever is first at each relayer, also if one relayer is down', async () => {
    for (let order = 0; order < 3 ** 4; order++) {
      const { books, join } = openCommittee((one, relayer) => (Math.floor(order / 3 ** relayer) + one) % 3)
      books.delete(order % 5)
      const granted = await Promise.all([0, 1, 2].map(n => join(n).claim(job, '7')))
      expect(granted.filter(Boolean), `order ${order}`).to.have.length(1)
    }
  })

  it('wait until the pack is anchored, or its observatory has been silent for a minute', async () => {
    const { pass, anchors, join } = openCommittee()
    const [first, second] = [join(0), join(1)]
    await first.claim(job, '7')
    expect([await second.claim(job, '7'), second.waits(job.feedId)]).to.deep.equal([false, true])
    expect(await join(0).claim(job, '7'), 'after a restart').to.equal(true)
    pass(60_000)
    expect([second.waits(job.feedId), await second.claim(job, '7')]).to.deep.equal([false, true])
    const next = { ...job, window: { from: WINDOW.to, to: WINDOW.to + 1 } }
    expect(await first.claim(next, '8'), 'windows share their sequences').to.equal(false)
    anchors.push(anchorOf({ ...WINDOW, feedId: job.feedId, aepRoot: hex(1), value: 7n, sequence: 1, eql: 1, flags: 0 }))
    expect([first.waits(job.feedId), await first.claim(next, '8')]).to.deep.equal([false, true])
  })

  it('wait for a relayer that hangs once a minute, and not for each pack', async () => {
    const { books, join, pass } = openCommittee()
    let timeouts = 0
    books.set(3, () => {
      timeouts++
      pass(5_000)
      throw new Error('timeout')
    })
    const observatory = join(0)
    for (const n of [1, 2, 3]) expect(await observatory.claim({ ...job, feedId: hex(n) }, '7')).to.equal(true)
    expect(timeouts).to.equal(1)
    pass(60_000)
    await observatory.claim(job, '7')
    expect(timeouts).to.equal(2)
  })

  it('are stopped neither by a false value, nor by relayers that deny every turn or know none', async () => {
    const { books, join } = openCommittee()
    await join(0).claim(job, '666')
    const honest = join(1)
    const claim = () => honest.claim(job, '7')
    expect(await claim()).to.equal(true)
    books.set(0, () => false)
    expect([await claim(), await claim(), await claim()]).to.deep.equal([false, false, true])
    books.clear()
    expect(await claim()).to.equal(true)
  })
})
