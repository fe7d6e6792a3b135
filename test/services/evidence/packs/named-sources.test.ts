import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { findVouchingPack } from '@nexus/evidence/aep/catalogued'
import { checkDrift } from '@nexus/evidence/conformance/drift'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { computeIndex } from '@nexus/evidence/packs/compute'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { obtainSource } from '@nexus/evidence/packs/fetch'
import {
  bindSource,
  type Choices,
  choicesIn,
  choicesInLink,
  exampleChoices,
  findNamedSource,
  namedSource,
  namedSources,
} from '@nexus/evidence/packs/named-sources'
import { isSeriesService } from '@nexus/evidence/packs/read-named'
import { scopeOf } from '@nexus/evidence/scope/scope'
import { expect } from 'chai'
import { dayNumber, type Publishers, startPublishers, TOKEN } from '../../../support/publishers.ts'
import { thrownBy } from './support.ts'

const catalogue = loadCatalogue()
const TODAY = dayNumber('2026-10-01')
const clock = { nowSeconds: () => TODAY * 86_400 + 36_000 }
const days = (from: string, to: string) => ({ from: dayNumber(from) * 86_400, to: dayNumber(to) * 86_400 })
const MARCH = days('2026-03-01', '2026-04-01')

interface Case {
  name: string
  choices?: Choices
  params: Record<string, string | number>
  window?: { from: number; to: number }
  /** Each day has the number of its day in the month: those of March add up to 496. */
  index: string
  pages?: number
}
const CASES: readonly Case[] = [
  { name: 'nasa-power', params: {}, index: '496.00' },
  { name: 'nasa-power', choices: { variable: 'sun' }, params: { operation: 'mean' }, index: '4.00' },
  { name: 'open-meteo', choices: { variable: 'wind' }, params: { operation: 'mean' }, index: '16.00' },
  // 16 MJ are 16 / 3.6 kWh
  { name: 'open-meteo', choices: { variable: 'sun' }, params: { operation: 'mean' }, index: '4.44' },
  { name: 'geoglows', params: { operation: 'most' }, index: '31.00' },
  // 496 × 0.3048³
  { name: 'usgs', params: {}, index: '14.05', pages: 4 },
  { name: 'usgs', choices: { variable: 'level' }, params: { operation: 'most' }, index: '9.45', pages: 4 },
  { name: 'portwatch', params: {}, index: '496.00', pages: 4 },
  {
    name: 'pegelonline',
    params: { operation: 'count', each: 'least', when: '< 0.15' },
    window: days('2026-09-10', '2026-09-20'),
    index: '5.00',
  },
  // the months 3, 4 and 5
  { name: 'wfp', params: { by: 'month' }, window: days('2026-03-01', '2026-06-01'), index: '12.00' },
  // the Mondays of March are 2, 9, 16, 23 and 30
  { name: 'dhis2', params: { by: 'value' }, index: '80.00' },
  {
    name: 'dhis2',
    choices: { variable: 'monthly-cases' },
    params: { by: 'month' },
    window: days('2024-01-01', '2026-01-01'),
    index: '156.00',
  },
  { name: 'fhir', params: { by: 'value' }, index: '80.00', pages: 6 },
]
const firstOfEach = CASES.filter(({ name }, n) => CASES.findIndex(one => one.name === name) === n)

describe('named sources', () => {
  let publishers: Publishers
  let folder: string
  before(async () => {
    publishers = await startPublishers(TODAY)
    folder = mkdtempSync(join(tmpdir(), 'nexus-named-'))
    writeFileSync(join(folder, 'token'), TOKEN, { mode: 0o600 })
  })
  beforeEach(() => publishers.reset())
  after(async () => {
    await publishers.close()
    rmSync(folder, { recursive: true })
  })

  const isHealth = (name: string) => name === 'dhis2' || name === 'fhir'
  function feedOf({ name, choices, params }: Pick<Case, 'name' | 'choices' | 'params'>, server = publishers.at(name)) {
    const source = namedSource(catalogue, name)
    const all = { ...exampleChoices(source.service), ...(isHealth(name) && { server }), ...choices }
    const { dataset, options } = bindSource(source, all)
    const about = { adapter: 'series', datasetVersion: '2026', uncertainty: null, decimals: 2 }
    return feedSpecFor({ catalogue, model: 'series', params, dataset, options, ...about })
  }
  /** As an operator with a mirror does it. */
  async function measure(one: Omit<Case, 'index'>, feed = feedOf(one)) {
    const { name, window = MARCH } = one
    const login = isHealth(name) && { loginFile: join(folder, 'token') }
    const access = { kind: 'http', baseUrl: publishers.at(name), licence: 'unknown', ...login } as const
    const { inputs } = await obtainSource({ catalogue, feed, window, access, clock })
    const { result } = await computeIndex({ catalogue, feed, window, inputs })
    return { index: result.index.value, inputs: inputs.length }
  }
  /** The code of the refusal, or the index. */
  const outcome = (one: Omit<Case, 'index'>) =>
    measure(one).then(
      ({ index }) => index,
      error => error.code ?? error,
    )
  const messageOf = (one: Omit<Case, 'index'>) => measure(one).catch(error => error.message)
  const replace = (from: string | RegExp, to: string) => {
    publishers.alter = reply => ({ ...reply, body: reply.body.replaceAll(from, to) })
  }
  const caseOf = (name: string) => CASES.find(one => one.name === name) as Case

  for (const one of CASES)
    it(`measures ${[one.name, ...Object.values(one.choices ?? {})].join(' ')} to its last page, in its unit`, async () => {
      const { index, inputs } = await measure(one)
      expect(index).to.equal(one.index)
      if (one.pages !== undefined) expect(inputs).to.equal(one.pages)
    })

  it('gives no index for an empty reply of any of them', async () => {
    publishers.isEmpty = true
    for (const one of firstOfEach)
      expect(await outcome(one), one.name).to.be.oneOf(
        one.name === 'geoglows' ? ['source-unavailable'] : [null, 'no-rows'],
      )
  })

  it('gives no index while a service is down, or for a page of text in place of data', async () => {
    publishers.alter = () => ({ status: 500, body: { error: 'An unexpected error occurred' } })
    for (const one of firstOfEach) expect(await outcome(one), one.name).to.equal('source-unavailable')
    publishers.alter = () => ({ body: '<html><body>Down for maintenance</body></html>' })
    for (const one of firstOfEach) expect(await outcome(one), one.name).to.equal('source-error')
  })

  it("passes on each publisher's own error", async () => {
    const refusals: [Omit<Case, 'index'>, RegExp][] = [
      [{ ...caseOf('nasa-power'), window: days('1979-01-01', '1979-02-01') }, /422.*POWER Daily API failed/],
      [{ ...caseOf('open-meteo'), window: days('2026-09-01', '2026-11-01') }, /400.*out of allowed range/],
      [{ ...caseOf('geoglows'), choices: { river: '100000001' } }, /400.*9 digit/],
      [{ ...caseOf('pegelonline'), choices: { gauge: 'KÖLN' } }, /404/],
      [{ ...caseOf('wfp'), choices: { country: 'xyz' } }, /404/],
    ]
    for (const [one, message] of refusals) expect(await messageOf(one)).to.match(message)
    const bodies: [string, number, object, RegExp][] = [
      ['portwatch', 200, { error: { code: 499, message: 'Token Required' } }, /Token Required/],
      ['usgs', 403, { error: { code: 'API_KEY_INVALID', message: 'An invalid api_key was supplied' } }, /403/],
      [
        'dhis2',
        409,
        { httpStatusCode: 409, status: 'ERROR', message: 'User is not allowed to view org unit' },
        /not allowed/,
      ],
      [
        'fhir',
        400,
        { resourceType: 'OperationOutcome', issue: [{ severity: 'error', diagnostics: 'Unknown search' }] },
        /400/,
      ],
    ]
    for (const [name, status, body, message] of bodies) {
      publishers.alter = () => ({ status, body })
      expect(await messageOf(caseOf(name))).to.match(message)
    }
  })

  it('gives no index if a later page fails', async () => {
    publishers.alter = (reply, url) => (/cursor|offset/i.test(url.search) ? { status: 404, body: '' } : reply)
    for (const name of ['usgs', 'portwatch', 'fhir'])
      expect(await outcome(caseOf(name)), name).to.equal('source-unavailable')
  })

  it('ends with an empty page of the USGS, and refuses one that lacks features that it counts', async () => {
    publishers.alter = ({ body }, url) => {
      const page = JSON.parse(body)
      const next = new URL(url)
      next.searchParams.set('cursor', `${Number(url.searchParams.get('cursor')) + 20}`)
      return { body: { ...page, links: [{ rel: 'next', href: next.href }] } }
    }
    expect(await measure(caseOf('usgs'))).to.deep.equal({ index: '14.05', inputs: 5 })
    publishers.isEmpty = true
    expect(await outcome(caseOf('usgs'))).to.equal('no-rows')
    publishers.reset()
    replace('"numberReturned":20', '"numberReturned":21')
    expect(await outcome(caseOf('usgs'))).to.equal('source-error')
  })

  it('counts no remark of a FHIR server as a row, and refuses a search that it calls incomplete', async () => {
    const remark = (code: string) => {
      const issue = [{ severity: 'warning', code, details: { text: 'One district did not answer' } }]
      replace('"entry":[', `"entry":[${JSON.stringify({ resource: { resourceType: 'OperationOutcome', issue } })},`)
    }
    remark('informational')
    expect(await outcome(caseOf('fhir'))).to.equal('80.00')
    for (const code of ['incomplete', 'suppressed']) {
      remark(code)
      expect(await messageOf(caseOf('fhir'))).to.include('One district did not answer')
    }
  })

  it('waits for revisions, unless the feed says that it does not', async () => {
    const september = { ...caseOf('nasa-power'), window: days('2026-09-01', '2026-09-11') }
    expect(await outcome(september)).to.equal(null)
    expect(await outcome({ ...september, choices: { finalAfterDays: '0' } })).to.equal('55.00')
  })

  it('counts a missing day as missing, and refuses another place or unit', async () => {
    replace('2026,3,9,9', '2026,3,9,-999.0')
    expect(await outcome(caseOf('nasa-power'))).to.equal(null)
    replace('"value":"9"', '"value":null')
    expect(await outcome(caseOf('usgs'))).to.equal(null)
    replace('"chokepoint1"', '"chokepoint2"')
    expect(await outcome(caseOf('portwatch'))).to.equal('source-changed')
    replace('"cms"', '"cfs"')
    expect(await outcome(caseOf('geoglows'))).to.equal('source-changed')
    replace(',KG,', ',2 KG,')
    expect(await outcome(caseOf('wfp'))).to.equal('no-rows')
  })

  it('takes only aggregates from a health server', async () => {
    replace('"type":"summary"', '"type":"individual"')
    expect(await outcome(caseOf('fhir'))).to.equal('personal-data')
    publishers.reset()
    for (const [name, path] of [
      ['fhir', 'Patient'],
      ['dhis2', 'api/tracker/trackedEntities'],
    ] as const) {
      const feed = feedOf(caseOf(name))
      const options = { ...feed.source.options, address: `${publishers.at(name)}/${path}` }
      const error = await thrownBy(() => measure(caseOf(name), { ...feed, source: { ...feed.source, options } }))
      expect(error.code).to.equal('not-listed')
    }
    expect(publishers.asked).to.deep.equal([])
  })

  it("asks the publisher's own address for an operator without configuration", async () => {
    const asked: string[] = []
    const fetch = async (url: unknown) => {
      asked.push(`${url}`)
      return new Response('YEAR,MO,DY,PRECTOTCORR\n')
    }
    const feed = feedOf({ name: 'nasa-power', choices: { latitude: '-0.1', finalAfterDays: '0' }, params: {} })
    await obtainSource({ catalogue, feed, window: MARCH, clock, fetch })
    expect(asked).to.deep.equal([
      'https://power.larc.nasa.gov/api/temporal/daily/point?parameters=PRECTOTCORR&community=RE&latitude=-0.1&longitude=2.1&start=20260301&end=20260331&format=CSV&time-standard=LST',
    ])
    const names = scopeOf({ sources: {}, chain: {} }, catalogue).datasets.map(({ name }) => name)
    expect(names).to.include.members(['nasa-power', 'usgs', 'wfp'])
    expect(names.filter(isHealth)).to.deep.equal([])
  })

  describe('descriptions', () => {
    const series = namedSources(catalogue).filter(isSeriesService)

    it('give valid options for each variable, from which the choices can be read back', () => {
      expect(series.map(({ id }) => id)).to.include.members(firstOfEach.map(({ name }) => name))
      for (const source of series)
        for (const variable of Object.keys(source.service.variables)) {
          const choices = { variable, ...exampleChoices(source.service) }
          const { dataset, options } = bindSource(source, choices)
          const inFeed = catalogue.source(source.adapter).normaliseOptions(options)
          expect(choicesIn(source, inFeed), source.id).to.deep.equal(choices)
          expect(findNamedSource(catalogue, { dataset, options: inFeed })).to.equal(source)
        }
    })

    it('refuse a choice that would change the request or the rows', async () => {
      const wrong: [string, Choices][] = [
        ['nasa-power', { latitude: '91' }],
        ['nasa-power', { longitude: '2&community=AG' }],
        ['nasa-power', { variable: 'snow' }],
        ['pegelonline', { gauge: '..' }],
        ['wfp', { market: 'Nairobi; price=1' }],
        ['dhis2', { orgUnit: 'LEVEL-4' }],
        ['fhir', { reporter: 'Patient/1' }],
        ['usgs', { colour: 'red' }],
      ]
      for (const [name, choices] of wrong)
        expect((await thrownBy(() => feedOf({ name, choices, params: {} }))).code, name).to.equal('bad-param')
    })

    it('read the choices in a link, and leave a table with the name of a source alone', () => {
      const resource = '0eca67d6-e297-4f5e-9132-7dc42891b749'
      const link = `https://data.humdata.org/dataset/abc/resource/${resource}/download/wfp_food_prices_bfa.csv`
      expect(choicesInLink(namedSource(catalogue, 'wfp'), link)).to.deep.equal({
        dataset: 'abc',
        resource,
        country: 'bfa',
      })
      for (const dataset of ['pegelonline', 'fhir'])
        expect(findNamedSource(catalogue, { dataset, options: { value: 'level' } })).to.equal(null)
    })

    it('are vouched for by their pack only as they are written', () => {
      const feed = feedOf(caseOf('usgs'))
      expect(findVouchingPack(catalogue, feed)?.pack).to.equal('series')
      const options = { ...feed.source.options, factor: '2' }
      expect(findVouchingPack(catalogue, { ...feed, source: { ...feed.source, options } })).to.equal(null)
      expect(findVouchingPack(catalogue, feedOf(caseOf('fhir')))).to.equal(null)
    })
  })

  describe('drift', () => {
    /** What is not good, without the terms that cannot be asked. */
    async function drift(name: string, choices: Choices = {}): Promise<string[]> {
      const source = namedSource(catalogue, name)
      const at = publishers.at(name)
      const given = isHealth(name) ? { ...exampleChoices(source.service), server: at } : choices
      const how = isHealth(name) ? { login: join(folder, 'token') } : { mirror: at }
      const { findings } = await checkDrift(source, given, { catalogue, clock, ...how })
      expect(findings.length).to.be.greaterThan(1)
      return findings
        .filter(({ state, check }) => state !== 'good' && check !== 'terms')
        .map(({ state, check, found }) => `${state} ${check}: ${found}`)
    }

    it('finds none in services that do as described', async () => {
      for (const { name } of firstOfEach) expect(await drift(name), name).to.deep.equal([])
    })

    it('finds a renamed field, another kind of unit, a new code for missing values, and a longer delay', async () => {
      replace('"n_total"', '"total"')
      expect((await drift('portwatch')).join()).to.match(/^bad ships: .*no field "attributes.n_total"/)
      replace('(C)', '(W/m^2)')
      expect((await drift('nasa-power', { variable: 'tmax' })).join()).to.match(/^bad tmax: .*W\/m/)
      replace('null', '-99')
      expect((await drift('open-meteo', { variable: 'rain' })).join()).to.match(/^bad rain: .*-99/)
      publishers.reset()
      publishers.today = TODAY - 8
      expect(await drift('geoglows', { variable: 'flow' })).to.deep.equal([
        'bad flow: the newest value is 14 m³/s for 2026-09-14T00:00:00.000Z, and the delay should be at most 12 days',
      ])
    })

    it('finds a reply for another place, and one in a unit that has to be converted', async () => {
      replace(/latitude +13.5 +longitude 2.1/g, 'latitude 2.1 longitude 13.5')
      expect((await drift('nasa-power', { variable: 'rain' })).join()).to.match(/^bad rain: .*answered for 2.1, 13.5/)
      replace('kW-hr/m^2/day', 'MJ/m^2/day')
      expect((await drift('nasa-power', { variable: 'sun' })).join()).to.match(/^warn\w* sun: the reply is in MJ\/m²/)
    })

    it('finds a service that forgets sooner than it should', async () => {
      publishers.alter = reply => ({
        body: JSON.parse(reply.body).filter((one: { timestamp: string }) => one.timestamp > '2026-09-20'),
      })
      expect(await drift('pegelonline')).to.deep.equal([
        'bad retention: it has nothing of 2026-09-02, and should keep 31 days',
      ])
    })

    it('says nothing of a service that is down, and asks it no further', async () => {
      publishers.alter = () => ({ status: 500, body: '' })
      expect((await drift('nasa-power')).join()).to.match(/^unknown rain: [^,]*500/)
      expect(publishers.asked).to.have.length(1)
    })
  })
})
