import { buildPack } from '@nexus/evidence/aep/build'
import { codeOfFeed } from '@nexus/evidence/aep/catalogued'
import { verifyAndRecompute } from '@nexus/evidence/aep/recompute'
import { verifyPack } from '@nexus/evidence/aep/verify'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { computeIndex } from '@nexus/evidence/packs/compute'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { compareRecords } from '@nexus/evidence/stations/records/compare'
import { openRecords } from '@nexus/evidence/stations/records/verify'
import { expect } from 'chai'
import type { SignedBatch, Station, StationRecords } from '../../../../../oracles/sources/stations/records.ts'
import { bytesOf, DAY, FIRST, gauge, levels, optionsFor, recordsOf, signedBy, station } from './river.ts'

const [upper, middle, lower] = [gauge('upper'), gauge('middle'), gauge('lower')]
const codeOf = (run: () => unknown): string => {
  try {
    run()
    return 'none'
  } catch (error) {
    return String((error as { code?: unknown }).code)
  }
}
const good = [upper, middle, lower].map(one => station(one, signedBy(one, levels(['2.1', '4.3']))))
const honest = recordsOf(good, 2)

/** The same records, with something changed in the first batch of the first station. */
const changed = (change: (batch: SignedBatch) => Partial<SignedBatch>, more: Partial<Station> = {}): StationRecords => {
  const [first, ...others] = good
  if (!first) throw new Error('there is no station')
  const batches = first.batches.map((batch, n) => (n === 0 ? { ...batch, ...change(batch) } : batch))
  return { ...honest, stations: [{ ...first, batches, ...more }, ...others] }
}

/** The error for each wrong record. */
const WRONG: Record<string, StationRecords> = {
  forged: changed(({ readings }) => ({
    readings: readings.map((one, n) => (n === 5 ? { ...one, value: '9.9' } : one)),
  })),
  reordered: changed(({ readings }) => ({ readings: readings.toSpliced(5, 1) })),
  'wrong-unit': changed(({ readings }) => ({ readings: readings.map(one => ({ ...one, unit: 'mm' })) })),
  'foreign-device': changed(() => signedBy(lower, levels(['2.1']))[0] ?? {}),
  forked: changed(batch => batch, {
    batches: [...(good[0]?.batches.slice(0, 1) ?? []), ...signedBy(upper, levels(['2.2', '4.3'])).slice(1)],
  }),
  'wrong-place': changed(batch => batch, { latitude: 0 }),
  'bad-records': { ...honest, stations: [{ ...good[0], batches: [{}] }] } as unknown as StationRecords, // wrong on purpose
}

describe('Signed records of stations', () => {
  it('are accepted, also from the middle of the history of a device', () => {
    expect(openRecords(bytesOf(honest))).to.deep.equal(honest)
    const later = honest.stations.map(one => ({ ...one, batches: one.batches.slice(1) }))
    expect(codeOf(() => openRecords(bytesOf({ ...honest, stations: later })))).to.equal('none')
  })

  for (const [code, records] of Object.entries(WRONG))
    it(`are refused if they are wrong: ${code}`, () =>
      expect(codeOf(() => openRecords(bytesOf(records)))).to.equal(code))

  it('have one form', () =>
    expect(codeOf(() => openRecords(Buffer.from(`${Buffer.from(bytesOf(honest))} `)))).to.equal('not-canonical'))

  describe('of a pack, compared with the own ones', () => {
    const differencesOf = (theirs: StationRecords, own = honest) =>
      compareRecords(own, theirs).differences.map(({ check }) => check.replace(/0x\w+/, '…'))

    it('complete what a receiver has kept back', () => {
      const withheld = {
        ...honest,
        stations: honest.stations.map(one => ({ ...one, batches: one.batches.slice(0, 1) })),
      }
      for (const [own, theirs] of [
        [withheld, honest],
        [honest, withheld],
      ] as const)
        expect(compareRecords(own, theirs)).to.deep.equal({ records: honest, differences: [], unnamed: [] })
    })

    it('leave out a station whose device signed two histories', () => {
      const other = station(upper, signedBy(upper, levels(['2.1', '9.9'])))
      const theirs = { ...honest, stations: [other, ...honest.stations.slice(1)] }
      const { records, differences, unnamed } = compareRecords(honest, theirs)
      expect([differences, unnamed]).to.deep.equal([[], [other.site]])
      expect(records.stations[0]?.batches).to.deep.equal([])
      expect(openRecords(bytesOf(records))).to.deep.equal(records)
      // who has the proof needs no second one
      expect(compareRecords(honest, records)).to.deep.equal({ records, differences: [], unnamed: [] })
    })

    it('differ if they name a key, logger or test that the register does not have', () => {
      const [first, ...others] = good
      const forged = station(upper, signedBy({ ...upper, privateKey: lower.privateKey }, levels(['2.1', '9.9'])), {
        keys: [{ device: upper.device, key: lower.key, signedBy: 'device' }],
      })
      expect(codeOf(() => openRecords(bytesOf({ ...honest, stations: [forged, ...others] })))).to.equal('none')
      expect(differencesOf({ ...honest, stations: [forged, ...others] })).to.include(
        'keys of station … in the register',
      )
      const tested = { ...good[0], tests: [{ at: FIRST, passed: false }] } as Station
      expect(differencesOf({ ...honest, stations: [tested, ...others] })).to.deep.equal([
        'tests of station … in the register',
      ])
      // what the register has heard since then is no difference
      expect(differencesOf(honest, { ...honest, stations: [tested, ...others] })).to.deep.equal([])
      expect(first).to.not.equal(undefined)
    })
  })
})

describe('An evidence pack with signed records', () => {
  const catalogue = loadCatalogue()
  const window = { from: FIRST, to: FIRST + 2 * DAY }

  async function packOf(records: StationRecords) {
    const feed = feedSpecFor({
      ...{ catalogue, model: 'river-level', params: {}, adapter: 'stations', dataset: 'nyando', datasetVersion: '1' },
      options: optionsFor(records),
      uncertainty: { value: '0.02 m', source: 'the makers of the gauges' },
    })
    const inputs = [{ name: 'nyando.json', bytes: bytesOf(records) }]
    const { dataset, result, read } = await computeIndex({ catalogue, feed, window, inputs })
    const about = { url: 'https://readings.example.org', licence: 'CC-BY-4.0', retrievedAt: '2026-03-06T00:00:00Z' }
    return buildPack({
      ...{ feed, window, sequence: 1, dataset, result, ...codeOfFeed(catalogue, feed) },
      inputs: inputs.map((input, n) => ({ ...input, ...about, understood: read[n]?.understood ?? '' })),
    })
  }

  it('has format version 2, verifies, and has the highest level if devices of several owners agree', async () => {
    const { files, claims } = await packOf(honest)
    expect(claims).to.deep.include({ version: 2, eql: 4 })
    expect(claims.index.value).to.equal('4.30')
    expect((await verifyAndRecompute(files)).checks.filter(({ ok }) => !ok)).to.deep.equal([])
  })

  it('has level 3 if the devices belong to one owner, or a gateway signs for them', async () => {
    const [own] = good
    expect((await packOf(recordsOf(good.slice(0, 1), 2))).claims.eql).to.equal(3)
    const byGateway = good.map(one => ({ ...one, keys: one.keys.map(key => ({ ...key, signedBy: 'gateway' })) }))
    expect((await packOf(recordsOf([...(own ? [own] : []), ...byGateway.slice(1)], 2))).claims.eql).to.equal(3)
  })

  it('is refused with a forged record, whose error is named', async () => {
    const forged = WRONG['forged']
    if (!forged) throw new Error('there is no forged record')
    const { ok, checks } = verifyPack((await packOf(forged)).files)
    expect(ok).to.equal(false)
    expect(
      checks.filter(check => !check.ok).map(({ check, actual }) => `${check}: ${actual.split(':')[0]}`),
    ).to.deep.equal(['signed records in inputs/nyando.json: forged'])
  })
})
