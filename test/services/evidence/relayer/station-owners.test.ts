import { writeFileSync } from 'node:fs'
import { openPack } from '@nexus/evidence/aep/pack'
import { verifyAndRecompute } from '@nexus/evidence/aep/recompute'
import { unzipPack } from '@nexus/evidence/aep/zip'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { openRecords } from '@nexus/evidence/stations/records/verify'
import type { Hex } from '@nexus/kit/canonical'
import { type FeedSpec, feedIdOf } from '@nexus/kit/feed'
import { expect } from 'chai'
import { eventually } from '../../../support/process.ts'
import { DAY, FIRST, gauge, levels, signedBy } from '../stations/records/river.ts'
import { catalogue } from './support/parts.ts'
import { servePlanSources } from './support/plan-sources.ts'
import { type Show, type ShownGauge, startRiverCommittee } from './support/river-committee.ts'

const DAYS = 4
const daily = (levelOf: (day: number) => number) =>
  levels(Array.from({ length: DAYS }, (_, day) => levelOf(day).toFixed(2)))

/** Two honest owners, and a third one whose gauge lies between theirs: with it the index is its level, without it 2.00 m. */
function river(name: string, show: (signed: ReturnType<typeof signedBy>, third: ReturnType<typeof gauge>) => Show) {
  const [low, high, third] = ['low', 'high', 'third'].map(place => gauge(`${name} ${place}`))
  if (!low || !high || !third) throw new Error('a river has three gauges')
  const honest = (one: typeof low, level: number): ShownGauge => {
    const batches = signedBy(
      one,
      daily(() => level),
    )
    return { ...one, show: () => batches }
  }
  const own = signedBy(
    third,
    daily(day => 2.01 + day / 100),
  )
  return [honest(low, 2), honest(high, 2.2), { ...third, show: show(own, third) }]
}

describe('The owner of one station among three', () => {
  const rivers = {
    'shows readings to one operator only': river('kept back', own => viewer => (viewer === 0 ? own : [])),
    'shows one more day at each look': river(
      'drip',
      own => (viewer, look) => (viewer === 'observatory' ? [] : own.slice(0, look + 1)),
    ),
    'signs two histories': river('forked', (own, third) => {
      const other = signedBy(
        third,
        daily(() => 2.15),
      )
      return viewer => (viewer === 1 ? other : own)
    }),
  }
  const gauges = Object.values(rivers).flat()
  let committee: Awaited<ReturnType<typeof startRiverCommittee>>
  let plan: Awaited<ReturnType<typeof servePlanSources>>
  const feeds = new Map<string, { feed: FeedSpec; third: Hex }>()

  before(async () => {
    committee = await startRiverCommittee(gauges)
    const sites: Hex[] = []
    for (const [index, one] of gauges.entries()) sites.push(await committee.announce(one, index))
    for (const [n, name] of Object.keys(rivers).entries()) {
      const ofRiver = sites.slice(3 * n, 3 * n + 3)
      const feed = feedSpecFor({
        ...{ catalogue, model: 'river-level', params: {}, adapter: 'stations', dataset: 'nyando', datasetVersion: '1' },
        options: { register: committee.registerAddress, sites: ofRiver.join(), metric: 'level' },
        uncertainty: { value: '0.02 m', source: 'the makers of the gauges' },
      })
      feeds.set(name, { feed, third: ofRiver[2] ?? '0x' })
    }
    plan = await servePlanSources(FIRST + DAYS * DAY)
    await committee.start([...[...feeds.values()].map(({ feed }) => feed), plan.feed], DAYS, plan.sources)
  })
  after(async () => {
    await committee?.stop()
    await plan?.stop()
  })

  /** The first anchor of the river, and its pack as an operator serves it. */
  async function anchored(name: keyof typeof rivers) {
    const { feed, third } = feeds.get(name) ?? expect.fail(`there is no river ${name}`)
    const aepId = await eventually(`the index of a river whose owner ${name}`, () => committee.anchorOf(feed))
    const zip = await eventually('an operator to serve the pack', async () => {
      const answer = await fetch(`${committee.urls[0]}/packs/${aepId}.zip`)
      return answer.ok ? new Uint8Array(await answer.arrayBuffer()) : undefined
    })
    const { documents } = openPack(unzipPack(zip))
    return { third, zip, documents, value: documents['claims.json'].index.value }
  }

  it('cannot hold up the index by showing readings to one operator only: the others get them from it', async () => {
    const { value, documents } = await anchored('shows readings to one operator only')
    expect(value).to.equal('2.04')
    expect(documents['claims.json'].observations[0]?.attributes).to.include({ stations: 3 })
  })

  it('cannot hide readings that an operator has: it serves them to everybody', async () => {
    const { feed, third } = feeds.get('shows readings to one operator only') ?? expect.fail('there is no such river')
    const ask = (window: string) => fetch(`${committee.urls[0]}/records/${feedIdOf(feed)}/${window}`)
    const records = openRecords(new Uint8Array(await (await ask(`${FIRST}/${FIRST + DAYS * DAY}`)).arrayBuffer()))
    expect(records.stations.find(({ site }) => site === third)?.batches).not.to.deep.equal([])
    expect((await ask(`${FIRST}/${FIRST + DAY}`)).status).to.equal(404)
    expect((await ask('today/tomorrow')).status).to.equal(422)
  })

  it('cannot hold it up by showing one more day at each look: the first look after the time for late readings counts', async () => {
    const { value } = await anchored('shows one more day at each look')
    expect(value).to.equal('2.02')
  })

  it('is left out by name if its device signs two histories, and the pack proves it', async () => {
    const { value, third, zip, documents } = await anchored('signs two histories')
    expect(value).to.equal('2.00')
    expect(documents['claims.json'].observations[0]?.attributes).to.include({ stations: 2, leftOut: third })
    expect(documents['inputs.json'].inputs[0]?.understood).to.contain(`signed two histories: ${third}`)
    expect((await verifyAndRecompute(unzipPack(zip))).checks.filter(({ ok }) => !ok)).to.deep.equal([])
    if (process.env['KEEP_PACK']) writeFileSync(process.env['KEEP_PACK'], zip)
  })

  describe('and, before the same committee, a plan of three sources', () => {
    it('is anchored on its gauge while its forecast is down', async () => {
      const aepId = await eventually('the anchor of the plan', () => committee.anchorOf(plan.feed))
      const outcome = await (await fetch(`${committee.urls[0]}/packs/${aepId}/outcome`)).json()
      expect(outcome).to.deep.include({ value: '1', differences: [] })
    })
  })
})
