import { feedOf } from '@nexus/cover/plan/feed'
import { compareWithFloods } from '@nexus/cover/plan/floods'
import { checkService } from '@nexus/cover/plan/forecast-services'
import { readPlan } from '@nexus/cover/plan/read'
import type { WrittenPlan } from '@nexus/cover/plan/schema'
import { planText } from '@nexus/cover/plan/words'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { expect } from 'chai'

const people = [
  { name: 'A. Director', account: `0x${'1A'.repeat(20)}` },
  { name: 'B. Engineer', account: `0x${'2b'.repeat(20)}` },
]
const plan: WrittenPlan = {
  version: 1,
  ...{ name: 'Karnali floods', place: 'Bardiya', season: '06-01..09-30' },
  sources: {
    forecast: {
      ...{
        kind: 'forecast',
        title: 'GEOGLOWS',
        service: 'geoglows',
        model: 'GEOGLOWS 2',
        thresholdsFrom: '2027-01-01',
      },
      options: { value: 'ensemble_{01..51}', unit: 'm3/s' },
    },
    gauge: { kind: 'gauge', title: 'Chisapani', options: { value: 'level', unit: 'm' } },
    alert: { kind: 'decision', title: 'Committee', address: 'https://plans.example/karnali.json', people },
  },
  conditions: {
    likely: { source: 'forecast', members: '> 2500', is: '>= 50', days: '3..5' },
    high: { source: 'gauge', is: '>= 10.8' },
    agreed: { source: 'alert', days: '-7..0' },
  },
  phases: [
    { name: 'readiness', when: 'likely or (high and agreed)', budget: '5000 USD', payees: 'helpers.csv' },
    { name: 'activation', when: 'likely and high', budget: '20000 USD', payees: 'people.csv' },
  ],
  stop: 'agreed',
}
const read = (change: Partial<WrittenPlan> = {}) =>
  readPlan(JSON.stringify({ ...plan, ...change }, null, 1), 'plan.json')

describe('a plan', () => {
  it('becomes one feed a phase, with the sources that its rule needs', () => {
    const whole = read()
    const [readiness, activation] = whole.phases.map(phase => feedOf(whole, phase, loadCatalogue()))
    expect(readiness?.params).to.deep.include({
      rule: '(likely or (high and agreed)) and not (agreed)',
      'likely.source': 'forecast',
      'likely.operation': 'most',
      'high.is': '>= 10.8',
    })
    expect(readiness?.source.dataset).to.equal('forecast,gauge,alert')
    expect(readiness?.source.options).to.include({
      'alert.people': people.map(({ account }) => account.toLowerCase()).join(),
      'alert.decision': 'alert',
    })
    expect(readiness?.datasetVersion).to.equal('GEOGLOWS 2, thresholds of 2027-01-01')
    const { stop: _, ...without } = whole
    expect(feedOf(without, { when: 'high' }, loadCatalogue()).source.dataset).to.equal('gauge')
    expect(activation?.params).to.not.deep.equal(readiness?.params)
  })

  it('is read back in plain words', () => {
    const text = planText(read()).join('\n')
    expect(text).to.include('GEOGLOWS: 50 % or more of its members are above 2500 m3/s, 3 to 5 days ahead')
    expect(text).to.include('Chisapani: 10.8 m or more, in the last day')
    expect(text).to.include('A. Director and B. Engineer signed "alert" in the last 7 days')
  })

  it('names all mistakes at once, with their lines', () => {
    const phases = plan.phases.map(phase => ({ ...phase, when: 'likely or wet', messages: ['hello'] }))
    const conditions = {
      ...plan.conditions,
      high: { source: 'gauge' },
      agreed: { source: 'nobody', days: '0..-1' },
    }
    const problems = (() => {
      try {
        read({ phases, conditions })
        return []
      } catch (error) {
        return String((error as Error).message).split('\n')
      }
    })()
    expect(problems.length).to.equal(8)
    expect(problems[1]).to.match(/^line \d+: high needs a threshold/)
    expect(problems.join('\n')).to.include('wet is not in "conditions"').and.include('hello is not in "messages"')
    expect(() => read({ season: 'summer' })).to.throw('invalid season')
    expect(() => readPlan('{"version": 1,}', 'plan.json')).to.throw('plan.json: line 1: remove the comma')
  })

  it('is refused when its service changes the model after the thresholds were taken, and before the season ends', () => {
    const refused = (from: string, ends: string) => checkService('google', from, ends).refusals.length
    expect([
      refused('2025-06-01', '2027-10-31'),
      refused('2025-06-01', '2026-10-31'),
      refused('2026-12-01', '2027-10-31'),
    ]).to.deep.equal([1, 0, 0])
    expect(checkService('constructor', '2025-06-01', '2027-10-31').warnings).to.have.length(1)
  })
})

describe('the record of a plan', () => {
  const seasons = ['2021', '2022', '2023', '2024'].map(name => ({ name, first: `${name}-06-01`, end: `${name}-10-01` }))
  const paid = new Map([
    ['2021', '2021-07-01'],
    ['2022', '2022-07-01'],
    ['2023', '2023-07-01'],
  ])
  const judged = new Set(['2024-08-01'])

  it('tells hits from false alarms and missed floods', () => {
    const floods = ['2022-07-04', '2022-09-01', '2024-08-03', '2024-09-20', '2025-07-01']
    const found = compareWithFloods(seasons, paid, floods, judged, 15)
    expect(found.payments.map(({ leadDays, isFalseAlarm }) => [leadDays, isFalseAlarm])).to.deep.equal([
      [null, false],
      [3, false],
      [null, true],
    ])
    expect(found.floods.map(({ outcome }) => outcome)).to.deep.equal(['before', 'earlier', 'missed', 'unknown'])
  })
})
