import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { type ChainWork, createUptime, oneAtATime, otherChains } from '@nexus/evidence/observatory/chains'
import type { Job } from '@nexus/evidence/observatory/config'
import { migrations, openState } from '@nexus/evidence/observatory/state'
import { type WorkDeps, work } from '@nexus/evidence/observatory/work'
import type { Hex } from '@nexus/kit/canonical'
import { feedIdOf } from '@nexus/kit/feed'
import { openStore, type Store } from '@nexus/runtime/database/sqlite'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { manualClock } from '../../runtime/support.ts'
import { anchorOf, fakeRegistry, HUALIEN, sealed, WINDOW } from '../relayer/support/parts.ts'

const DAY = 86_400

describe('an observatory for two chains', () => {
  let folder: string
  let stores: Store[]
  let uptimes: ReturnType<typeof createUptime>[]
  let time: ReturnType<typeof manualClock>
  let made: [from: number, sequence: number][]
  let chains: (ReturnType<typeof fakeRegistry> & { deps: WorkDeps })[]
  const jobOf = (days: number): Job => {
    const window = { from: WINDOW.from, to: WINDOW.to - days * DAY }
    return { name: `${days} days shorter`, feed: HUALIEN, feedId: feedIdOf(HUALIEN), window }
  }
  const [first, second, third] = [jobOf(2), jobOf(1), jobOf(0)] as const

  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-two-chains-'))
    time = manualClock()
    made = []
    stores = ['a', 'b'].map(name => openStore(path.join(folder, `${name}.db`), migrations))
    const alone = oneAtATime()
    uptimes = stores.map(() => createUptime(() => time.clock.nowMs()))
    const transport: WorkDeps['transport'] = {
      request: async () => ({ status: 202, bytes: new TextEncoder().encode('{}') }),
      close() {},
    }
    chains = stores.map((store, place) => {
      const chain = fakeRegistry()
      const others = otherChains(() => works().filter((_, index) => index !== place), {
        ...{ alone, transport, upSinceMs: () => uptimes[place]?.sinceMs() ?? 0 },
        storeDir: path.join(folder, 'packs'),
      })
      const deps: WorkDeps = {
        readCap: chain.readCap,
        ...{ clock: time.clock, log: silentLog, state: openState(store), registry: chain.registry, transport, others },
        config: {
          relayers: [`http://relayer-of-${place}`],
          delivery: { timeoutMs: 1_000, retryMs: 1_000, abandonMs: 86_400_000 },
          ...{ sourceRetryMs: 600_000, storeDir: path.join(folder, 'packs') },
        },
        produce({ window }, sequence, revises) {
          made.push([window.to, sequence])
          return sealed({ window, sequence, revises })
        },
        onStep() {},
      }
      return { ...chain, deps }
    })
  })
  afterEach(() => {
    for (const store of stores) store.close()
    rmSync(folder, { recursive: true })
  })
  const works = (): ChainWork[] =>
    chains.map(({ deps, registry }) => ({
      ...{ jobs: [first, second, third], registry, state: deps.state, relayers: deps.config.relayers },
    }))
  const on = (place: number) => {
    const chain = chains[place]
    if (!chain) throw new Error(`there is no chain ${place}`)
    return chain
  }
  /** The pack that the chain's relayers got for a job; they have it anchored at once. */
  async function anchor(place: number, job: Job): Promise<Hex> {
    const { deps, fake } = on(place)
    const outcome = await work(deps, job)
    if (outcome.kind !== 'sealed') return expect.fail(`${job.name}: ${outcome.kind}`)
    const { sequence } = deps.state.job(job)
    const report = (await sealed({ window: job.window, sequence: sequence ?? 0 })).pack.report
    fake.anchors.push({ ...anchorOf(report), aepId: outcome.aepId })
    fake.latest = sequence ?? 0
    expect((await work(deps, job)).kind).to.equal('anchored')
    return outcome.aepId
  }

  it('makes one pack for both, also when both look at once', async () => {
    const outcomes = await Promise.all([0, 1].map(place => work(on(place).deps, first)))
    const packs = outcomes.map(outcome => (outcome.kind === 'sealed' ? outcome.aepId : outcome.kind))
    expect(packs[0]).to.match(/^0x/).and.to.equal(packs[1])
    expect(made).to.deep.equal([[first.window.to, 1]])
  })

  it('goes on for one while the other is halted, which then gets the same packs in their order', async () => {
    await work(on(0).deps, first) // sealed, and then the chain halts
    const packs: Hex[] = []
    for (const job of [first, second, third]) packs.push(await anchor(1, job))
    time.pass(3 * 86_400_000) // longer than a pack may wait for its anchor
    uptimes[0]?.saw(on(0).fake.timestamp)
    const later: Hex[] = []
    for (const job of [first, second, third]) later.push(await anchor(0, job))
    expect(later).to.deep.equal(packs)
    expect(new Set(made.map(([, sequence]) => sequence))).to.deep.equal(new Set([1, 2, 3]))
  })

  it('begins a feed on a second chain with the number of the time, if it is far ahead on the first', async () => {
    const slot = Date.UTC(2027, 2, 1) / 600_000
    for (const { fake } of chains) fake.timestamp = slot * 600
    on(0).fake.latest = 100
    on(0).fake.anchors.push(anchorOf((await sealed({ window: first.window, sequence: 100 })).pack.report))
    expect(await anchor(0, second)).to.equal(await anchor(1, second))
    expect(await anchor(1, third)).to.equal(await anchor(0, third))
    expect(made).to.deep.equal([
      [second.window.to, slot],
      [third.window.to, slot + 1],
    ])
  })

  it('makes a pack of its own to correct what only one chain has voided', async () => {
    const aepId = await anchor(0, first)
    expect(await anchor(1, first)).to.equal(aepId)
    on(1).fake.states.set(aepId, 'void')
    stores[1]?.run(`UPDATE jobs SET state = 'anchored'`)
    const corrected = await work(on(1).deps, first)
    expect(corrected.kind === 'sealed' && corrected.aepId !== aepId).to.equal(true)
    expect((await work(on(0).deps, first)).kind).to.equal('anchored')
    expect(made.map(([, sequence]) => sequence)).to.deep.equal([1, 2])
  })
})
