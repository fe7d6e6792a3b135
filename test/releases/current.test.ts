import { readFileSync } from 'node:fs'
import { expect } from 'chai'
import { parts, recordOf } from './current.ts'
import { listFacts, listLosses, writeListing } from './surface/listing.ts'

describe("what programs that follow today's manual use", () => {
  for (const [name, { title, list }] of Object.entries(parts))
    it(`keeps its ${title}`, async () => {
      const recorded = readFileSync(recordOf(name), 'utf8')
      expect(recorded).not.to.equal('')
      const losses = listLosses(recorded, writeListing(await list()))
      const advice = `If users gain by this, update the record with \`node test/releases/update.ts ${name}\`, and add the upgrade step to CHANGELOG.md.`
      expect(losses.length, `\n${losses.join('\n')}\n${advice}\n`).to.equal(0)
    })
})

describe('a comparison with the record of today', () => {
  const recorded = 'run: needs nothing; --json\nrun --to: value; default 1\nrunner:\n'

  it('allows what is new', () => {
    const today = 'run: needs nothing; --json; --yes\nrun --by: flag\nrun --to: value; default 1\nrunner:\nwalk:\n'
    expect(listLosses(recorded, today)).to.deep.equal([])
  })

  it('names what is gone, without its parts', () => {
    expect(listLosses(recorded, '')).to.deep.equal(['run is gone', 'runner is gone'])
  })

  it('names what has changed', () => {
    expect(listLosses(recorded, 'run: needs nothing\nrun --to: value; default 2\nrunner:\n')).to.deep.equal([
      'run lost "--json"',
      'run --to lost "default 1", and now has "default 2"',
    ])
  })

  it('names a new field that callers must give', () => {
    const tool = { buy: { is: 'a schema', types: ['object'] } }
    const demanding = listFacts({ ...tool, 'buy.reason': { is: 'a field', needed: true } })
    expect(listLosses(writeListing(listFacts(tool)), writeListing(demanding))).to.deep.equal([
      'buy lost "needs nothing", and now has "needs reason"',
    ])
  })
})
