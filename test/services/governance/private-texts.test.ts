import assert from 'node:assert/strict'
import { globSync, readFileSync } from 'node:fs'
import { planDecisionAction } from '@nexus/governance/nvm/actions'
import { listUnmarkedInCharter } from '@nexus/governance/rail/file/private-charter'
import { listUnmarked } from '@nexus/governance/rail/file/private-texts'
import { assembleCharter, toOpeningFile } from '@nexus/governance/rail/rail-file'
import { expect } from 'chai'

describe("a contact in a rail's file", () => {
  const withText = (text: string) => ({ playbooks: { flood: { title: `Call ${text}, and leave.` } } })

  it('is refused with its place, unless it is marked or published already', () => {
    for (const contact of ['+254 712 345 678', '+254712345678', '0712 345 678', '06.12.34.56.78', 'ann@town.go.ke']) {
      const file = withText(contact)
      expect(listUnmarked(file).join(), contact).to.include(`playbooks.flood.title has "${contact}"`)
      expect([listUnmarked(file, [contact]), listUnmarked(file, [], { name: contact })]).to.deep.equal([[], []])
      expect(listUnmarked(file, ['+254700000000'], withText('ben@town.go.ke'))).to.have.length(1)
    }
  })

  it('is found by its form or by the word before it, and needs one mark', () => {
    const cases = [
      ['Awa, tel. ', '77 123 45 01'],
      ['Tom ', '(415) 555-0132'],
      ['Tom ', '415-555-0132'],
      ['WhatsApp ', '254712345678'],
      ['Tél : ', '77.123.45.01'],
      ['phone ', '415-555-0132'],
      ['phone ', '+1 (415) 555-0132'],
    ]
    for (const [words, number] of cases) {
      const file = { reason: `Founders. ${words}${number}.` }
      expect(listUnmarked(file), number).to.have.length(1)
      expect(listUnmarked(file, [number]), number).to.deep.equal([])
    }
    const reason = 'Call 2027-01-05, resolution 2027/0012345, budget 1 250 000 000, hotel 12000000, (2026) 100 2000'
    expect(listUnmarked({ reason })).to.deep.equal([])
  })

  it('is refused in a charter, unless it is marked, or published in this charter or the one before', async () => {
    const charterOf = (text: string) =>
      assembleCharter({ charter: 'charter.md' }, { readText: async () => text, findClauses: () => [] })
    const [phone, email] = ['+254 712 345 678', 'jane@coop.example']
    const [earlier, charter] = [await charterOf(`Jane:\n${email}`), await charterOf(`Jane, ${phone}, ${email}`)]
    const list = (published: (typeof charter)[], file = {}) =>
      listUnmarkedInCharter(
        async hash => published.find(one => one.hash === hash)?.bytes ?? null,
        charter,
        file,
        earlier.hash,
      )
    expect((await list([])).join())
      .to.include(`charter has "${phone}"`)
      .and.include(`charter has "${email}"`)
    expect((await list([earlier])).join())
      .to.include(phone)
      .and.not.include(email)
    expect([await list([charter]), await list([], { public: [phone, email] })]).to.deep.equal([[], []])
  })

  it("is refused in the charter of the web app's form, unless the form marks it", async () => {
    const terms = { name: 'Town', metadataURI: 'https://town.example', charter: 'Ask jane@coop.example' }
    const plan = (more = {}) =>
      planDecisionAction(
        { manifest: { contracts: {}, pools: {}, assets: {} } },
        { kind: 'openRail', terms: { ...terms, ...more } },
        'Why',
      )
    await assert.rejects(plan(), /charter has "jane@coop.example"/)
    await assert.rejects(plan({ public: ['jane@coop.example'] }), /founders|budget|voting|timelock/)
  })

  it('is not seen in amounts, days, accounts, or any example', () => {
    const texts = ['0.0123456789 nxUSD', '06-01..09-30', '2027-01-09T00:00:00+03:00', `0x${'0123456789'.repeat(4)}`]
    expect(texts.flatMap(text => listUnmarked(withText(text)))).to.deep.equal([])
    const examples = globSync('examples/*/rail.json')
    expect(examples).not.to.deep.equal([])
    for (const name of examples) {
      const { $schema: _, ...file } = JSON.parse(readFileSync(name, 'utf8'))
      expect(listUnmarked(file), name).to.deep.equal([])
    }
  })

  it("is treated as a key in a signal's address is", () => {
    const file = { signals: { rain: { feed: { address: 'https://api.example/rain?access_key=sesame' } } } }
    expect(listUnmarked(file).join()).to.include('in signals.rain.feed.address, the value of "access_key"')
    expect(listUnmarked(file, ['sesame'])).to.deep.equal([])
  })

  it('is refused by an opening too, which drops the mark', () => {
    const file = { version: 5, name: 'Town', metadataURI: 'mailto:clerk@town.example' }
    expect(() => toOpeningFile(file)).to.throw('metadataURI has "clerk@town.example"')
    expect(toOpeningFile({ ...file, public: ['clerk@town.example'] })).to.deep.equal({ ...file, version: 2 })
  })
})
