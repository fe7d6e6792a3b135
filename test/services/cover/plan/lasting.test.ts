import { findSpikes } from '@nexus/cover/backtest/spikes'
import { feedOf } from '@nexus/cover/plan/feed'
import { spikeWarnings } from '@nexus/cover/plan/lasting'
import { readPlan } from '@nexus/cover/plan/read'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { computeIndex } from '@nexus/evidence/packs/compute'
import { expect } from 'chai'
import { readSeries } from '../../../../oracles/sources/series/v5/parse.ts'

const catalogue = loadCatalogue()
const FROM = Date.UTC(2026, 5, 1) / 1000
const NEWEST = { versions: { models: { plan: '3.0.0' }, sources: { plan: '3.0.0' } } }

const createPlan = (condition: object, more = {}) =>
  readPlan(
    JSON.stringify({
      version: 1,
      name: 'Floods',
      place: 'Town',
      season: '06-01..06-30',
      sources: { river: { kind: 'gauge', title: 'Bridge', options: { value: 'level', unit: 'm', max: '30' } } },
      conditions: { flood: { source: 'river', is: '>= 6', ...condition } },
      phases: [{ name: 'act', when: 'flood', budget: '100 USD', payees: 'people.csv' }],
      ...more,
    }),
    'plan.json',
  )

/** A river of 2 m, with these readings from noon of the first day on. */
function river(levels: readonly number[], stepSeconds = 900): Uint8Array {
  const rows = Array.from(
    { length: 400 },
    (_, n) => `${new Date((FROM + 43_200 + (n - 100) * stepSeconds) * 1000).toISOString()},${levels[n - 100] ?? 2}`,
  )
  return new TextEncoder().encode(['time,level', ...rows].join('\n'))
}

async function pays(plan: ReturnType<typeof createPlan>, bytes: Uint8Array) {
  const feed = feedOf(plan, { when: 'flood' }, catalogue)
  const { result } = await computeIndex({
    catalogue,
    feed,
    window: { from: FROM, to: FROM + 86_400 },
    inputs: [{ name: 'river.txt', bytes }],
  })
  return result.index.value
}

describe('a level that must last', () => {
  it('releases a new plan after an hour, and no sooner', async () => {
    const plan = createPlan({}, NEWEST)
    expect(await pays(plan, river([9.99]))).to.equal('0')
    expect(await pays(plan, river([7, 7, 7, 7]))).to.equal('0')
    expect(await pays(plan, river([7, 7, 9999, 7, 7]))).to.equal('1')
    expect(await pays(plan, river([7], 86_400)), 'a daily value').to.equal('1')
  })

  it('holds for low water too', async () => {
    const plan = createPlan({ is: '< 1', operation: 'least', lastsMinutes: 15 })
    expect([await pays(plan, river([0])), await pays(plan, river([0.5, 0.5]))]).to.deep.equal(['0', '1'])
    expect(() => createPlan({ operation: 'sum', lastsMinutes: 15 })).to.throw('highest or lowest level')
  })

  it('leaves a stored plan its rule, and warns of it', async () => {
    expect(await pays(createPlan({}), river([9.99]))).to.equal('1')
    expect([createPlan({}), createPlan({ lastsMinutes: 0 })].map(plan => spikeWarnings(plan).length)).to.deep.equal([
      1, 0,
    ])
  })

  it('is told from a spike in a history', () => {
    const find = (...levels: number[]) =>
      findSpikes(readSeries(river(levels, 86_400), { value: 'level', unit: 'm' })).map(({ value }) => value)
    expect([find(13.2), find(13.2, 6, 3)]).to.deep.equal([['13.2'], []])
  })
})
