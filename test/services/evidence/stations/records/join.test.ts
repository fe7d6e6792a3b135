import { forkOf } from '@nexus/evidence/stations/records/fork'
import { joinReadings } from '@nexus/evidence/stations/records/join'
import { withRecordsOfOthers } from '@nexus/evidence/stations/records/share'
import { openRecords } from '@nexus/evidence/stations/records/verify'
import { NexusError } from '@nexus/kit/errors'
import type { Transport } from '@nexus/runtime/http/transport'
import { expect } from 'chai'
import type { SignedBatch, Station } from '../../../../../oracles/sources/stations/records.ts'
import { bytesOf, DAY, FIRST, gauge, levels, recordsOf, signedBy, station } from './river.ts'

const one = gauge('upper')
const window = { from: FIRST, to: FIRST + 3 * DAY }
const all = signedBy(one, levels(['2.1', '2.2', '2.3']))
const knows = (batches: readonly SignedBatch[]): Station => station(one, batches)
const sequencesOf = ({ batches }: Station) =>
  batches.flatMap(({ readings }) => readings.map(({ sequence }) => sequence))
const upTo = (end: number, first = 1) => Array.from({ length: end - first + 1 }, (_, n) => first + n)

/** The same readings under fewer signatures: the last one of a batch covers all before it. */
const united = (batches: readonly SignedBatch[]): SignedBatch => {
  const [first, last] = [batches[0], batches.at(-1)]
  if (!first || !last) throw new Error('there are no batches')
  return { ...last, previous: first.previous, readings: batches.flatMap(({ readings }) => readings) }
}

describe('The readings that several sides know of a station', () => {
  it('are put together, in whatever pieces they come', () => {
    const pieces = [all.slice(0, 1), all.slice(1, 2), all.slice(1), [united(all.slice(0, 2))], [united(all.slice(1))]]
    for (const mine of pieces)
      for (const theirs of pieces) {
        const joined = joinReadings(knows(mine), knows(theirs), window)
        const known = new Set([...sequencesOf(knows(mine)), ...sequencesOf(knows(theirs))])
        expect(sequencesOf(joined)).to.deep.equal([...known].sort((a, b) => a - b))
        expect(() => openRecords(bytesOf(recordsOf([joined], 3)))).not.to.throw()
      }
  })

  it('are the longest unbroken history if some are missing in the middle, whoever compares', () => {
    const [start, end] = [knows(all.slice(0, 1)), knows(all.slice(2))]
    const longer = joinReadings(start, end, window)
    expect(sequencesOf(longer)).to.deep.equal(upTo(145, 97))
    for (const side of [start, end]) expect(joinReadings(side, longer, window).batches).to.deep.equal(longer.batches)
  })

  it('prove two histories, also by two successors of one reading, and not by readings of other days', () => {
    const other = signedBy(one, levels(['2.1', '2.2', '9.9']))
    const isForked = (mine: readonly SignedBatch[], theirs: readonly SignedBatch[], of = window) =>
      forkOf(joinReadings(knows(mine), knows(theirs), of)) !== undefined
    expect(isForked(all, other)).to.equal(true)
    const elsewhere = signedBy(one, levels(['2.0', '2.2', '2.3']))
    expect(isForked(all.slice(0, 1), elsewhere.slice(1))).to.equal(true)
    expect(isForked(all, other, { from: FIRST, to: FIRST + DAY })).to.equal(false)
  })

  describe('and that another operator shows', () => {
    const own = recordsOf([knows(all.slice(0, 1)), station(gauge('lower'), [])], 3)
    const honest = recordsOf([knows(all)], 3)
    const forged = {
      ...all[1],
      readings: all[1]?.readings.map(reading => ({ ...reading, value: '9.9' })),
    } as SignedBatch
    const answers: Record<string, () => { status: number; bytes: Uint8Array }> = {
      honest: () => ({ status: 200, bytes: bytesOf(honest) }),
      empty: () => ({ status: 404, bytes: new Uint8Array() }),
      forging: () => ({ status: 200, bytes: bytesOf(recordsOf([knows([...all.slice(0, 1), forged])], 3)) }),
      talking: () => ({ status: 200, bytes: new TextEncoder().encode('{"stations":"all"}') }),
      flooding: () => {
        throw new NexusError(75, 'peer-answer-too-long', 'too many bytes')
      },
      silent: () => {
        throw new NexusError(75, 'peer-timeout', 'no answer')
      },
    }
    const transport: Transport = {
      request: async ({ url }) => answers[new URL(url).hostname]?.() ?? expect.fail(url),
      close() {},
    }

    it('count, and what hostile operators show is refused with its reason and takes nothing away', async () => {
      const refused: string[] = []
      const relayers = ['forging', 'talking', 'flooding', 'silent', 'empty', 'honest'].map(name => `http://${name}`)
      const onRefused = (relayer: string, { code }: NexusError) => refused.push(`${new URL(relayer).hostname}: ${code}`)
      const records = await withRecordsOfOthers({ transport, relayers, onRefused }, `0x${'11'.repeat(32)}`, own)
      expect(sequencesOf(records.stations[0] ?? knows([]))).to.deep.equal(upTo(145))
      expect(refused).to.deep.equal(['forging: forged', 'talking: bad-records', 'flooding: peer-answer-too-long'])
    })
  })
})
