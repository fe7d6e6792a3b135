import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { readObservatoryConfig } from '@nexus/evidence/observatory/config'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { readRelayerConfig } from '@nexus/evidence/relayer/config'
import { windowLimitsOf } from '@nexus/evidence/scope/feeds/window-limits'
import { listPeriods, maxAgeSeconds, periodSchema, toRepeatSettings } from '@nexus/evidence/scope/repeats'
import { windowObjection } from '@nexus/evidence/scope/rules'
import { scopeOf } from '@nexus/evidence/scope/scope'
import type { NexusError } from '@nexus/kit/errors'
import { feedIdOf } from '@nexus/kit/feed'
import { DAY } from '@nexus/kit/time'
import { listAlarms } from '@nexus/runtime/alarms/alarms'
import { freePorts } from '@nexus/runtime/http/ports'
import { expect } from 'chai'
import { zeroAddress } from 'viem'
import { compileFeed } from '../../../deploy/apply/feeds/compile.ts'
import { feedsSchema, fixedFields } from '../../../deploy/apply/feeds/schema.ts'
import { watchJobs } from '../../../services/evidence/src/observatory/alarms.ts'
import { listRepeatJobs } from '../../../services/evidence/src/observatory/repeat-jobs.ts'
import { planMove } from '../../../services/evidence/src/relayer/operator/move-source.ts'
import { nexus } from '../../support/nexus.ts'

const seconds = (time: string) => Date.parse(time) / 1_000
/** A Monday. */
const NOW = seconds('2027-03-08T09:00:00Z')
const DAYS = 'date,parcels\n2027-03-04,4\n2027-03-05,5\n2027-03-06,6\n2027-03-07,7.25\n'

describe("a network's own feed", () => {
  const catalogue = loadCatalogue()
  let answer: string | number
  let url: string
  let folder: string
  const api = createServer((request, response) => {
    if (request.url?.includes('private') && request.headers.authorization !== 'Bearer sesame-1234')
      response.writeHead(401).end()
    else if (typeof answer === 'number') response.writeHead(answer).end()
    else response.end(answer)
  })
  const rateLimit = process.env['NEXUS_LOCAL_RATE_LIMIT'] ?? ''

  before(async () => {
    process.env['NEXUS_LOCAL_RATE_LIMIT'] = 'off'
    const [port] = await freePorts(1)
    await once(api.listen(port, '127.0.0.1'), 'listening')
    url = `http://127.0.0.1:${port}/parcels`
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-feeds-'))
  })
  after(() => {
    process.env['NEXUS_LOCAL_RATE_LIMIT'] = rateLimit
    api.close()
    rmSync(folder, { recursive: true })
  })

  function compile(served: typeof answer, fields: object = {}) {
    answer = served
    return compileFeed(catalogue, 'parcels', feedsSchema.valueType.parse({ url, period: 'day', ...fields }), NOW)
  }
  const refusal = (served: typeof answer, fields?: object) =>
    compile(served, fields).then(
      ({ sample }) => expect.fail(`it gave ${sample}`),
      (error: NexusError) => `${error.exitCode} ${error.message}`,
    )
  function write(name: string, content: object | string): string {
    writeFileSync(path.join(folder, name), typeof content === 'string' ? content : JSON.stringify(content), {
      mode: 0o600,
    })
    return path.join(folder, name)
  }
  const chain = { chainId: 31337, rpcUrls: ['http://127.0.0.1:1'], registry: zeroAddress }
  const service = { chain, listen: { port: 1 }, storeDir: 'packs', databaseFile: 'db' }

  const hours = Array.from({ length: 24 }, (_, n) => ({
    time: `2027-03-07T${`${n}`.padStart(2, '0')}:00:00Z`,
    parcels: n,
  }))
  const readable: [string, string, object, string][] = [
    ['a table', DAYS, {}, '7.25 from 2027-03-07'],
    ['only the last row', '{"data":[{"day":"2027-03-07","n":-3}]}', { column: 'n' }, '-3 from 2027-03-07'],
    ["today's running count", `${DAYS}2027-03-08,1\n`, { decimals: 1 }, '7.3 from 2027-03-07'],
    ['values that are still corrected', DAYS, { delayDays: 2 }, '5 from 2027-03-05'],
    ['a value beyond the bounds', DAYS, { max: 7, unit: 'parcels' }, '6 parcels from 2027-03-06'],
    ['late rows', 'date,parcels\n2027-03-01,1\n', { lateDays: 6 }, '1 from 2027-03-01'],
    ['working days', DAYS, { period: 'workday' }, '5 from 2027-03-05'],
    ['weeks from Sunday', 'date,parcels\n2027-02-21,8\n2027-02-28,9\n', { period: 'week' }, '9 from 2027-02-28'],
    ['months', 'month,parcels\n2027-01,8\n2027-02,9\n', { period: 'month' }, '9 from 2027-02-01'],
    ['hours', JSON.stringify(hours), { calendar: 'hour', aggregate: 'sum' }, '276 from 2027-03-07'],
    ['19 digits', 'date,parcels\n2027-03-07,12345678901.23456789\n', {}, '12345678901.23456789 from 2027-03-07'],
    [
      'more digits than 64 bits hold',
      '[{"date":"2027-03-07","parcels":-999999999999.23556789}]',
      { decimals: 2 },
      '-999999999999.24 from 2027-03-07',
    ],
  ]
  for (const [what, served, fields, expected] of readable)
    it(`begins with the newest final value of ${what}`, async () => {
      const { sample, request } = await compile(served, fields)
      expect(`${sample} from ${request.firstDay}`).to.equal(expected)
    })

  it('fixes the decimal mark that its table shows, and asks where one million leaves a doubt', async () => {
    const { sample, request } = await compile('date;level;parcels\n06/03/2027;2,2;185.000\n07/03/2027;2,28;201.500\n', {
      settings: { dates: 'dmy' },
    })
    expect([sample, request.feed.source.options['parcels.decimalMark']]).to.deep.equal(['201500', ','])
    const commas = 'date,parcels\n2027-03-05,1.172.000\n2027-03-06,185.000\n2027-03-07,201.500\n'
    expect(await refusal(commas)).to.match(/"1.172.000" at 2027-03-05.*"decimalMark": ","/)
    const rows = Array.from({ length: 21 }, (_, n) => `2027-01-${n + 10};${n < 20 ? 185000 : '185.000'}\n`)
    expect(await refusal(`date;parcels\n${rows.join('')}`)).to.match(/"185.000" at 2027-01-30.*"decimalMark"/)
    expect((await compile(commas, { settings: { decimalMark: ',' } })).sample).to.equal('201500')
  })

  it("names a missing field in the network file's words", async () => {
    expect(await refusal('[{"when":"soon","parcels":1}]')).to.include('"settings": { "time": "…" }')
    expect(await refusal('[{"date":"2027-03-07","n":1}]', { column: 'm' })).to.include('no field "m". Check')
  })

  it('asks with dates and a login, and publishes no login', async () => {
    const fields = { url: `${url}/private?from={first}&to={last}`, loginFile: write('login', 'sesame-1234') }
    const { sample, request } = await compile(DAYS, fields)
    expect(sample).to.equal('7.25')
    expect(JSON.stringify(request)).to.not.match(/sesame|login/)
  })

  it('refuses a key in any of its addresses before it asks, unless that is public or published already', async () => {
    const KEY = 'MADEUPKEY0123456789abcdef'
    const keyed = `${url}?access_key=${KEY}`
    for (const one of [`${url}?api_key=sesame`, keyed, `${url}/${KEY}`, [url, `${url}-2`, { url: keyed }]])
      expect(await refusal(503, { url: one }))
        .to.match(/^2 .*looks like a key/)
        .and.not.include(KEY)
    const { request } = await compile(DAYS, { url: keyed, public: [KEY] })
    const other = await compile(DAYS, { url: keyed, public: [KEY, 'another'] })
    expect(feedIdOf(other.request.feed)).to.equal(feedIdOf(request.feed))
    const unmarked = feedsSchema.valueType.parse({ url: keyed, period: 'day' })
    expect(fixedFields({ ...unmarked, public: [KEY] })).to.deep.equal(fixedFields(unmarked))
    const upgraded = await compileFeed(catalogue, 'parcels', unmarked, NOW, { feed: request.feed })
    expect(upgraded.sample).to.equal('7.25')
  })

  it('can follow its API to a new address', async () => {
    const { request } = await compile(`${DAYS}2027-03-03,3\n`, { url: `${url}?from={first}&to={last}` })
    const { dataset, access } = toRepeatSettings(request)
    const asked: string[] = []
    api.on('request', ({ url = '' }) => asked.push(url))
    const deps = {
      catalogue,
      sources: { [dataset]: access },
      now: NOW + 30 * DAY,
      readPublicScope: async () => undefined,
    }
    const { move } = await planMove(deps, { feed: request.feed, dataset, to: `${url}-2` })
    expect(move.equalValues).to.equal(5)
    expect(asked.at(-1)).to.match(/^\/parcels-2\?from=20/)
  })

  it('is refused if its contract would never answer, and waits for an API that is down', async () => {
    for (const current of ['{"parcels": 12}', '12']) expect(await refusal(current)).to.include('only its current value')
    expect(await refusal(DAYS, { column: 'letters' })).to.match(/^2 .*letters/)
    expect(await refusal('date,parcels\n2027-03-01,1\n')).to.include('"lateDays"')
    expect(await refusal(JSON.stringify(hours))).to.include('several values in the day')
    expect(await refusal(DAYS, { period: 'week', calendar: 'day' })).to.include('"aggregate"')
    expect(await refusal('date,parcels\n2027-03-07,123456789012\n')).to.match(/^2 .*decimals/)
    expect(await refusal(503)).to.match(/^75 /)
  })

  it('is refused if weekly rows would be lost in a month, or leave most days without a value', async () => {
    const weeks = 'date,parcels\n2027-01-31,1\n2027-02-07,1\n2027-02-14,1\n2027-02-21,1\n2027-02-28,1\n2027-03-07,1\n'
    for (const fields of [{ period: 'month', calendar: 'week', aggregate: 'sum' }, { period: 'day' }])
      expect(await refusal(weeks, fields)).to.match(/^2 .*write "period": "week"/)
  })

  it('has a maximum age that outlasts any one missing period', () => {
    for (const period of periodSchema.options) {
      const ends = listPeriods({ period, firstDay: '2027-01-01' }, 0, seconds('2029-01-01')).map(({ to }) => to)
      const longest = Math.max(...ends.slice(2).map((to, n) => to - (ends[n] ?? 0)))
      expect(maxAgeSeconds({ period, dueAfterDays: 3 }, 2 * DAY), period).to.equal(longest + 5.25 * DAY)
    }
  })

  it('is measured once a quorum agrees, and signed only for its periods', async () => {
    const { request } = await compile(DAYS)
    const { feed } = request
    const operator = { keystoreFile: 'key', passphraseFile: 'passphrase', pqKeyFile: 'pq' }
    const config = write('relayer.json', { ...service, operator, peers: [] })
    const allow = (asked: object, ...more: string[]) =>
      nexus(['operator', 'allow', '--config', config, '--repeat', write('parcels.json', asked), ...more])
    const without = scopeOf(readRelayerConfig(config), catalogue)
    expect((await allow(request)).stdout).to.include(url)
    const agreed = scopeOf(readRelayerConfig(config), catalogue)
    const { repeats = {} } = readObservatoryConfig(write('observatory.json', { ...service, relayerConfig: config }))
    const list = (partner: typeof agreed, now: number) => {
      const scopes = new Map([
        ['0x01', agreed],
        ['0x02', partner],
      ] as const)
      return listRepeatJobs(repeats, { operators: [...scopes.keys()], quorum: 2, scopes }, now)
    }
    expect(list(without, NOW)[0]?.repeats?.objection).to.include('have not: 0x02.')
    expect(list(agreed, NOW + DAY).map(job => job.repeats?.objection ?? job.name.slice(-5))).to.deep.equal([
      '03-07',
      '03-08',
      '03-09',
    ])
    const raise = watchJobs(catalogue)
    const jobs = list(agreed, NOW + DAY).map(job => ({
      job,
      report: { name: job.name, feedId: job.feedId, ...job.window, outcome: { kind: 'standby' as const } },
    }))
    raise([{ now: NOW + DAY, jobs, skipped: [], corrections: [], assets: undefined }])
    const late = listAlarms().flatMap(({ code, subject }) => (code === 'window-late' ? subject.slice(-5) : []))
    raise([])
    expect(late, 'its first period ended before it existed').to.deep.equal(['03-08'])
    expect(list(agreed, NOW + 900 * DAY)).to.have.length(36)

    const signs = (from: string, days: number) =>
      !windowObjection(
        agreed,
        feed,
        { feedId: feedIdOf(feed), from: seconds(from), to: seconds(from) + days * DAY },
        [],
      )
    expect([signs('2027-03-09', 1), signs('2027-03-08', 2), signs('2027-03-06', 1)]).to.deep.equal([true, false, false])

    const tolerated = await allow({ ...request, tolerance: '5' })
    expect(tolerated.stdout).to.match(/tolerance +5, and was 0.1 % of the value/)
    const stated = [agreed, scopeOf(readRelayerConfig(config), catalogue)].map(({ repeats }) => repeats?.[0]?.tolerance)
    expect(stated, 'it changes only when the operator takes the request again').to.deep.equal([undefined, '5'])

    const moved = { ...request, feed: { ...feed, source: { ...feed.source, dataset: 'open-meteo' } } }
    expect((await allow(moved)).stderr).to.include('which other feeds may read')
    await allow(request, '--remove')
    expect(readFileSync(config, 'utf8')).to.not.include('parcels')
  })

  it("reads a job's feed file as commands do, and names a file that is wrong", () => {
    const source = { adapter: 'series', dataset: 'depot', options: { value: 'n' } }
    const feed = { model: 'series', params: {}, source, datasetVersion: '1', uncertainty: null }
    const window = { from: '2027-03-01T00:00:00Z', to: '2027-03-02T00:00:00Z' }
    const read = (written: object) => {
      const jobs = [{ name: 'March', feedFile: write('feed.json', written), window }]
      return readObservatoryConfig(write('observatory.json', { ...service, relayers: [url], jobs })).jobs
    }
    expect(read(feed)[0]?.feed.modelCodeHash).to.equal(catalogue.model('series', '2.0.0').codeHash)
    expect(() => read({ ...feed, decimals: 'one' })).to.throw(/job "March" cannot use .*feed\.json: .*decimals/)
  })
})

describe("the windows of a feed's contract", () => {
  for (const period of periodSchema.options)
    it(`are the shortest and the longest ${period} of four years`, () => {
      const windows = listPeriods({ period, firstDay: '2027-03-01' }, NOW, NOW + 4 * 366 * DAY)
      const lengths = windows.map(({ from, to }) => to - from)
      expect(windowLimitsOf(period)).to.deep.equal({
        minWindowSeconds: Math.min(...lengths),
        maxWindowSeconds: Math.max(...lengths),
      })
    })
})
