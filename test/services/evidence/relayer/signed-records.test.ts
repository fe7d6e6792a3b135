import { variablesSource } from '@nexus/evidence/packs/feed-sources'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { evaluate } from '@nexus/evidence/relayer/evaluate'
import { createOwnReadings } from '@nexus/evidence/relayer/own-reading'
import { expect } from 'chai'
import type { Station } from '../../../../oracles/sources/stations/records.ts'
import { manualClock } from '../../runtime/support.ts'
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
} from '../stations/records/river.ts'
import { catalogue, compute, fakeRegistry, sealed } from './support/parts.ts'

const [upper, lower] = [gauge('upper'), gauge('lower')]
const honest = station(upper, signedBy(upper, levels(['2.1', '4.3'])))
const window = { from: FIRST, to: FIRST + 2 * DAY }

const obtain = (one: Station) => async () => [
  {
    ...{ name: 'nyando.json', bytes: bytesOf(recordsOf([one], 2)), url: 'https://readings.example.org' },
    ...{ licence: 'CC-BY-4.0', retrievedAt: '2026-03-06T00:00:00Z', obtained: 'own-fetch' as const },
  },
]

const gauges = { adapter: 'stations', dataset: 'nyando', options: optionsFor(recordsOf([honest], 2)) }
const FEEDS = [
  { model: 'river-level', params: {}, ...gauges },
  {
    model: 'expression',
    params: { expression: 'max(nyando)', 'nyando.quantity': 'level', 'nyando.unit': 'm' },
    ...variablesSource({ nyando: gauges }),
  },
]

for (const reading of FEEDS)
  describe(`an operator that gets a pack with signed records, read as ${reading.adapter}`, () => {
    /** The operator's result if it has obtained `own` itself. */
    async function judge(theirs: Station, own: Station) {
      const feed = feedSpecFor({
        ...reading,
        catalogue,
        datasetVersion: '1',
        uncertainty: { value: '0.02 m', source: 'the maker of the gauge' },
      })
      const { pack } = await sealed({ feed, window, obtain: obtain(theirs) })
      const readings = createOwnReadings({ clock: manualClock().clock, compute, obtain: obtain(own) })
      const { registry } = fakeRegistry({ timestamp: window.to + DAY })
      return evaluate({ catalogue, registry, readings, compute, freshMs: 0 }, pack, pack.files)
    }

    it('agrees if both have the same, or a receiver kept readings back from it', async () => {
      expect((await judge(honest, honest)).kind).to.equal('agrees')
      expect((await judge(honest, { ...honest, batches: honest.batches.slice(0, 1) })).kind).to.equal('agrees')
    })

    it('refuses readings that another key has signed than the one in the register', async () => {
      const forged = station(upper, signedBy({ ...upper, privateKey: lower.privateKey }, levels(['2.1', '9.9'])), {
        keys: [{ device: upper.device, key: lower.key, signedBy: 'device' }],
      })
      const verdict = await judge(forged, honest)
      expect(verdict.kind).to.equal('differs')
      const checks = verdict.kind === 'differs' ? verdict.differences.map(({ check }) => check) : []
      expect(checks).to.include(`keys of station ${honest.site} in the register`)
    })

    it('does not sign for another history of the same device, and says why', async () => {
      const other = station(upper, signedBy(upper, levels(['2.1', '9.9'])))
      const verdict = await judge(other, honest)
      expect(verdict.kind).to.equal('in-doubt')
      const mine = verdict.kind === 'in-doubt' ? verdict.differences.map(difference => difference.mine) : []
      expect(mine).to.include('left out: it signed two histories')
    })
  })

describe('an operator whose receiver failed during its last look', () => {
  const feed = feedSpecFor({
    catalogue,
    model: 'expression',
    params: {
      expression: 'max(nyando)',
      'nyando.quantity': 'level',
      'nyando.unit': 'm',
      decimals: 2,
      payout: '4.00:0/0/0 5.00:1/1/1',
      gapDays: 30,
    },
    ...variablesSource({ nyando: gauges }),
    datasetVersion: '1',
    uncertainty: { value: '0.02 m', source: 'the maker of the gauge' },
  })

  async function judge(asOf: number) {
    const { pack } = await sealed({ feed, window, obtain: obtain(honest) })
    const bytes = bytesOf({ ...recordsOf([{ ...honest, batches: [] }], 2), asOf })
    const own = (await obtain(honest)()).map(input => ({ ...input, bytes }))
    const readings = createOwnReadings({ catalogue, clock: manualClock().clock, compute, obtain: async () => own })
    expect(`${(await readings.of(feed, window, 0)).waitingFor}`).to.include('The rule for gaps')
    const { registry } = fakeRegistry({ timestamp: asOf })
    return (await evaluate({ catalogue, registry, readings, compute, freshMs: 0 }, pack, pack.files)).kind
  }

  it('waits for no gap that the pack fills with signed readings, but still for the 72 hours', async () => {
    expect(await judge(window.to + 3 * DAY)).to.equal('agrees')
    expect(await judge(window.to + 2 * DAY)).to.equal('not-now')
  })
})
