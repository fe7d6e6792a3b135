import { createEvidenceCheck } from '@nexus/edge-bridge/alerts/evidence'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { compareRecords } from '@nexus/evidence/stations/records/compare'
import { feedIdOf } from '@nexus/kit/feed'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import type { Transport } from '@nexus/runtime/http/transport'
import { expect } from 'chai'
import type { StationRecords } from '../../../oracles/sources/stations/records.ts'
import { catalogue, sealed } from '../evidence/relayer/support/parts.ts'
import {
  bytesOf,
  DAY,
  FIRST,
  gauge,
  levels,
  optionsFor,
  recordsOf,
  signedBy,
  station,
} from '../evidence/stations/records/river.ts'

const [upper, middle, lower] = [gauge('upper'), gauge('middle'), gauge('lower')]
const window = { from: FIRST, to: FIRST + 2 * DAY }
const now = window.to + 4 * DAY
const good = [upper, middle].map(one => station(one, signedBy(one, levels(['2.1', '4.3']))))
const withLower = (days: string[]) => recordsOf([...good, station(lower, signedBy(lower, levels(days)))], 2)

describe('The owner of a station', () => {
  /** The owner's message about an index that was made of these records. */
  async function toldOf(records: StationRecords) {
    const feed = feedSpecFor({
      ...{ catalogue, model: 'river-level', params: {}, adapter: 'stations', dataset: 'nyando', datasetVersion: '1' },
      options: optionsFor(records),
      uncertainty: { value: '0.02 m', source: 'the makers of the gauges' },
    })
    const about = { url: 'https://readings.example', licence: 'CC-BY-4.0', retrievedAt: '2026-03-06T00:00:00Z' }
    const obtain = async () => [{ name: 'nyando.json', bytes: bytesOf(records), ...about }]
    const { pack, zip } = await sealed({ feed, window, obtain })
    const [aepId, feedId] = [pack.aepId, feedIdOf(feed)]
    const json = (value: unknown) => new TextEncoder().encode(JSON.stringify(value))
    const answers: Record<string, Uint8Array> = {
      '/packs?since=0': json({ packs: [{ position: 7, aepId, feedId, sequence: 1 }], last: 7 }),
      '/packs?since=7': json({ packs: [], last: 7 }),
      [`/packs/${aepId}/outcome`]: json({ aepId, to: window.to }),
      [`/packs/${aepId}.zip`]: zip,
    }
    const transport: Transport = {
      async request({ url }) {
        const bytes = answers[url.replace('http://operator', '')]
        return bytes ? { status: 200, bytes } : { status: 404, bytes: new Uint8Array() }
      },
      close() {},
    }
    const devices = [{ name: 'kibos', id: lower.device, signedBy: 'device' as const }]
    const check = createEvidenceCheck({ transport, devices }, { operator: 'http://operator', feeds: [feedId] })
    const first = await check(now)
    expect(await check(now + 60), 'as long as it is news').to.deep.equal(first)
    expect(await check(now + 30 * DAY)).to.deep.equal([])
    return first.map(({ subject, message }) => [subject, message.replace(aepId, '…')])
  }

  it('is told for which day an index was computed without it, and why', async () => {
    expect(await toldOf(withLower(['2.1', '9.9']))).to.deep.equal([
      [
        'kibos 2026-03-02',
        'kibos: the index of 2026-03-02 was computed without it, because it disagreed with its neighbours (evidence …)',
      ],
    ])
    const { records } = compareRecords(withLower(['2.1', '4.3']), withLower(['2.1', '4.2']))
    const told = await toldOf(records)
    expect(told.map(([subject]) => subject)).to.deep.equal(['kibos 2026-03-01', 'kibos 2026-03-02'])
    expect(told[0]?.[1]).to.contain('because its device signed two histories')
    expect(await toldOf(withLower(['2.1', '4.3']))).to.deep.equal([])
  })

  it('sees an alarm while the operator does not answer', async () => {
    const transport: Transport = { request: async () => ({ status: 500, bytes: new Uint8Array() }), close() {} }
    const config = { operator: 'http://operator', feeds: [] }
    expect(await createEvidenceCheck({ transport, devices: [] }, config)(now)).to.deep.equal([])
    expect(listAlarms().map(({ code }) => code)).to.include('no-evidence')
    clearAlarm('no-evidence', config.operator)
  })
})
