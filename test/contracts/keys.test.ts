import { readFileSync } from 'node:fs'
import { contracts, isFrozen } from '@nexus/chain/contracts'
import { type Key, keys, listFunctions } from '@nexus/governance/powers/keys'
import { lines, linesOf, listedTitle, mayHarm } from '@nexus/governance/powers/lines'
import { openUses } from '@nexus/governance/powers/open-functions'
import { expect } from 'chai'
import callerChecks from '../generated/caller-checks.json' with { type: 'json' }

/** Lists a contract's writing functions, from its compiled ABI. */
const writingOf = (contract: string): string[] =>
  JSON.parse(readFileSync(`services/chain/generated/artifacts/${contract}.json`, 'utf8'))
    .abi.filter(item => item.type === 'function' && !['view', 'pure'].includes(item.stateMutability))
    .map(({ name }) => `${contract}.${name}`)

describe('the table of powers', () => {
  const writing = Object.entries(contracts)
    .filter(([name, { folder }]) => !isFrozen(name) && folder !== 'test/mocks')
    .flatMap(([name]) => writingOf(name))
  const asking = Object.entries(callerChecks).flatMap(([contract, names]) =>
    names.map(name => listedTitle(`${contract}.${name}`)),
  )
  const open = (field: 'functions' | 'withCaller') => openUses.flatMap(use => listFunctions({ functions: use[field] }))

  it('has a line for every writing function', () => {
    expect(writing.length).to.be.above(400)
    expect(
      writing.filter(title => linesOf(title).length === 0),
      'add each to keys.ts, roles.ts or open-functions.ts; then run `npm run powers`',
    ).to.deep.equal([])
  })

  it('names no function that is gone', () => {
    const present = Object.keys(contracts).flatMap(writingOf).map(listedTitle)
    expect(lines.map(({ title }) => title).filter(title => !present.includes(title))).to.deep.equal([])
  })

  it('says once what anybody can do with a function', () => {
    const titles = [...open('functions'), ...open('withCaller')]
    expect(titles.filter((title, index) => titles.indexOf(title) !== index)).to.deep.equal([])
  })

  it('notices when an open function begins to look at its caller or checks a signature', () => {
    expect(
      open('functions').filter(title => asking.includes(title)),
      'move each to a key, or to `withCaller`',
    ).to.deep.equal([])
  })

  it('names no caller for a function that does not look at one', () => {
    const named = lines.filter(({ caller }) => caller === 'vote' || caller === 'contract').map(({ title }) => title)
    const ofKeys = Object.values<Key>(keys).flatMap(listFunctions)
    const checked = (title: string) => writing.includes(title) && !title.startsWith('AccessManager.') // it is not our source
    expect(
      [...named, ...ofKeys, ...open('withCaller')].filter(title => checked(title) && !asking.includes(title)),
    ).to.deep.equal([])
  })

  it("lets a key harm only by its own functions, or by everybody's", () => {
    for (const key of Object.values<Key>(keys)) {
      const callable = [...listFunctions(key), ...open('functions'), ...open('withCaller')]
      expect(callable, key.name).to.include.members(listFunctions(key.harms ?? {}))
    }
  })

  it("gives a party its keys' powers and a stranger's, and no others", () => {
    expect(mayHarm('CoverPools.buy', [])).to.deep.equal(['investor'])
    expect(mayHarm('CoverPools.buy', ['seller'])).to.have.members(['investor', 'sponsor'])
    expect(mayHarm('TellerResults.post', ['reviewer'])).to.deep.equal([])
  })

  it("states no power over a holder's money but those that the threat model trusts", () => {
    const able = lines.filter(({ harms }) => harms.includes('holder')).map(({ key }) => key)
    expect([...new Set(able)]).to.have.members(['arbiterIssuer', 'inspectorIssuer', 'stationOwner', 'trusted'])
  })
})
