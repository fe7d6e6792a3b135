import { globSync, readFileSync } from 'node:fs'
import { listUnmarked } from '@nexus/governance/rail/file/private-texts'
import { toOpeningFile } from '@nexus/governance/rail/rail-file'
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
