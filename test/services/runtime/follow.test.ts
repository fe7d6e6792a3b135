import { tryAgainError } from '@nexus/kit/errors'
import { listAlarms } from '@nexus/runtime/alarms/alarms'
import type { Chain, Head } from '@nexus/runtime/chain/chain'
import { openStore, type Store } from '@nexus/runtime/database/sqlite'
import { createFollower, follow, followMigration } from '@nexus/runtime/events/follow'
import { expect } from 'chai'
import * as fc from 'fast-check'

interface Event {
  block: number
  name: string
}

/** A chain that is a list of events, read through windows of `logBlocks`. */
function world(confirmations: number, logBlocks = 3) {
  const store: Store = openStore(':memory:', [followMigration, 'CREATE TABLE seen (name TEXT, block INTEGER) STRICT'])
  const chain = { config: { confirmations, logBlocks } } as Chain // follow looks at nothing else
  const reads: [number, number][] = []
  let events: Event[] = []
  let fails = false
  return {
    store,
    reads,
    chainIs(now: Event[]) {
      events = now
    },
    failNext() {
      fails = true
    },
    async to(number: number, fromBlock = 0) {
      const head: Head = { number: BigInt(number), hash: '0x', timestamp: 0, baseFeePerGas: 0n }
      await follow(chain, store, head, {
        name: 'test',
        fromBlock,
        async read(from, to) {
          reads.push([Number(from), Number(to)])
          if (fails) {
            fails = false
            throw new Error('the endpoint hung up')
          }
          return events.filter(event => event.block >= from && event.block <= to)
        },
        forget: from => void store.run('DELETE FROM seen WHERE block >= ?', from),
        apply: event => void store.run('INSERT INTO seen VALUES (?, ?)', event.name, event.block),
      })
    },
    seen: () => store.all<{ name: string }>('SELECT name FROM seen ORDER BY block, name').map(row => row.name),
  }
}

describe('following events of the chain', () => {
  it('reads each range once, from where it stopped, in pieces', async () => {
    const { to, reads, seen, chainIs, store } = world(1)
    chainIs([
      { block: 2, name: 'a' },
      { block: 7, name: 'b' },
    ])
    await to(4)
    await to(7)
    expect(reads).to.deep.equal([
      [0, 2],
      [3, 4],
      [5, 7],
    ])
    expect(seen()).to.deep.equal(['a', 'b'])
    store.close()
  })

  it('begins where the suite began', async () => {
    const { to, reads, store } = world(1)
    await to(6, 5)
    expect(reads).to.deep.equal([[5, 6]])
    store.close()
  })

  it('takes back what a reorganisation took back, and what came in its place', async () => {
    const { to, seen, chainIs, store } = world(3)
    chainIs([
      { block: 4, name: 'deep' },
      { block: 9, name: 'gone' },
    ])
    await to(9)
    expect(seen()).to.deep.equal(['deep', 'gone'])
    chainIs([
      { block: 4, name: 'deep' },
      { block: 8, name: 'instead' },
    ])
    await to(10)
    expect(seen()).to.deep.equal(['deep', 'instead'])
    store.close()
  })

  it('forgets nothing when the endpoint hangs up or falls behind', async () => {
    const { to, seen, chainIs, failNext, store } = world(2)
    chainIs([
      { block: 1, name: 'a' },
      { block: 5, name: 'b' },
    ])
    await to(5)
    failNext()
    await to(6).then(
      () => expect.fail('it answered'),
      () => {},
    )
    await to(3) // a node that is behind
    expect(seen()).to.deep.equal(['a', 'b'])
    store.close()
  })

  it('has seen exactly the chain’s events after any reorganisations no deeper than its confirmations', async () => {
    const step = fc.record({
      grow: fc.integer({ min: 1, max: 4 }),
      depth: fc.integer({ min: 0, max: 2 }),
      seed: fc.nat(),
    })
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 12 }), async steps => {
        const { to, seen, chainIs, store } = world(3)
        let events: Event[] = []
        let height = 0
        for (const { grow, depth, seed } of steps) {
          events = events.filter(event => event.block <= height - depth)
          for (let block = height - depth + 1; block <= height + grow; block++)
            if ((seed >> (block % 16)) & 1) events.push({ block, name: `${block}-${seed}` })
          height += grow
          chainIs(events)
          await to(height)
        }
        const expected = events.filter(event => event.block >= 0).map(({ name }) => name)
        expect(seen().toSorted()).to.deep.equal(expected.toSorted())
        store.close()
      }),
      { numRuns: 100 },
    )
  })
})

describe('following events through an endpoint that loses some', () => {
  /** Events that a chain has and its endpoint may not give; the contract counts them all. */
  function world() {
    const store = openStore(':memory:', [
      followMigration,
      'CREATE TABLE seen (name TEXT PRIMARY KEY, block INTEGER) STRICT',
    ])
    const events: Event[] = []
    let fork = 0
    const hashOf = (number: bigint): `0x${string}` => `0x${number}${fork}`
    const client = { getBlock: async ({ blockNumber = 0n }) => ({ number: null, hash: hashOf(blockNumber) }) }
    const config = { chainId: 31_337, confirmations: 1, logBlocks: 1_000, pollMs: 10 }
    const chain = { client, config } as unknown as Chain // no more is looked at
    const endpoint = { gives: (_event: Event, _head: number) => true }
    const isCounted = { now: true }
    const contract = { answers: true, everyMs: 0, asked: 0 }
    const doubt = { isRaised: false }
    let head = 0
    let nowMs = 0
    const start = () =>
      createFollower<Event>(
        chain,
        store,
        {
          name: 'test',
          fromBlock: 0,
          read: async (from, to) =>
            events.filter(event => event.block >= from && event.block <= to && endpoint.gives(event, head)),
          forget: from => void store.run('DELETE FROM seen WHERE block >= ?', from),
          apply: event =>
            void store.run('INSERT INTO seen VALUES (?, ?) ON CONFLICT DO NOTHING', event.name, event.block),
          isDoubted: () => doubt.isRaised,
          checkEveryMs: () => contract.everyMs,
          async missing() {
            contract.asked++
            if (!contract.answers) throw tryAgainError('chain-refused', 'no state here')
            const known = store.get<{ n: number }>('SELECT count(*) AS n FROM seen')?.n ?? 0
            const there = events.filter(event => event.block <= head).length
            return isCounted.now && known < there ? [`${there - known} events`] : []
          },
        },
        { clock: { nowMs: () => nowMs, sleep: async () => {} } },
      )
    let follower = start()
    return {
      events,
      endpoint,
      isCounted,
      contract,
      doubt,
      store,
      restart() {
        follower = start()
      },
      fork() {
        fork++
      },
      async to(number: number) {
        head = number
        nowMs += 1_000
        await follower.sync({ number: BigInt(number), hash: hashOf(BigInt(number)), timestamp: 0, baseFeePerGas: 0n })
      },
      missing: () => follower.missing(),
      seen: () => store.all<{ name: string }>('SELECT name FROM seen ORDER BY block').map(row => row.name),
    }
  }

  it('finds events that come 35 blocks late, whether or not a contract counts them', async () => {
    for (const counts of [true, false]) {
      const { events, endpoint, isCounted, to, seen, missing, store } = world()
      isCounted.now = counts
      endpoint.gives = (event, head) => event.block <= head - 35
      events.push({ block: 5, name: 'a' }, { block: 30, name: 'b' }, { block: 101, name: 'c' })
      for (let head = 1; head <= 200; head++) {
        await to(head)
        if (head === 10) expect(missing()).to.have.length(counts ? 1 : 0)
      }
      expect(seen()).to.deep.equal(['a', 'b', 'c'])
      expect(missing()).to.deep.equal([])
      store.close()
    }
  })

  it('reads old blocks again after a restart, when the contract knows more', async () => {
    const { events, endpoint, to, seen, missing, restart, store } = world()
    endpoint.gives = () => false
    events.push({ block: 7, name: 'lost' })
    for (const head of [10, 500, 20_000]) await to(head)
    expect(missing()).to.deep.equal(['1 events'])
    endpoint.gives = () => true
    restart()
    await to(20_000)
    expect([seen(), missing()]).to.deep.equal([['lost'], []])
    store.close()
  })

  it('reads events that no contract counts again, once the endpoint gives others that it had lost', async () => {
    for (const isRestarted of [false, true]) {
      const { events, endpoint, isCounted, doubt, to, seen, restart, store } = world()
      isCounted.now = false
      doubt.isRaised = true
      endpoint.gives = () => false
      events.push({ block: 7, name: 'lost' })
      for (const head of [10, 500, 20_000]) await to(head)
      expect(seen()).to.deep.equal([])
      doubt.isRaised = false
      endpoint.gives = () => true
      if (isRestarted) restart()
      await to(20_000)
      expect(seen()).to.deep.equal(['lost'])
      store.close()
    }
  })

  it('compares less often where that costs much, and still finds what was lost in between', async () => {
    const { events, endpoint, contract, to, seen, store } = world()
    contract.everyMs = 10_000
    await to(1)
    events.push({ block: 7, name: 'lost' })
    endpoint.gives = () => false
    for (const head of [10, 500, 5_000]) await to(head)
    endpoint.gives = () => true
    expect([contract.asked, seen()]).to.deep.equal([1, []])
    for (let second = 0; second < 7; second++) await to(5_000)
    expect(seen(), 'though no block was made since').to.deep.equal(['lost'])
    store.close()
  })

  it('keeps what it knows when an endpoint loses it, and gives up what a reorganisation took back', async () => {
    const { events, endpoint, to, seen, fork, store } = world()
    events.push({ block: 7, name: 'kept' })
    await to(10)
    endpoint.gives = () => false
    for (const head of [20, 50, 90]) await to(head)
    expect(seen()).to.deep.equal(['kept'])
    endpoint.gives = () => true
    events.push({ block: 91, name: 'gone' })
    await to(92)
    events.splice(1, 1, { block: 92, name: 'instead' })
    fork()
    await to(93)
    expect(seen()).to.deep.equal(['kept', 'instead'])
    store.close()
  })

  it('says when the contract cannot be read, and goes on with the events that it gets', async () => {
    const { events, contract, to, seen, missing, store } = world()
    const isAlarmed = () => listAlarms().some(({ code, isBlocking }) => code === 'events-not-checked' && isBlocking)
    contract.answers = false
    events.push({ block: 2, name: 'a' })
    await to(3)
    expect(missing().join()).to.contain('no state here')
    expect(isAlarmed(), 'an endpoint may fail for a moment').to.equal(false)
    for (let head = 4; head <= 70; head++) await to(head)
    expect([seen(), isAlarmed()]).to.deep.equal([['a'], true])
    contract.answers = true
    await to(71)
    expect([missing(), isAlarmed()]).to.deep.equal([[], false])
    store.close()
  })
})
