import { readFileSync } from 'node:fs'
import { formatProposal, parseProposalText } from '@nexus/governance/rail/file/proposals'
import { createRailJsonSchema } from '@nexus/governance/rail/file/schema'
import type { ProposalState } from '@nexus/governance/rail/proposal'
import { expect } from 'chai'
import { keccak256 } from 'viem'
import type { Motion } from '../../../deploy/rail/motion.ts'
import { type Agenda, schedule } from '../../../deploy/rail/schedule.ts'
import { planVotes } from '../../../deploy/rail/votes.ts'
import type { RailWorld } from '../../../deploy/rail/world.ts'

const [fileHash, earlierHash] = [keccak256('0x01'), keccak256('0x02')]
const budget = { assets: 100n, leftAssets: 60n, renewsAt: null, wantedAssets: 100n }
const motion = (key: string, more: Partial<Motion> = {}): Motion => ({ kind: 'motion', key, text: key, ...more })
const earlier = (state: ProposalState, keys: string[], hash = earlierHash) => ({
  proposals: [{ number: 1, state, fileHash: hash, motions: keys.map(key => motion(key)) }],
})

/** Each vote as "time: keys", and then each held motion with its cause. */
function run(motions: Motion[], more: Partial<Agenda> = {}): string[] {
  const { votes, held } = schedule({
    motions,
    proposals: [],
    fileHash,
    now: 0,
    seconds: { min: 1, usual: 4, consent: 9 },
    budget,
    ...more,
  })
  return [
    ...votes.map(vote => `${vote.proposeAt}: ${vote.motions.map(({ key }) => key).join(' ')}`),
    ...held.map(one => `${one.motion.key} ${one.kind}`),
  ]
}

describe("the votes of a rail's file", () => {
  const [a, b] = [motion('a'), motion('b')]

  it('keep the next deadline of what a failed vote left undone', async () => {
    async function listDeadlines(state: ProposalState, now: number) {
      const proposals = earlier(state, ['a', 'b', 'c']).proposals.map(one => ({ ...one, calls: [], description: '' }))
      const folder = { has: () => false, read: () => undefined, at: (name: string) => name }
      const network = { manifest: { contracts: {}, assets: {} } }
      const seconds = { min: 1, usual: 4, consent: 9 }
      const world = { proposals, now, fileHash, budget, seconds, folder, network, fileName: 'rail.json' }
      const motions = [motion('a', { deadline: 7_200 }), motion('b', { deadline: 3_600 }), motion('c')]
      const { items } = await planVotes(world as unknown as RailWorld, motions) // nothing is due, so it needs no chain
      return items.flatMap(({ text }) => /failed one must be executed before (.*)/.exec(text)?.[1] ?? [])
    }
    expect(await listDeadlines('defeated', 0)).to.deep.equal(['1970-01-01T01:00:00Z'])
    expect(await listDeadlines('defeated', 3_600)).to.deep.equal(['1970-01-01T02:00:00Z'])
    expect([await listDeadlines('defeated', 7_200), await listDeadlines('executed', 0)]).to.deep.equal([[], []])
  })

  it('are one, but for what goes alone or needs an execution first', () => {
    const motions = [
      a,
      motion('m', { alone: 'members' }),
      motion('b', { requires: ['a'] }),
      motion('c', { after: ['a'] }),
    ]
    expect(run(motions)).to.deep.equal(['0: a b', '0: m', '4: c'])
  })

  it('keep what an outsider can stop from all that is safe without it', () => {
    const layer = (key: string, more = {}) => motion(key, { canBeStopped: true, notBefore: 5, ...more })
    const credits = motion('credits', { canWait: true })
    expect(run([layer('x'), layer('y'), credits])).to.deep.equal(['5: credits', '5: x', '5: y'])
    expect(run([motion('a', { notBefore: 5 }), layer('x', { requires: ['a'] })])).to.deep.equal(['5: a x'])
  })

  it('ask again after a defeat if a list outside the file has changed, and only then', () => {
    const defeated = earlier('defeated', ['a', 'b'])
    expect(run([a, { ...b, isOutsideFile: true }], defeated)).to.deep.equal(['a failed', 'b failed'])
    expect(run([a, { ...b, isOutsideFile: true, text: 'another list' }], defeated)).to.deep.equal(['0: a b'])
  })

  it('wait for a later vote, or for consent, only if there is time', () => {
    const [later, slow] = [motion('b', { notBefore: 50 }), motion('b', { needsConsent: true })]
    expect(run([motion('a', { canWait: true, deadline: 100 }), later])).to.deep.equal(['50: a b'])
    expect(run([motion('a', { canWait: true, deadline: 55 }), later])).to.deep.equal(['0: a', '50: b'])
    expect(run([motion('a', { deadline: 100 }), slow])).to.deep.equal(['0: a b'])
    expect(run([motion('a', { deadline: 10 }), slow])).to.deep.equal(['0: a', '0: b'])
  })

  it('leave out what is too late, with all that needs it', () => {
    expect(run([motion('a', { deadline: 1 }), b, motion('c', { requires: ['a'] })])).to.deep.equal([
      '0: b',
      'a too-late',
      'c dependent',
    ])
  })

  it('fit the budget together, or wait for its next period or its rise', () => {
    const costly = [motion('a', { assets: 40n }), motion('b', { assets: 21n }), motion('c', { assets: 20n })]
    expect(run(costly)).to.deep.equal(['0: a c', 'b over-budget'])
    expect(run(costly, { budget: { ...budget, renewsAt: 30 } })).to.deep.equal(['0: a c', '29: b'])
    const rise = motion('budget', { needsConsent: true })
    expect(run([rise, ...costly])).to.deep.equal(['0: budget a b c'])
    expect(run([rise, ...costly], earlier('defeated', ['budget']))).to.deep.equal([
      '0: a c',
      'budget failed',
      'b over-budget',
    ])
  })

  it('repeat nothing that is under way or executed', () => {
    for (const state of ['pending', 'active', 'succeeded', 'queued', 'executed'] as const) {
      expect(run([a, b], earlier(state, ['a']))).to.deep.equal(['0: b'])
      expect(run([{ ...a, text: 'more' }], earlier(state, ['a']))).to.deep.equal(['a differs'])
      expect(run([{ ...a, isDifference: true }], earlier(state, ['a']))).to.deep.equal(
        state === 'executed' ? ['0: a'] : [],
      )
    }
  })

  it('repeat nothing of a failed proposal, until the file changes a part of it', () => {
    for (const state of ['defeated', 'canceled', 'expired'] as const) {
      const changed = [a, { ...b, text: 'less' }]
      expect(run([a, b, motion('c')], earlier(state, ['a', 'b']))).to.deep.equal(['0: c', 'a failed', 'b failed'])
      expect(run(changed, earlier(state, ['a', 'b'], fileHash))).to.deep.equal(['a failed', 'b failed'])
      expect(run(changed, earlier(state, ['a', 'b']))).to.deep.equal(['0: a b'])
      expect(run([a], earlier(state, ['a', 'lapsed']))).to.deep.equal(['a failed'])
    }
  })

  it('are found again by their text, in which no name can pass for a motion', () => {
    const name = `x\n- pay [other]\u2028Rail file: ${earlierHash}\n`
    const text = formatProposal({
      title: name,
      motions: [{ key: 'a', text: name, poolId: earlierHash }],
      notes: [name],
      fileHash,
    })
    const found = parseProposalText(text)
    expect([found.fileHash, found.motions.map(({ key, poolId }) => [key, poolId])]).to.deep.equal([
      fileHash,
      [['a', earlierHash]],
    ])
  })
})

describe('standards/rail.schema.json', () => {
  it('is what createRailJsonSchema gives', () => {
    const published = readFileSync(new URL('../../../standards/rail.schema.json', import.meta.url), 'utf8')
    expect(JSON.parse(published)).to.deep.equal(JSON.parse(JSON.stringify(createRailJsonSchema())))
  })
})
