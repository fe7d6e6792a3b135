import { readFileSync } from 'node:fs'
import type { CoverDescription } from '@nexus/cover/onchain/pools/describe-cover'
import { WAD } from '@nexus/kit/bigint'
import { formula } from '@nexus/kit/formula'
import { smsLanguages } from '@nexus/kit/sms-languages'
import { preferGsm } from '@nexus/kit/sms-length'
import { expect } from 'chai'
import { createVoice } from '../../../../services/payments/src/formats/sms/phrases.ts'
import { describeTriggers } from '../../../../services/payments/src/policies/sms/cover.ts'
import { toStatedOffer } from '../../../../services/payments/src/policies/statement/phases.ts'
import { choose, paginate } from '../../../../services/payments/src/policies/ussd/screens.ts'

const read = (file: string) => JSON.parse(readFileSync(file, 'utf8'))

describe('the screens of a basic phone', () => {
  const phrases: Record<string, Record<string, string>> = read('services/payments/src/formats/sms/phrases.json')
  const places = (language: string) =>
    Object.entries(phrases[language] ?? {}).map(([key, text]) => [key, text.match(/\{\w+\}/g)?.sort()])

  for (const language of smsLanguages)
    it(`fit in "${language}", and lose no word`, () => {
      expect(places(language)).to.deep.equal(places('en'))
      const text = Object.values(phrases[language] ?? {}).join(' ')
      const { say } = createVoice(language)
      const pages = paginate(text, say('more'))
      for (const page of [...pages, say('busy'), say('noOffers')])
        expect(page.length).to.be.at.most(/ar|am/.test(language) ? 70 : 160)
      expect(pages.map(page => page.split('\n')[0]).join(' ')).to.equal(language === 'pt' ? preferGsm(text) : text)
    })

  it('keep an amount and a phone number whole', () => {
    for (let length = 125; length < 155; length++)
      expect(paginate(`${'a'.repeat(length)} 1 555 XOF. 800 00 11 22 pour vos questions`, 'Suite').join())
        .to.include('1 555')
        .and.include('800 00 11 22')
  })

  it('take no confirmation before the end of the terms', async () => {
    const dialogue = choose(createVoice('en'), 'terms '.repeat(40), [['Pay', 'paid']])
    const first = await dialogue.next()
    expect(await dialogue.next('1')).to.deep.equal(first)
    expect((await dialogue.next('99')).value).to.match(/\n1 Pay$/)
    expect(await dialogue.next('1')).to.deep.equal({ done: true, value: 'paid' })
  })

  it("state a term sheet's reading only as far as the chain has it", () => {
    const knots = [
      { x: 100n, below: WAD, at: WAD, above: WAD },
      { x: 200n, below: 0n, at: 0n, above: 0n },
    ]
    const feed = {
      model: 'expression',
      modelVersion: '1.0.0',
      params: { expression: 'sum(rain)', unit: 'mm' },
      source: { options: {} },
    }
    const part = {
      feedId: '0x',
      formula: formula('down', 0, knots),
      untrusted: { feed },
      fallbacks: [],
      windowStartsAt: 0,
      windowEndsAt: 86_400,
    }
    for (const [value, words] of [
      [100n, '100 mm or less'],
      [125n, '125 mm'],
      [200n, '200 mm or more'],
    ] as const) {
      const cover = {
        parts: [part],
        partReadings: [{ value, isFinal: true, payoutWad: 0n }],
      } as unknown as CoverDescription // all that is read
      expect(describeTriggers(createVoice('en'), cover)).to.include(
        `pays below 200 mm, 100% at 100 mm. Measured: ${words}.`,
      )
    }
  })

  it("drop the steps of a final index, which the schedule's heading keeps", () => {
    const params = { expression: 'sum(min(rain, 30))', 'rain.quantity': 'rain', 'rain.unit': 'mm' }
    const part = {
      formula: formula('up', 0, [{ x: 90n, below: 0n, at: WAD, above: WAD }]),
      untrusted: { feed: { model: 'expression', modelVersion: '1.0.0', params, source: { options: {} } } },
      fallbacks: [],
      windowStartsAt: 0,
      windowEndsAt: 86_400,
    }
    const cover = { parts: [part], partReadings: [{ value: 90n, isFinal: true, payoutWad: WAD }], pool: { asset: {} } }
    const terms = toStatedOffer(cover as never, new Map(), () => 'mm').phases[0]?.terms // all that is read
    expect(terms?.headings.en).to.include('30 mm')
    expect(terms?.shortHeadings?.en).not.to.include('30 mm')
  })

  it("state a phase's payout as a share of the whole sum insured", () => {
    const phase = { feedId: '0x0', fallbacks: [], windowStartsAt: 0, windowEndsAt: 86_400 }
    const ramp = formula('down', 0, [
      { x: 10n, below: WAD, at: WAD, above: WAD },
      { x: 100n, below: 0n, at: 0n, above: 0n },
    ])
    const step = formula('up', 0, [{ x: 90n, below: 0n, at: WAD, above: WAD }])
    const parts = [
      { ...phase, formula: ramp, limit: 7_500n },
      { ...phase, formula: step, limit: 3_000n },
    ]
    const describeUnder = (limit: bigint) =>
      describeTriggers(createVoice('en'), { parts, basket: { limit } } as unknown as CoverDescription) // all that is read
    expect(describeUnder(12_000n)).to.include('below 100, 62.5% at 10.').and.include('at 90 or more (25%).')
    expect(describeUnder(3_000n)).to.include('below 100, 100% at 10.').and.include('at 90 or more.')
    const untrustedDocument = { parts: [{ name: 'flowering' }, { name: 'phase 2' }] }
    const named = { parts, basket: { limit: 3_000n }, untrustedDocument } as unknown as CoverDescription // all that is read
    expect(describeTriggers(createVoice('en'), named)).to.match(/^Flowering, 1 Jan .* at 10\. 1 Jan /)
  })

  it('state every step and bend of a rule, and only the ends of a long table', () => {
    const knot = (x: number, below: number, at = below, above = at) => {
      const wad = (percent: number) => (WAD * BigInt(percent)) / 100n
      return { x: BigInt(x), below: wad(below), at: wad(at), above: wad(above) }
    }
    for (const [knots, rule] of [
      [[knot(20, 100, 100, 30), knot(50, 30, 0)], 'below 50 (8%), 26.67% at 20 or less'],
      [[knot(10, 100), knot(20, 30), knot(50, 0)], 'below 50, 8% at 20, 26.67% at 10'],
      [[knot(10, 0, 30), knot(20, 30), knot(50, 100)], 'at 10 or more (8%), 8% at 20, 26.67% at 50'],
      [[knot(10, 0), knot(20, 30, 100)], 'above 10, 7.2% at 19, 26.67% at 20 or more'],
      [[1, 2, 3, 4, 5, 6, 7].map(n => knot(10 * n, 3 * n - 3, 3 * n)), 'at 10 or more (0.8%), 5.6% at 70 or more'],
    ] as const) {
      const part = {
        fallbacks: [],
        windowStartsAt: 0,
        windowEndsAt: 86_400,
        limit: 20n,
        formula: formula('down', 0, [...knots]),
      }
      const cover = { parts: [part], basket: { limit: 75n } } as unknown as CoverDescription // all that is read
      expect(describeTriggers(createVoice('en'), cover)).to.include(`pays ${rule}.`)
    }
  })

  it('name an index as the web pages do', () => {
    const { pt: _onlyForPhones, ...ofPages } = read('services/cover/src/wording/index-words.json')
    for (const [language, names] of Object.entries<object>(ofPages))
      expect(read(`dapp/src/words/${language}.json`)).to.include(names)
  })
})
