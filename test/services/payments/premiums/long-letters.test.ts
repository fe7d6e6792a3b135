import { WAD } from '@nexus/kit/bigint'
import { smsLanguages } from '@nexus/kit/sms-languages'
import { expect } from 'chai'
import { createVoice } from '../../../../services/payments/src/formats/sms/phrases.ts'
import type { OfferPhase } from '../../../../services/payments/src/policies/offers/records.ts'
import { getPolicy } from '../../../../services/payments/src/policies/policies.ts'
import { type Offer, whyNotBuy } from '../../../../services/payments/src/policies/premiums/offer.ts'
import { readStatement } from '../../../../services/payments/src/policies/statement/from-book.ts'
import { statementRows } from '../../../../services/payments/src/policies/statement/words.ts'
import { type Farmers, openFarmers } from './farmer-world.ts'
import { offerPhase, offerRecord } from './offer-record.ts'

const PAGES = 'https://cover.example.org'
const LINK = `${PAGES}/#/cover/${offerRecord().cover}`

/** As gateways bill them: 153 letters in a segment of a joined message, or 67 in Arabic and Amharic script. */
function billed(texts: readonly string[]): number {
  const sizes = texts.map(text => (/[\u0600-\u137f]/.test(text) ? [text.length, 70, 67] : [text.length, 160, 153]))
  return sizes.reduce(
    (sum, [length = 0, alone = 0, joined = 1]) => sum + (length <= alone ? 1 : Math.ceil(length / joined)),
    0,
  )
}

/** Three phases of a third each, with wordy rules. */
function phases(...rainMm: (number | undefined)[]): OfferPhase[] {
  return [0, 1, 2].map(n => {
    const phase = offerPhase(rainMm[n], WAD / 3n)
    for (const words of Object.values(phase.words))
      words.trigger += ' It counts the rain of every day at the gauge of the district.'
    return phase
  })
}
const CLOSED = {
  phases: phases(40, undefined, 100),
  payoutWad: WAD / 5n,
  outcome: 'payout',
  refundAssets: 1n,
  soldAssets: 3n,
} as const

describe('the letters about a cover of three phases', () => {
  let world: Farmers
  beforeEach(() => {
    world = openFarmers()
    world.publishRate()
    world.moveTo('2027-02-01', { phases: phases() })
  })
  afterEach(() => world.close())

  it('take at most 3 billed segments, or 6 in Arabic and Amharic, and keep amounts, warnings and the link', async () => {
    world.outside.pages = PAGES
    world.moveTo('2027-02-01', { phases: phases(), hasOneSigner: true })
    const numbers = smsLanguages.map((language, n) => world.enrol(n + 1, 'Ana', { language }).buy(6_000).policy)
    const confirmations = await world.texts()
    world.moveTo('2027-05-20', CLOSED)
    const results = await world.texts()
    for (const [n, language] of smsLanguages.entries()) {
      const [confirmation = [], result = []] = [confirmations, results].map(texts =>
        texts.filter(text => text.includes(`${numbers[n]}`)),
      )
      const max = language === 'ar' || language === 'am' ? 6 : 3
      for (const letter of [confirmation, result]) {
        expect(billed(letter), letter.join(' ')).to.be.within(2, max)
        expect(letter.join(' ')).to.contain(LINK).and.contain('0800 720 600')
      }
      expect(confirmation.join(' '), language).to.match(/300 KES.*6[ ,]000 KES/)
      expect(result.join(' '), language).to.contain(createVoice(language).say('unmeasured'))
    }
    expect(confirmations.join(' '))
      .to.contain('15 Mar to 14 Apr 2027')
      .and.contain('not your loss')
      .and.contain('half or more of the gauges')
    expect(results.join(' ')).to.contain('15 Mar to 14 Apr 2027: never measured.')
  })

  it('stay whole without pages', async () => {
    world.enrol(1, 'Ana').buy(6_000)
    expect((await world.texts()).join(' ').match(/pays below 100 mm/g)).to.have.length(3)
  })

  it('say which phase was never measured, as the statement and the menu do', async () => {
    const { policy } = world.enrol(1, 'Ana').buy(6_000)
    await world.texts()
    const notes = () => {
      const { statement } = readStatement(world, getPolicy(world.store, policy) ?? expect.fail())
      return statementRows(createVoice('en'), statement ?? expect.fail())
        .slice(1, 4)
        .map(row => row.notes[0])
    }
    expect(notes().join()).not.to.contain('never')
    world.moveTo('2027-05-20', CLOSED)
    expect(notes()).to.deep.equal(['Measured: 40 mm.', 'This phase was never measured.', 'Measured: 100 mm.'])
    for (const text of [(await world.texts()).join(' '), await world.dial(1, '2', '1')])
      expect(text.match(/This phase was never measured/g), text).to.have.length(1)
  })

  it('are in Portuguese, also of an offer that an earlier release has stored', async () => {
    const stored = phases()
    for (const { words } of stored) Reflect.deleteProperty(words, 'pt')
    world.moveTo('2027-02-01', { phases: stored })
    world.enrol(1, 'Ana', { language: 'Português' }).buy(6_000)
    expect((await world.texts()).join(' ')).to.match(
      /pagou 300 KES. Maize: seguro de até 6 000 KES, 15 mar.* a 14 abr.*pays below 100 mm/,
    )
  })
})

describe('a pool that started without capital', () => {
  it('is not called sold out', () => {
    const refuse = (capitalAssets: bigint) =>
      whyNotBuy({ sale: 'sold-out', pool: { capitalAssets } } as Offer, offerRecord().asset)?.reason // all that is read
    expect([0n, 1n].map(refuse)).to.deep.equal(['no-capital', 'sold-out'])
  })
})
