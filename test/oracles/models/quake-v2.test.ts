import { expect } from 'chai'
import * as fc from 'fast-check'
import { run as runFirst } from '../../../oracles/models/quake-max-magnitude/index.ts'
import { run } from '../../../oracles/models/quake-max-magnitude/v2/index.ts'
import type { Coverage, Dataset, Observation, Params } from '../../../oracles/types.ts'
import { refusalOf, windowOf } from '../support/data.ts'

const window = windowOf('2021-05-01', '2021-05-08')
const here = { lat: '10', lon: '20', radiusKm: '100' }

type Change = Partial<Observation['attributes']> & { id?: string; time?: string; value?: string | null }

/** A reviewed earthquake of M 5 in the middle of circle and window, 10 km deep, but for what is changed. */
function quake({
  id = 'a',
  time = '2021-05-04T12:30:00.000Z',
  value = '5.0',
  ...attributes
}: Change = {}): Observation {
  const base = { type: 'earthquake', status: 'reviewed', magType: 'mww', lat: '10', lon: '20', depthKm: '10' }
  return {
    ...{ id, time, value, unit: 'magnitude', quality: 'reviewed' },
    attributes: { ...base, updated: 1, ids: `,${id},`, ...attributes } as Observation['attributes'],
  }
}
const whole: Coverage = {
  ...{ from: '2021-05-01T00:00:00.000Z', to: '2021-05-08T00:00:00.000Z' },
  ...{ generatedAt: null, truncated: false },
}
const dataset = (observations: readonly Observation[], limits?: Coverage['limits']): Dataset => ({
  observations,
  coverage: limits === undefined ? whole : { ...whole, limits },
})
const indexOf = (observations: readonly Observation[], params: Params = {}) =>
  run(dataset(observations), { ...here, ...params }, window)
/** The flags of an index of M 5.0 because of one event. */
const flagsBeside = (change: Change, params: Params = {}) =>
  indexOf([quake(), quake({ id: 'b', ...change })], params).quality.flags

describe('quake-max-magnitude 1.1.0', () => {
  describe('an event that does not count yet', () => {
    it('leaves no index while it could be the largest, and is named', () => {
      const result = indexOf([quake(), quake({ id: 'us7', value: '7.1', status: 'automatic' })])
      expect(result.index).to.deep.equal({ time: null, value: null, scaled: null, decimals: 2 })
      expect(result.used).to.deep.equal([])
      expect(result.quality).to.deep.include({ used: 1, excluded: { status: 1 }, flags: ['unreviewed-event'] })
      expect(result.waitingFor).to.deep.equal(['us7 (M 7.1, 2021-05-04 12:30 UTC) is not reviewed yet'])
    })

    it('says what is missing: review, magnitude, depth or type', () => {
      for (const [change, flag, words] of [
        [{ status: null }, 'unreviewed-event', '(M 5.0, 2021-05-04 12:30 UTC) is not reviewed yet'],
        [{ value: null }, 'no-magnitude', '(no magnitude, 2021-05-04 12:30 UTC) has no magnitude yet'],
        [{ depthKm: null }, 'no-depth', '(M 5.0, 2021-05-04 12:30 UTC) has no depth yet'],
        [{ type: null }, 'no-event-type', '(M 5.0, 2021-05-04 12:30 UTC) has no event type yet'],
      ] as const) {
        const { quality, waitingFor } = indexOf([quake(change)])
        expect([quality.flags, waitingFor]).to.deep.equal([[flag], [`a ${words}`]])
      }
    })

    it('does not matter if it stays smaller even when its magnitude grows by half a unit', () => {
      expect(flagsBeside({ value: '4.51', status: 'automatic' })).to.deep.equal(['unreviewed-event'])
      expect(flagsBeside({ value: '4.50', status: 'automatic' })).to.deep.equal([])
      expect(flagsBeside({ value: '4.50', depthKm: null })).to.deep.equal([])
      expect(flagsBeside({ value: null, status: 'automatic' })).to.deep.equal(['unreviewed-event'])
      expect(indexOf([quake({ value: '0.1', status: 'automatic' })]).quality.flags).to.deep.equal(['unreviewed-event'])
    })

    it('matters up to 20 km outside of the circle, at any depth, and only in the window', () => {
      const automatic = { value: '6', status: 'automatic' }
      // One degree of latitude is 111.195 km.
      expect(flagsBeside({ ...automatic, lat: '11.0791' })).to.deep.equal(['unreviewed-event'])
      expect(flagsBeside({ ...automatic, lat: '11.0793' })).to.deep.equal([])
      expect(flagsBeside({ ...automatic, depthKm: '300' }, { maxDepthKm: '70' })).to.deep.equal(['unreviewed-event'])
      expect(flagsBeside({ ...automatic, time: '2021-05-08T00:00:00.000Z' })).to.deep.equal([])
      expect(flagsBeside({ ...automatic, time: '2021-04-30T23:59:59.999Z' })).to.deep.equal([])
    })

    it('does not matter if it was deleted, is no earthquake, or has a state that the terms accept', () => {
      expect(flagsBeside({ value: '7', status: 'deleted', type: null })).to.deep.equal([])
      expect(flagsBeside({ value: '7', status: 'automatic', type: 'quarry blast' })).to.deep.equal([])
      expect(flagsBeside({ value: '7', status: 'automatic' }, { statuses: 'reviewed,automatic' })).to.deep.equal([])
      expect(flagsBeside({ value: '7' }, { statuses: 'automatic' })).to.deep.equal(['empty'])
      expect(indexOf([quake({ status: 'REVIEWED' })]).index.value).to.equal('5.00')
    })

    it('is forgotten once a newer record of the same event is reviewed', () => {
      const first = quake({ id: 'us1', value: '7', status: 'automatic', updated: 1, ids: ',us1,ci1,' })
      const reviewed = quake({ id: 'ci1', value: '6.6', updated: 2, ids: ',ci1,us1,' })
      expect(indexOf([first, reviewed]).index.value).to.equal('6.60')
    })

    it('is named with the largest first, and many are counted', () => {
      const many = Array.from({ length: 8 }, (_, i) => quake({ id: `e${i}`, value: `5.${i}`, status: 'automatic' }))
      const { waitingFor } = indexOf(many)
      expect(waitingFor.map(text => text.split(' ')[0])).to.deep.equal(['e7', 'e6', 'e5', 'e4', 'e3', '3'])
      expect(waitingFor.at(-1)).to.equal('3 more earthquakes do not count yet')
    })
  })

  describe('magnitude types', () => {
    const counts = (magType: string | null, magTypes: string) =>
      indexOf([quake({ magType })], { magTypes }).quality.used

    it('takes mw for every moment magnitude, in any letter case', () => {
      for (const magType of ['mw', 'mww', 'mwc', 'mwb', 'mwr', 'mwp', 'Mww', 'MW'])
        for (const wanted of ['mw', 'Mw', 'MW', 'mb,mw']) expect(counts(magType, wanted), magType).to.equal(1)
      for (const magType of ['mb', 'ml', 'ms_20', null]) expect(counts(magType, 'mw'), `${magType}`).to.equal(0)
      expect(counts('ML', 'ml')).to.equal(1)
      expect([counts('mwc', 'mww'), counts('mw', 'mww'), counts('mb_lg', 'mb')]).to.deep.equal([0, 0, 0])
    })

    it('refuses a type that no network uses, and names the known ones', () => {
      expect(refusalOf(() => counts('mw', 'mw,richter')).code).to.equal('bad-param')
      expect(() => counts('mw', 'Richter')).to.throw(/no network uses "richter".*\bmww\b.*\bml\b/)
    })
  })

  describe('a query with filters', () => {
    const flags = (limits: Record<string, string>, params: Params = {}, observations = [quake()]) =>
      run(dataset(observations, limits), { ...here, ...params }, window).quality.flags

    it('from some magnitude up gives the index if something as large counts', () => {
      expect(flags({ minmagnitude: '4.5' })).to.deep.equal([])
      expect(flags({ minmagnitude: '5' })).to.deep.equal([])
      expect(flags({ minmagnitude: '5.01' })).to.deep.equal(['limited-query'])
      expect(flags({ minmagnitude: '4.5' }, {}, [])).to.deep.equal(['limited-query'])
      expect(flags({ minmagnitude: 'x' })).to.deep.equal(['limited-query'])
    })

    it('gives the index if a circle or rectangle around the cover was asked for', () => {
      for (const limits of [
        { latitude: '10.0', longitude: '20', maxradiuskm: '101' },
        { latitude: '10', longitude: '20', maxradius: '0.92' },
        { latitude: '10.5', longitude: '20', maxradiuskm: '160' },
        { minlatitude: '9', maxlatitude: '11', minlongitude: '19', maxlongitude: '21' },
        { minlatitude: '9' },
        { minlongitude: '-345', maxlongitude: '-335' },
      ])
        expect(flags(limits as Record<string, string>), JSON.stringify(limits)).to.deep.equal([])
      for (const limits of [
        { latitude: '10', longitude: '20', maxradiuskm: '100' },
        { latitude: '10.5', longitude: '20', maxradiuskm: '150' },
        { latitude: '10', longitude: '20' },
        { latitude: '10', longitude: '20', maxradiuskm: '500', maxradius: '5' },
        { latitude: '95', longitude: '20', maxradiuskm: '20000' },
        { minlatitude: '9.2', maxlatitude: '11' },
        { minlatitude: '9', maxlatitude: '11', minlongitude: '19.2', maxlongitude: '21' },
        { minlongitude: '21', maxlongitude: '19' },
        { minlatitude: '' },
      ])
        expect(flags(limits as Record<string, string>), JSON.stringify(limits)).to.deep.equal(['limited-query'])
    })

    it('knows that a circle can cross the 180th meridian or hold a pole', () => {
      const fiji = { lat: '-17', lon: '179.9' }
      expect(flags({ minlongitude: '170', maxlongitude: '190' }, fiji, [])).to.deep.equal(['empty'])
      expect(flags({ minlongitude: '-190', maxlongitude: '-170' }, fiji, [])).to.deep.equal(['empty'])
      expect(flags({ minlongitude: '170', maxlongitude: '180' }, fiji, [])).to.deep.equal(['limited-query'])
      expect(flags({ minlongitude: '-180', maxlongitude: '180' }, fiji, [])).to.deep.equal(['empty'])
      const arctic = { lat: '89.5', lon: '0' }
      expect(flags({ minlatitude: '80' }, arctic, [])).to.deep.equal(['empty'])
      expect(flags({ minlongitude: '-170' }, arctic, [])).to.deep.equal(['limited-query'])
    })

    it('agrees about rectangles with points on the edge of the circle', async () => {
      const radians = Math.PI / 180
      await fc.assert(
        fc.property(
          fc.integer({ min: -80, max: 80 }),
          fc.integer({ min: 10, max: 900 }),
          fc.integer({ min: 1, max: 40 }),
          (lat, radiusKm, width) => {
            const [phi, r] = [lat * radians, (radiusKm * 1.01) / 6371.0088]
            // The destination from a point along each bearing (E. Williams, "Aviation Formulary").
            const edge = Array.from({ length: 720 }, (_, i) => {
              const bearing = (i / 2) * radians
              const north = Math.asin(Math.sin(phi) * Math.cos(r) + Math.cos(phi) * Math.sin(r) * Math.cos(bearing))
              const east = Math.sin(bearing) * Math.sin(r) * Math.cos(phi)
              return Math.atan2(east, Math.cos(r) - Math.sin(phi) * Math.sin(north)) / radians
            })
            const widest = Math.max(...edge)
            if (Math.abs(widest - width) < 0.01) return
            const limits = { minlongitude: String(-width), maxlongitude: String(width) }
            const expected = widest <= width ? ['empty'] : ['limited-query']
            expect(flags(limits, { lat, lon: 0, radiusKm }, [])).to.deep.equal(expected)
          },
        ),
        { seed: 11, numRuns: 200 },
      )
    })

    it('gives the index where no other filter can hide an earthquake that counts', () => {
      const shallow = { maxDepthKm: '70', minDepthKm: '0' }
      for (const limits of [
        { eventtype: 'earthquake' },
        { eventtype: 'quarry,earthquake' },
        { maxdepth: '70', mindepth: '-5' },
        { reviewstatus: 'all' },
        { maxmagnitude: '10' },
        { includedeleted: 'true' },
      ])
        expect(flags(limits as Record<string, string>, shallow), JSON.stringify(limits)).to.deep.equal([])
      for (const limits of [
        { eventtype: 'explosion' },
        { maxdepth: '69' },
        { mindepth: '1' },
        { reviewstatus: 'reviewed' },
        { maxmagnitude: '9' },
        { includedeleted: 'only' },
        { updatedafter: '2021-05-02' },
        { magnitudetype: 'mww' },
        { feed: 'significant' },
        { toString: 'x' },
      ])
        expect(flags(limits as Record<string, string>, shallow), JSON.stringify(limits)).to.deep.equal([
          'limited-query',
        ])
    })
  })

  it('is missing where the source did not look at all of the window', () => {
    const late = { observations: [quake()], coverage: { ...whole, to: '2021-05-07T23:59:59.000Z' } }
    expect(run(late, here, window).quality.flags).to.deep.equal(['window-not-covered'])
    const cut = { observations: [quake()], coverage: { ...whole, truncated: true } }
    expect(run(cut, here, window).quality.flags).to.deep.equal(['truncated'])
  })

  it('gives what version 1.0.0 gives where every event is reviewed and complete', async () => {
    const decimal = (min: number, max: number, places: number) =>
      fc.integer({ min: min * 10 ** places, max: max * 10 ** places }).map(n => (n / 10 ** places).toFixed(places))
    const event = fc.record({
      value: decimal(-1, 9, 2),
      lat: decimal(8, 12, 3),
      lon: decimal(18, 22, 3),
      depthKm: decimal(-2, 200, 1),
      magType: fc.constantFrom('mb', 'ml', 'mww'),
      type: fc.constantFrom('earthquake', 'earthquake', 'explosion'),
      minute: fc.integer({ min: -600, max: 8 * 1440 }),
      updated: fc.integer({ min: 1, max: 9 }),
      twin: fc.integer({ min: 0, max: 30 }),
    })
    const params = fc.record({
      radiusKm: decimal(0, 400, 1),
      maxDepthKm: decimal(0, 300, 1),
      magTypes: fc.constantFrom('any', 'mww', 'mb,ml'),
      decimals: fc.integer({ min: 0, max: 3 }),
      emptyValue: decimal(-1, 1, 1),
    })
    await fc.assert(
      fc.property(fc.array(event, { maxLength: 30 }), params, (events, chosen) => {
        const observations = events.map(({ minute, twin, ...change }, i) =>
          quake({
            ...change,
            id: `e${i}`,
            time: new Date(Date.parse('2021-05-01') + minute * 60_000).toISOString(),
            ids: `,e${i},e${twin},`,
          }),
        )
        const given = { ...here, ...chosen }
        const { waitingFor, ...result } = run(dataset(observations), given, window)
        expect(result).to.deep.equal(runFirst(dataset(observations), given, window))
        expect(waitingFor).to.deep.equal([])
      }),
      { seed: 7, numRuns: 400 },
    )
  })

  describe('with minMagnitude', () => {
    it('neither counts nor waits for what cannot reach it', () => {
      const small = quake({ value: '3.1', status: 'automatic' })
      expect(indexOf([small]).index.value).to.equal(null)
      const { index, quality } = indexOf([small, quake({ id: 'b', value: '4.4' })], { minMagnitude: '4.5' })
      expect([index.value, quality.flags]).to.deep.equal(['0.00', ['empty']])
      expect(quality.excluded).to.deep.equal({ status: 1, 'below-minimum': 1 })
    })

    it('waits for an event that review may bring up to it, and counts one that reaches it', () => {
      const automatic = quake({ value: '4.0', status: 'automatic' })
      expect(indexOf([automatic], { minMagnitude: '4.5' }).quality.flags).to.deep.equal(['unreviewed-event'])
      expect(indexOf([quake({ value: '4.5' })], { minMagnitude: '4.5' }).index.value).to.equal('4.50')
    })

    it('knows that nothing happened from a query that begins half a unit below', () => {
      const indexFrom = (minmagnitude: string) =>
        run(dataset([], { minmagnitude }), { ...here, minMagnitude: '5' }, window).index.value
      expect([indexFrom('4.5'), indexFrom('4.6')]).to.deep.equal(['0.00', null])
    })
  })

  it('refuses parameters that make no sense', () => {
    const code = (params: Params) => refusalOf(() => indexOf([], params)).code
    for (const params of [
      ...[{ lat: '91' }, { lon: 'NaN' }, { radiusKm: '-1' }, { minDepthKm: '20', maxDepthKm: '10' }],
      ...[{ statuses: '' }, { magTypes: 'mb,,ml' }, { decimals: 10 }, { emptyValue: 'none' }],
    ] as Params[])
      expect(code(params), JSON.stringify(params)).to.equal('bad-param')
    expect(code({ radius: '100' })).to.equal('unknown-param')
    expect(refusalOf(() => run(dataset([]), here, { from: 5, to: 5 })).code).to.equal('bad-window')
  })
})
