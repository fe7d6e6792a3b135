import path from 'node:path'
import { expect } from 'chai'
import { recorded, releases } from './releases.ts'
import { type Facts, objections } from './surface/fact.ts'
import { kinds } from './surface/kinds.ts'

const root = path.resolve(import.meta.dirname, '../..')

describe('the formats and addresses of every release still hold', () => {
  for (const [kind, { title, factsOf, advice, retired }] of Object.entries(kinds))
    it(title, async () => {
      const surfaces = releases.map(release => {
        const facts = Object.entries(recorded<Facts>(release, `surface/${kind}.json`))
        return {
          release,
          was: Object.fromEntries(facts.filter(([name]) => !retired?.some(pattern => pattern.test(name)))),
        }
      })
      const names = new Set(surfaces.flatMap(({ was }) => Object.keys(was)))
      const now = await factsOf({ root, recorded: [...names] })
      const found = surfaces.flatMap(({ release, was }) =>
        objections(was, now).map(text => `release ${release.name}: ${text}`),
      )
      expect(found, `\n${found.join('\n')}\n${advice}\n`).to.have.length(0)
    })
})

describe('a comparison with what was recorded', () => {
  const was: Facts = {
    Run: { is: 'type', fields: ['from', 'to'] },
    run: { is: 'command' },
    'run --to': { is: 'option', byDefault: '1' },
    'run --of': { is: 'option', least: 1, most: 2, values: ['a', 'b'] },
  }
  const changed = (name: string, fact: object) => objections(was, { ...was, [name]: { is: '', ...was[name], ...fact } })

  it('lets callers have more', () => {
    expect(changed('run --new', { is: 'option' })).to.deep.equal([])
    expect(changed('run --of', { is: 'option, repeatable' })).to.deep.equal([])
    expect(changed('walk --new', { is: 'option', needed: true })).to.deep.equal([])
    expect(changed('Run', { fields: ['to', 'from', 'by'] })).to.deep.equal([])
    expect(changed('run --of', { least: 0, most: 3, values: ['c', 'b', 'a'] })).to.deep.equal([])
  })

  it('lets a field take more types, and no fewer', () => {
    const field = (...types: string[]): Facts => ({ 'node.port': { is: 'a field', types } })
    expect(objections(field('integer'), field('integer', 'string'))).to.deep.equal([])
    expect(objections(field('integer'), field('string'))).to.deep.equal(['node.port does not take integer any more'])
  })

  it('says what callers would miss', () => {
    expect(changed('Run', { fields: ['from', 'until'] })).to.deep.equal(['Run has no to any more'])
    expect(objections(was, { run: { is: 'command' } })).to.deep.equal([
      'Run is gone: it was type',
      'run --to is gone: it was option',
      'run --of is gone: it was option',
    ])
    expect(objections(was, { Run: { is: 'type' } })).to.deep.equal(['run is gone: it was command'])
    expect(changed('run --new', { is: 'option', needed: true })).to.deep.equal([
      'run --new is new and must be given: make it optional',
    ])
    expect(changed('run --to', { is: 'flag', needed: true, byDefault: '2' })).to.deep.equal([
      'run --to is flag now: it was option',
      'run --to must be given now: it was optional',
      'run --to is "2" by default now: it was "1"',
    ])
    expect(changed('run --of', { least: 2, most: 2, values: ['a'] })).to.deep.equal([
      'run --of needs at least 2 now: it was 1',
      'run --of does not take b any more',
    ])
  })
})
