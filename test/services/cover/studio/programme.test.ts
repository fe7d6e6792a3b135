import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect } from 'chai'
import { unzipSync } from 'fflate'
import { packDesign, unpackDesign } from '../../../../dapp/src/studio/engine/design-file.ts'
import type { SavedCover } from '../../../../dapp/src/studio/engine/draft.ts'
import { readPlaces } from '../../../../dapp/src/studio/engine/places.ts'
import { draftCoverPool } from '../../../../dapp/src/studio/engine/pools.ts'
import { openHistory } from '../../../../dapp/src/studio/engine/pricing.ts'
import { pinTerms, renew } from '../../../../dapp/src/studio/engine/renewal.ts'
import { ownExpression } from '../../../../dapp/src/studio/engine/templates.ts'
import { nexus } from '../../../support/nexus.ts'
import { districtHistory } from './districts.ts'
import { draftFor, ownFile, phase } from './drafts.ts'

describe('a programme in the studio', () => {
  const rain = districtHistory(3, 2012, 2023)
  const history = ownFile(rain.csv)
  const price = openHistory(history)
  const placeRules = { 'District 2': { trigger: '333', exit: '150' } }
  const draft: SavedCover = {
    ...draftFor('drought', {
      hasGapRule: true,
      phases: [{ ...phase('03-01', '05-31', '', ''), rule: null, placeRules }],
    }),
    year: '2025',
    startsOn: '2025-01-10',
    badYears: '',
    waitingDays: '21',
    bond: '250',
    agent: '0x12',
    sponsor: '',
  }
  const sale = { year: 2025, startsAt: 1, waitingDays: 21, complaintBond: 0n, agent: null, sponsor: null }
  const table = (text: string) => ({ name: 'places.csv', bytes: Buffer.from(text) })
  const cwd = mkdtempSync(path.join(tmpdir(), 'nexus-studio-'))
  after(() => rmSync(cwd, { recursive: true }))

  it('gives each place its own 1-in-5 year, unless a trigger is typed', async () => {
    const { places, wording } = await price(draft, { place: 'District 2', language: 'fr' })
    const triggers = [0, 1, 2].map(n => (n === 1 ? 333 : (rain.totals(n).sort((a, b) => a - b)[2] ?? 0)))
    expect(places.map(one => [Number(one.rules[0]?.trigger), one.price?.paid])).to.deep.equal(
      triggers.map((trigger, n) => [trigger, rain.totals(n).filter(total => total < trigger).length]),
    )
    expect(wording.paragraphs.join(' ')).to.match(/District 2.*31 mai.*333 mm/)
  })

  it('sells at the rates that it shows, which the command finds in the saved design', async () => {
    const priced = await price(draft, { year: 2025 })
    const shown = priced.places.map(one => one.price?.premiumPercent)
    for (const hasOwnFiles of [false, true]) {
      const { pool } = await draftCoverPool({ draft: { ...draft, hasOwnFiles }, history, priced }, sale)
      expect(pool.offers.map(offer => offer.premiumPercent)).to.deep.equal(shown)
    }
    mkdirSync(path.join(cwd, 'data'))
    for (const [name, bytes] of Object.entries(unzipSync(packDesign(draft, history, priced.design))))
      writeFileSync(path.join(cwd, name), bytes)
    const { places } = JSON.parse((await nexus(['cover', 'backtest', 'design.json', '--json'], { cwd })).stdout)
    expect(places.map((one: { premium: { amount: string } }) => Number(one.premium.amount) / 2)).to.deep.equal(shown)
  })

  it('names a place without data, and sells the others', async () => {
    const chosen = {
      ...draft,
      ...readPlaces(draft, table('Place;Station;Trigger;Exit\nLost;;;\nHills;district 3;310,5;200\n')),
    }
    const priced = await price(chosen)
    const { quotes, warnings, seasons } = await draftCoverPool({ draft: chosen, history, priced }, sale)
    expect([quotes.map(([name]) => name), priced.rules]).to.deep.equal([['Hills'], [{ trigger: '310.5', exit: '200' }]])
    expect(warnings[0]).to.include('Lost is not offered')
    expect(seasons.flat().map(({ value }) => Number(value))).to.deep.equal(rain.totals(2))
    expect(() => readPlaces(draft, table('place\nHills\nhills\n'))).to.throw('has two rows')
    for (const unclear of ['1,200', '1.200'])
      expect(() => readPlaces(draft, table(`place;trigger;exit\nHills;${unclear};1\n`))).to.throw('Hills')
  })

  it("takes an expression, with a place's own payout", async () => {
    const phases = [
      { ...phase('03-01', '05-31', '', ''), rule: null, placePays: { 'District 3': '400: 0 %, 100: 100 %' } },
    ]
    const { places } = await price({ ...draft, template: ownExpression, sheet: ownExpression.design ?? null, phases })
    expect(places.map(one => one.price?.paid)).to.deep.equal(
      [250, 250, 400].map((trigger, n) => rain.totals(n).filter(total => total < trigger).length),
    )
  })

  it('reopens every typed value, and refuses any other file', async () => {
    const cover = { ...draft, ...readPlaces(draft, table(rain.placesCsv)), losses: new Uint8Array([1, 2]) }
    const open = (bytes: Uint8Array) => unpackDesign({ name: 'saved.zip', bytes }, async () => draft.template)
    const opened = await open(packDesign(cover, history, null))
    expect(opened.cover).to.deep.equal(cover)
    expect(Buffer.compare(opened.history.bytes, history.bytes)).to.equal(0)
    await assert.rejects(open(history.bytes), { code: 'bad-design' })
  })

  it('renews the reviewed terms and places on a longer history', async () => {
    const before = await price(draft)
    const next = renew({ year: 2025, startsAt: Date.parse('2025-01-10') / 1_000, quotes: [] })
    expect(next).to.include({ year: '2026', startsOn: '2026-01-10' })
    const later = openHistory(ownFile(districtHistory(4, 2012, 2028).csv))
    const after = await later({ ...draft, ...pinTerms(draft, before), ...next })
    expect(after.places.map(one => [one.rules, one.price?.counted])).to.deep.equal(
      before.places.map(one => [one.rules, 17]),
    )
  })
})
