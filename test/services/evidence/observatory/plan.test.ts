import { feedOf } from '@nexus/cover/plan/feed'
import { readPlan } from '@nexus/cover/plan/read'
import { verifyAndRecompute } from '@nexus/evidence/aep/recompute'
import { produceAep } from '@nexus/evidence/observatory/produce'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { computeIndex } from '@nexus/evidence/packs/compute'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { obtainSource } from '@nexus/evidence/packs/fetch'
import { retryAfterMs } from '@nexus/evidence/packs/retry-after'
import { evaluate } from '@nexus/evidence/relayer/evaluate'
import { createOwnReadings } from '@nexus/evidence/relayer/own-reading'
import { ExitCode, type NexusError } from '@nexus/kit/errors'
import { expect } from 'chai'
import { windowOf } from '../../../oracles/support/data.ts'
import { manualClock } from '../../runtime/support.ts'
import { fakeRegistry } from '../relayer/support/parts.ts'

const catalogue = loadCatalogue()

describe('evidence of a plan', () => {
  const window = windowOf('2027-08-02', '2027-08-03')
  const clock = { nowSeconds: () => window.to + 60 }
  const feed = feedSpecFor({
    ...{ catalogue, model: 'plan', adapter: 'plan', dataset: 'river,gauge', datasetVersion: 'GEOGLOWS 2' },
    params: {
      rule: 'likely or high',
      ...{ 'likely.source': 'river', 'likely.operation': 'most', 'likely.by': 'value', 'likely.days': '3..5' },
      ...{ 'likely.members': '> 2500', 'likely.is': '>= 50' },
      ...{ 'high.source': 'gauge', 'high.operation': 'most', 'high.by': 'value', 'high.is': '>= 10.8' },
    },
    options: {
      ...{ 'river.kind': 'forecast', 'river.value': 'm{1..2}', 'gauge.kind': 'gauge', 'gauge.value': 'level' },
      'river.address': 'https://river.example/{issue-compact}',
    },
    uncertainty: { value: 'none', source: 'a test' },
  })
  const access = (name: string) =>
    ({ kind: 'http', baseUrl: `https://${name}.example/`, licence: 'CC-BY-4.0' }) as const
  const sources = { river: access('river'), gauge: access('gauge') }
  const flows = (first: number) =>
    `date,m1,m2\n${[3, 4, 5, 6, 7, 8, 9].map(day => `2027-08-0${day},${day === 6 ? first : 9},9\n`).join('')}`
  const levels = (level: number) => `time,level\n2027-08-02T12:00Z,${level}\n2027-08-03T00:00Z,1\n`

  /** The answers of the two services; nothing is asked over a network. */
  const inputsOf = async (river: Response, gauge = new Response(levels(2))) => {
    const fetch = async (url: string | URL | Request) => {
      if (`${url}` === 'https://river.example/20270803') return river
      expect(`${url}`).to.equal('https://gauge.example/')
      return gauge
    }
    return (await obtainSource({ catalogue, feed, window, clock, sources, fetch })).inputs
  }
  const seal = (...answers: Parameters<typeof inputsOf>) =>
    produceAep({ ...{ catalogue, feed, window, sequence: 1, clock }, obtain: () => inputsOf(...answers) })

  it('says why it pays, and anyone can compute it again from the pack', async () => {
    const sealed = await seal(new Response(flows(3000)))
    if (sealed.kind !== 'aep') throw new Error(JSON.stringify(sealed))
    const { claims, files } = sealed.pack
    expect([claims.index.scaled, claims.eql]).to.deep.equal(['1', 3])
    expect(claims.quality.flags).to.deep.equal(['likely: 50.0, holds', 'high: 2.0, does not hold'])
    expect([...files.keys()].filter(name => name.startsWith('inputs/'))).to.deep.equal([
      'inputs/gauge.txt',
      'inputs/river.txt',
    ])
    const { ok, checks } = await verifyAndRecompute(sealed.zip)
    expect(ok, JSON.stringify(checks.filter(check => !check.ok))).to.equal(true)
  })

  it('is none while a withdrawn forecast could decide, and needs none where the gauge decides', async () => {
    const gone = () => new Response('gone', { status: 404 })
    const waiting = await seal(gone())
    expect(waiting).to.deep.include({
      kind: 'no-index',
      waitingFor: ['likely: unknown, since river: there is no such document'],
    })
    const high = await seal(gone(), new Response(levels(11)))
    expect(high.kind === 'aep' && high.pack.claims.index.scaled).to.equal('1')
  })

  it('waits while the network is lost, and is the same when it is back', async () => {
    const lost = await seal(new Response('busy', { status: 503 })).catch((error: unknown) => error)
    expect(lost).to.include({ exitCode: ExitCode.tryAgain })
    const [first, again] = [await seal(new Response(flows(3000))), await seal(new Response(flows(3000)))]
    expect(first.kind === 'aep' && first.pack.claims.index.scaled).to.equal('1')
    expect(again.kind === 'aep' && again.pack.claims.index).to.deep.equal(
      first.kind === 'aep' && first.pack.claims.index,
    )
  })

  it('pays on the gauge whatever the forecast service answers', async () => {
    for (const status of [400, 403, 429, 500]) {
      const high = await seal(new Response('no', { status }), new Response(levels(11)))
      if (high.kind !== 'aep') throw new Error(`no pack at ${status}`)
      expect(high.pack.claims.index.scaled).to.equal('1')
      if (status === 500) expect((await verifyAndRecompute(high.zip)).ok).to.equal(true)
    }
    const busy = new Response('busy', { status: 503, headers: { 'retry-after': '86400' } })
    const failure = await seal(busy).catch((error: NexusError) => error)
    expect(retryAfterMs(failure as NexusError), 'one service cannot keep the gauge from being asked').to.equal(null)
  })

  /** What an operator says of a pack, with its own answers of the two services. */
  const judge = async (sealed: Awaited<ReturnType<typeof seal>>, answers: () => Parameters<typeof inputsOf>) => {
    if (sealed.kind !== 'aep') throw new Error('no pack')
    const compute = async (_: unknown, __: unknown, inputs: Parameters<typeof computeIndex>[0]['inputs']) =>
      computeIndex({ catalogue, feed, window, inputs })
    const readings = createOwnReadings({
      catalogue,
      compute,
      clock: manualClock().clock,
      obtain: async () => (await inputsOf(...answers())).map(input => ({ ...input, obtained: 'own-fetch' as const })),
    })
    const { registry } = fakeRegistry()
    return (await evaluate({ catalogue, registry, readings, compute, freshMs: 0 }, sealed.pack, sealed.pack.files)).kind
  }

  it('is not signed by an operator to whom the service gave another forecast', async () => {
    const sealed = await seal(new Response(flows(3000)))
    expect(await judge(sealed, () => [new Response(flows(3000))])).to.equal('agrees')
    expect(await judge(sealed, () => [new Response(flows(2400))])).to.equal('in-doubt')
  })

  it('is signed by operators that reach other sources, if they have the readings that decide it', async () => {
    const down = () => new Response('down', { status: 500 })
    const sealed = await seal(down(), new Response(levels(11)))
    for (const river of [down, () => new Response(flows(3000)), () => new Response(flows(9))])
      expect(await judge(sealed, () => [river(), new Response(levels(11))])).to.equal('agrees')
    expect(await judge(sealed, () => [new Response(flows(3000)), new Response(levels(12))])).to.equal('in-doubt')
    expect(await judge(sealed, () => [down(), new Response(levels(2))])).to.equal('not-now')
  })

  it('is sealed within the hour after a gauge rises, and a 0 only when its day has passed', async () => {
    const written = {
      version: 1,
      name: 'Karnali',
      place: 'Bardiya',
      season: '08-01..08-31',
      sources: {
        gauge: {
          kind: 'gauge',
          title: 'G',
          options: { value: 'level', address: 'https://gauge.example/?{first}/{last}' },
        },
        alerts: { kind: 'warning', title: 'A', options: { rows: 'warnings', time: 'sent' } },
      },
      conditions: { high: { source: 'gauge', is: '>= 10.8', days: '-2..0' }, warned: { source: 'alerts' } },
      phases: [{ name: 'activation', when: 'high', budget: '5 USD', payees: 'people.csv' }],
    }
    const plan = readPlan(JSON.stringify(written), 'plan')
    const at = async (when: string, time: string, day = '2027-08-03') => {
      const now = { nowSeconds: () => Date.parse(`${day}T${time}Z`) / 1000 }
      const fetch = async (url: string | URL | Request) => {
        if (`${url}`.includes('alerts')) return new Response('{"warnings":[]}')
        expect(`${url}`).to.equal('https://gauge.example/?2027-08-01/2027-08-03')
        return new Response('time,level\n2027-08-02T09:00Z,9\n2027-08-03T09:00Z,11\n')
      }
      const reading = { catalogue, feed: feedOf(plan, { when }, catalogue), window, clock: now }
      const all = { gauge: access('gauge'), alerts: access('alerts') }
      const obtain = async () => (await obtainSource({ ...reading, sources: all, fetch })).inputs
      const made = await produceAep({ ...reading, sequence: 1, obtain })
      if (made.kind !== 'aep') return made.waitingFor?.join()
      if (when === 'high') expect((await verifyAndRecompute(made.zip)).ok).to.equal(true)
      return made.result.index.value
    }
    expect(await at('high', '09:29')).to.equal('the rule will hold at 2027-08-03T09:30:00Z')
    expect(await at('high', '10:00', '2027-08-02'), 'a test chain is ahead').to.include(
      "read at 2027-08-02T10:00:00Z, before the window ended: a plan goes by this machine's clock",
    )
    expect(await at('high', '09:30')).to.equal('1')
    expect(await at('warned', '12:00')).to.include('is evaluated until 2027-08-03T23:30:00Z')
    expect(await at('warned', '23:30')).to.equal('0')
  })

  it('keeps the code of a plan that was sold, which newer code does not hold back', async () => {
    const [model, source] = [
      catalogue.model('plan', '1.0.0'),
      catalogue.sources().find(one => one.entry === 'sources/plan/parse.ts'),
    ]
    const options = { 'alerts.kind': 'warning', 'alerts.rows': 'warnings', 'alerts.time': 'sent' }
    const sold = {
      ...feed,
      modelVersion: model.version,
      modelCodeHash: model.codeHash,
      params: { rule: 'not warned', 'warned.source': 'alerts' },
      source: { ...feed.source, codeHash: source?.codeHash ?? '0x', dataset: 'alerts', options },
    }
    const fetch = async () => new Response('<list><office>Met</office></list>')
    const reading = { catalogue, feed: sold, window, clock }
    const obtain = async () => (await obtainSource({ ...reading, sources: { alerts: access('alerts') }, fetch })).inputs
    const made = await produceAep({ ...reading, sequence: 1, obtain })
    expect([made.kind, made.result.index.value]).to.deep.equal(['aep', '1'])
  })
})
