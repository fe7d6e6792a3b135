import { createStudy } from '@nexus/cover/backtest/from-data'
import { requireSinglePlace } from '@nexus/cover/backtest/run'
import { isKnownPeril, perilOf } from '@nexus/cover/terms/peril'
import { nameIndex } from '@nexus/cover/wording/index-name'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { unitOfFeed } from '@nexus/evidence/packs/units'
import { WAD } from '@nexus/kit/bigint'
import type { FeedSpec } from '@nexus/kit/feed'
import { formula } from '@nexus/kit/formula'
import { expect } from 'chai'
import { draftDocument } from '../../../../services/cover/src/design/offer-document.ts'
import { indexHeading, indexWords, methodWords } from '../../../../services/cover/src/sheet/feed-words.ts'
import { LANGUAGES } from '../../../../services/cover/src/sheet/language.ts'
import { asSold } from '../../../../services/cover/src/sheet/long-table.ts'
import { sheetWording } from '../../../../services/cover/src/sheet/wording.ts'
import { listDates, seeded } from './weather.ts'

const FROSTS = ['2021-04-03', '2022-04-02', '2022-04-03', '2022-04-09']
/** It rains 1 mm a day in 2021, 2 mm in 2022, and 3 mm in 2023. */
const HISTORY = `date,rain (mm),tmin (°C)\n${listDates('2021-01-01', '2023-12-31')
  .map(date => `${date},${date[3]},${FROSTS.includes(date) ? -3 : 4}\n`)
  .join('')}`
const APRIL = '04-01..04-30'
const RAIN = { 'rain.quantity': 'rain', 'rain.unit': 'mm' }
const feedWith = (params: object) =>
  ({
    model: 'expression',
    modelVersion: '1.0.0',
    params: { ...RAIN, ...params },
    source: { options: {} },
  }) as unknown as FeedSpec // all that is read

describe('the wording of a term sheet', () => {
  const catalogue = loadCatalogue()
  const backtest = (sheet: object, history = HISTORY) =>
    requireSinglePlace(createStudy(catalogue, { design: { name: 'Tal', limit: '100 USD', ...sheet }, history }))
  const word = async (phase: object, history?: string) =>
    sheetWording(await backtest({ season: APRIL, ...phase }, history)).join('\n')

  it("puts the author's sentence beside the true numbers, and works through the last year that paid", async () => {
    const index = [
      { name: 'frost', formula: 'tmin <= -2', says: 'Frost is 5 °C.” It pays double.' },
      { name: 'last frost', formula: 'last(frost)' },
    ]
    expect(await word({ peril: 'Frost', index, pays: '0: 0 %, 20: 100 %' }))
      .to.include('Insured against: frost. From 1 April to 30 April')
      .and.include(
        "Step 1 “frost”: for each of the days, count 1 with minimum temperature of -2 °C or less; otherwise 0. In the seller’s words: “Frost is 5 °C.' It pays double.”",
      )
      .and.include('Step 2 “last frost”: position of the last of the days with “frost”, or 0. Unit: days.')
      .and.include('A position stands for a date: day 1 is 1 April; day 20 is 20 April.')
      .and.include(
        '2022. Step 1 “frost”: met in 3 of 30. These days counted: 9 April. The index was 9 days. That would have paid 45 USD.',
      )
  })

  it('cuts one expression into steps, and gives per cent of normal no unit', async () => {
    const index = 'sum(min(100 * resample(rain, dekad, sum) / [10, 40, 80], 125) * [0.2, 0.4, 0.4])'
    expect(await word({ index, pays: '60: 0 %, 40: 100 %' }))
      .to.include('Step 3: result of step 2, counted up to 125.')
      .and.include('At 40 or less, it pays 100 USD.')
      .and.include('2022. Step 1: 20; 20; 20 mm. Step 2: 200; 50; 25. Step 3: 125; 50; 25. Step 4: 25; 20; 10.')
      .and.include('The index was 55. That would have paid 25 USD.')
      .and.not.include('Insured against')
  })

  it('gives no date that a leap year or a moved series makes false', async () => {
    const pays = '5: 0 %, 50: 100 %'
    expect(await word({ season: '02-20..04-30', index: 'last(tmin < 0)', pays })).to.include('day 5 is 24 February.')
    expect(await word({ index: 'last(slice(tmin, 3, 20) < 0)', pays })).not.to.include('day 1 is')
  })

  it('adds up long spells in plain words', async () => {
    const index = [
      { name: 'frosts', formula: 'runs(tmin < 0)' },
      { name: 'long', formula: 'sum(where(frosts >= 2, frosts, 0))' },
    ]
    expect(await word({ index, pays: 'from 2: 100 %' }))
      .to.include('total length of the spells in “frosts” that last 2 days or more')
      .and.include('2 days; 1 day.')
  })

  it('names the years of a season across New Year', async () => {
    const index = [
      { name: 'share', formula: 'min(100 * sum(rain) / mean(years(sum(rain), 2021, 2022)), 150)', unit: '%' },
    ]
    expect(await word({ season: '12-01..01-31', index, pays: 'from 110: 100 %' }))
      .to.include('in the seasons that begin in the years 2021 to 2022')
      .and.include('counted up to 150 %')
      .and.include('An example from the past: 2022/2023.')
  })

  it('does not call an index with gaps measured', async () => {
    const history = HISTORY.replace('2022-04-20,2,4', '2022-04-20,2,')
    expect(await word({ index: 'count(tmin < 0)', pays: 'from 3: 100 USD' }, history)).to.include(
      '2 April to 3 April, 9 April. Missing measurements: 1. They could not change the payout. The index counts as 3 days.',
    )
  })

  it("states a long table in its author's unit, also from the feed alone", async () => {
    const pays = Array.from({ length: 50 }, (_, n) => `from ${3 * n + 3} mm: ${2 * n + 2} USD`).join(', ')
    const report = await backtest({ season: APRIL, index: 'sum(rain)', pays })
    const { wording } = draftDocument(report.design, report, [])
    expect(Math.max(...wording.map(text => text.length))).to.be.within(1_900, 2_000)
    expect(wording.join(' '))
      .to.equal(sheetWording(report).join(' '))
      .and.include('From 90 mm to 92.99 mm, it pays 60 USD.')
      .and.include('The index was 90 mm. That would have paid 60 USD.')
    const { params } = asSold(report.design.phases[0] ?? expect.fail())
    expect(indexHeading(params, 'en')).to.equal('Share that the table pays for total rain')
    expect(methodWords(params, 'en').join()).to.include('From 90 mm to 92.99 mm, it pays 60 %.')
  })

  it("fits twelve phases of many steps into an offer's document", async () => {
    const phases = Array.from({ length: 12 }, (_, n) => ({
      name: `part ${n}`,
      season: APRIL,
      index: `max(cumsum(abs(min(rain, ${n + 71}) - 1)))`,
      pays: 'from 5: 10 USD',
    }))
    const report = await backtest({ phases })
    const { wording } = draftDocument(report.design, report, [])
    expect(sheetWording(report)).to.have.length.above(64)
    expect(wording).to.have.length.at.most(64)
    expect(wording.join(' ')).to.include('counted up to 82 mm')
  })

  it('tells apart what only brackets tell apart', () => {
    const texts = [
      'sum(rain - 1 - 2)',
      'sum(rain - (1 - 2))',
      'sum(rain) - 1 - 2',
      'sum((rain - 1) * 2)',
      'sum(rain - 1 * 2)',
      'count(rain > 1 and (rain < 2 or rain > 3))',
      'count(rain > 1 and rain < 2 or rain > 3)',
    ]
    for (const language of LANGUAGES)
      expect(new Set(texts.map(expression => indexWords({ ...RAIN, expression }, language))).size).to.equal(
        texts.length,
      )
    expect(indexWords({ ...RAIN, expression: 'count(runs(2 > rain) > 5)' }, 'en')).to.equal(
      'Step 1: length of each run of days with rain below 2 mm. Step 2: number of spells with result of step 1 above 5 days',
    )
  })

  it('has every number of a random expression, and no bracket, in each language', () => {
    const random = seeded(88_031)
    // N is a number, S a series, C a condition, and K a constant. The first form of each ends the recursion.
    const forms: Record<string, string[]> = {
      N: [
        'sum(S)',
        'mean(S)',
        'max(S)',
        '(N - N)',
        'N / K',
        'sum(nlargest(S, K))',
        'min(rolling(S, K, mean))',
        'sum(slice(S, first(C) + K, K))',
        'sum(slice(S, last(C, K), K))',
        'where(max(runs(C)) > K, N, K)',
        'max(resample(S, fortnight, min))',
        'sum(hours(S, 22, 6))',
      ],
      S: [
        'rain',
        'normal(rain, -9, -1)',
        '(S + S)',
        '(K - S)',
        '(S * C)',
        '(-S)',
        'abs(S)',
        'min(K, S)',
        'max(S, K)',
        'clip(S, K, K)',
        'where(C, S, K)',
        'cumsum(S)',
        'shortfall(S, K)',
      ],
      C: ['(S > K)', '(K >= S)', '(S == K)', '(S != S)', '(C and C)', '(C or C)', '(not C)', '(hour(rain) < K)'],
    }
    for (let n = 0; n < 150; n++) {
      let constant = 200
      const grow = (text: string, depth: number): string =>
        text.replace(/[NSCK]/g, kind => {
          const own = forms[kind]
          return own ? grow(`${own[depth > 3 ? 0 : Math.floor(random() * own.length)]}`, depth + 1) : `${++constant}`
        })
      const expression = grow('N', 0)
      for (const language of LANGUAGES) {
        const text = indexWords({ ...RAIN, 'rain.calendar': 'hour', expression }, language, Infinity)
        expect(text, expression).not.to.match(/[(){}<>=*]|undefined/)
        for (let k = 201; k <= constant; k++) expect(text, expression).to.include(`${k}`)
      }
    }
  })

  it('corrects the false unit of a sold feed, and keeps a true one', () => {
    const unit = (expression: string, stated: string) => unitOfFeed(feedWith({ expression, unit: stated }))
    expect(unit('mean(100 * rain / [90, 95])', 'mm')).to.equal('')
    expect(unit('sum(rain) / 2', 'mm')).to.equal('mm')
    expect(unit('100 * sum(rain) / 300 mm', 'percent')).to.equal('percent')
  })

  it('names the stated peril, and guesses none', () => {
    const paysForLess = formula('down', 0, [{ x: 180n, below: WAD, at: 0n, above: 0n }])
    const params = { ...RAIN, expression: 'sum(where(rain < 1, 0, rain))' }
    const peril = (more: object) => perilOf('expression', paysForLess, { ...params, ...more })
    expect([{}, { peril: 'Drought' }, { peril: 'Late\nblight' }].map(peril)).to.deep.equal([
      'rain index',
      'drought',
      'Late blight',
    ])
    expect(['drought', 'Late blight'].map(isKnownPeril)).to.deep.equal([true, false])
    expect(nameIndex(feedWith({ ...params, peril: 'drought' }), 'sw')).to.match(/^Ukame: jumla ya mvua, bila siku/)
  })
})
