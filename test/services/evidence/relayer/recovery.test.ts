import { beginRecovery, doubtfulUpTo, markFirst, openRecovery, requireFirst } from '@nexus/evidence/relayer/recovery'
import { isInReach } from '@nexus/evidence/relayer/sequences'
import type { Hex } from '@nexus/kit/canonical'
import { packHeader, type Report } from '@nexus/kit/report'
import { listAlarms } from '@nexus/runtime/alarms/alarms'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { configuration, memoryState, operator } from './support/parts.ts'

const hex = (n: number): Hex => `0x${n.toString(16).padStart(64, '0')}`
const [FEED, OTHER_FEED, FEED_ELSEWHERE] = [hex(1), hex(2), hex(3)]
const self = operator(0).address
const OURS = 0b0111
const OTHERS = 0b1110
/** The highest number that an operator may sign above the latest anchor: standards/report.md and INV-REL-7. */
const AHEAD = 64

/** A database, and a chain that it looks at. */
function world() {
  const { store, state } = memoryState()
  const elsewhere = new Set([FEED_ELSEWHERE])
  const open = () =>
    openRecovery(store, silentLog, self, version => (version === 1 ? configuration : undefined), elsewhere)
  let recovery = open()
  let head = 100
  return {
    store,
    state,
    restart() {
      recovery = open()
    },
    anchor(sequence: number, signers: number, feedId = FEED) {
      const aepRoot = hex(1_000 * Number(feedId) + sequence)
      const report: Report = {
        ...{ feedId, aepRoot, value: 1n, from: 1, to: 2, sequence, eql: 3, flags: 0 },
        ...{ receiptsRoot: hex(9), configVersion: 1 },
      }
      store.run(
        `INSERT INTO anchors (aep_id, feed_id, from_s, to_s, sequence, header, receipts_root, block_number, tx_hash)
         VALUES (?, ?, 1, 2, ?, ?, ?, ?, ?)`,
        ...[aepRoot, feedId, sequence, packHeader(report, signers), hex(9), ++head, hex(8)],
      )
      return aepRoot
    },
    /** @param depth blocks on top of the last one that is permanent */
    look: (depth = 0, timestamp = 0) =>
      recovery.look({ number: BigInt(++head), hash: hex(head), timestamp, baseFeePerGas: 0n }, async () =>
        BigInt(head - depth),
      ),
    objection: (sequence: number, feedId = FEED) => recovery.objection(feedId, sequence),
  }
}

const isAlarmed = () => listAlarms().some(({ code, subject }) => code === 'store-behind' && subject === self)

describe('a relayer whose database lacks signatures', () => {
  it('signs nothing before it has read the chain, and anything afterwards if the chain agrees', async () => {
    const { look, anchor, objection } = world()
    expect(objection(1)).to.be.a('string')
    anchor(1, OTHERS)
    await look()
    expect(objection(2)).to.equal(undefined)
  })

  it('does not mind what another service signed with its key, in feeds that it leaves to that service', async () => {
    const { look, anchor, objection } = world()
    anchor(3, OURS, FEED_ELSEWHERE)
    await look()
    expect(objection(2)).to.equal(undefined)
    anchor(1, OURS, OTHER_FEED)
    await look()
    expect(objection(2), 'another feed').to.be.a('string')
  })

  it('finds out by itself: it signed an anchor that the database does not know', async () => {
    const { look, anchor, objection } = world()
    anchor(3, OURS)
    await look()
    expect(objection(1_000), 'until the chain is final').to.be.a('string')
    expect(isAlarmed()).to.equal(true)
    await look(5)
    expect(objection(1_000), 'not final yet').to.be.a('string')
    await look()
    expect(isAlarmed()).to.equal(false)
    expect(objection(3 + AHEAD)).to.contain(`from ${3 + AHEAD + 1} on`)
    expect(objection(3 + AHEAD + 1)).to.equal(undefined)
    expect(objection(AHEAD, OTHER_FEED), 'a feed without anchors').to.be.a('string')
    expect(objection(AHEAD + 1, OTHER_FEED)).to.equal(undefined)
  })

  it('keeps to it over restarts, and as the feed goes on', async () => {
    const { look, anchor, objection, restart, store } = world()
    beginRecovery(store)
    anchor(10, OTHERS)
    await look()
    restart()
    await look()
    anchor(11, OURS) // a signature from before the loss, sent late
    anchor(50, OTHERS)
    await look()
    restart()
    expect(objection(1_000), 'not read since the start').to.be.a('string')
    await look()
    expect(objection(10 + AHEAD)).to.be.a('string')
    expect(objection(10 + AHEAD + 1)).to.equal(undefined)
  })

  it('notices that somebody else signs with its key later on', async () => {
    const { look, anchor, objection, store } = world()
    beginRecovery(store)
    await look()
    await look()
    expect(objection(AHEAD + 1)).to.equal(undefined)
    anchor(AHEAD + 1, OURS)
    await look()
    expect(objection(1_000)).to.be.a('string')
    await look()
    expect(objection(2 * AHEAD + 2)).to.equal(undefined)
  })

  it('can sign with the others again, however many were restored: the number of a later time, and no earlier one', async () => {
    const SLOT = 600
    const restoredAt = Date.UTC(2027, 2, 1) / 1_000
    const { look, anchor, objection, store } = world()
    const latest = 20
    anchor(latest, OTHERS)
    beginRecovery(store)
    await look(0, restoredAt)
    await look(0, restoredAt)
    /** All that any operator could sign at a time, with this feed: a feed has few sequences, and these numbers are near three million. */
    const signable = (at: number) =>
      [0, 2_990_000]
        .flatMap(from => Array.from({ length: 30_000 }, (_, n) => from + n))
        .filter(one => isInReach(one, latest, at))
    const shared = (at: number) => signable(at).filter(one => objection(one) === undefined)
    for (const slots of [-1_000, -145, -1, 0]) expect(shared(restoredAt + slots * SLOT), `${slots}`).to.deep.equal([])
    expect(shared(restoredAt + 2 * SLOT)).to.deep.equal([Math.floor(restoredAt / SLOT) + 2])
    expect(signable(restoredAt)).to.have.length(AHEAD + 144)

    const slot = Math.floor(restoredAt / SLOT)
    anchor(slot - 100, OTHERS, OTHER_FEED) // started again like this before
    beginRecovery(store)
    await look(0, restoredAt)
    await look(0, restoredAt)
    expect(doubtfulUpTo(store, OTHER_FEED), 'as nexus operator status shows it').to.equal(slot + 1)
    expect([objection(slot + 1, OTHER_FEED) === undefined, objection(slot + 2, OTHER_FEED)]).to.deep.equal([
      false,
      undefined,
    ])
  })

  it('trusts a database that knows all of its anchors', async () => {
    const { look, anchor, objection, store } = world()
    const aepId = anchor(1, OURS)
    store.run('INSERT INTO commitments (feed_id, sequence, aep_id, at_ms) VALUES (?, 1, ?, 0)', FEED, aepId)
    await look()
    expect(objection(2)).to.equal(undefined)
  })

  it('takes a new database for a lost one, unless it was made with the keys or is in use', async () => {
    for (const [which, objects] of [
      ['made with the keys', false],
      ['in use', false],
      ['new', true],
    ] as const) {
      const { look, objection, store } = world()
      if (which === 'made with the keys') markFirst(store)
      if (which === 'in use') store.run(`INSERT INTO followed (name, block_number) VALUES ('registry', 7)`)
      requireFirst(store)
      requireFirst(store)
      await look()
      expect(objection(1) !== undefined, which).to.equal(objects)
    }
  })
})
