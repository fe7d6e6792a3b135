import { lines, listedTitle } from '@nexus/governance/powers/lines'
import { expect } from 'chai'
import { searchStory } from './campaign.ts'
import { type Network, openNetwork } from './network.ts'
import { stories } from './stories.ts'
import { listUnreached, unreached } from './unreached.ts'

const SEED = process.env.NEXUS_FUZZ_SEED ?? 'fixed'
/** Each extra party gets one short run, so that all stories fit into two minutes. */
const FIXED = { seed: SEED, runs: 1, turns: 5 }
const FRESH_SECONDS = Number(process.env.NEXUS_SEARCH_SECONDS ?? 240)

describe('one extra party that calls anything', () => {
  let network: Network
  const honest = new Set<string>()
  const signed = new Set<string>()
  const searched = new Set<string>()
  before(async () => {
    network = await openNetwork()
  })
  after(() => network?.chain.close())

  for (const name of Object.keys(stories))
    it(`harms nobody in the story ${name}, except by a stated power`, async () => {
      const { findings, titles, moves } = await searchStory(network, name, FIXED)
      expect(findings, findings.join('\n')).to.be.empty
      expect(moves).not.to.be.empty
      searched.add(name)
      for (const title of titles) honest.add(listedTitle(title))
      for (const { title, isSigned } of moves) if (isSigned) signed.add(title)
    })

  describe('over all stories', () => {
    before(function () {
      // `--grep` has left stories out.
      if (searched.size < Object.keys(stories).length) this.skip()
    })

    it('finds each function that anybody or one key may call in a state in which it succeeds, or has a reason', () => {
      expect(listUnreached(honest), 'call each in a story, or list it in unreached.ts').to.deep.equal([])
    })

    it('has reasons only for functions that exist and succeed in no story', () => {
      const titles = new Set(lines.map(({ title }) => title))
      expect(Object.keys(unreached).filter(title => honest.has(title) || !titles.has(title))).to.deep.equal([])
    })

    it('signs calls with its own key, which the contracts accept', () => {
      expect([...signed]).not.to.be.empty
    })
  })

  it('harms nobody with a fresh seed, except by a stated power (deep)', async () => {
    const names = Object.keys(stories)
    const limits = { seed: `${Date.now()}`, seconds: FRESH_SECONDS / names.length }
    const findings = []
    for (const name of names) findings.push(...(await searchStory(network, name, limits)).findings)
    expect(findings, findings.join('\n')).to.be.empty
  })
})
