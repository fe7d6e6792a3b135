import { silentLog } from '@nexus/runtime/service/log'
import { createMetrics } from '@nexus/runtime/service/metrics'
import { replicaSchema, withReplica } from '@nexus/runtime/service/replica'
import { createShards, orderOf } from '@nexus/runtime/service/shard'
import { expect } from 'chai'
import { manualClock } from './support.ts'

const MINUTE = 60_000
const ids = (count: number) => Array.from({ length: count }, (_, n) => `0x${n.toString(16)}`)

describe('replicas that share no state', () => {
  let time: ReturnType<typeof manualClock>
  beforeEach(() => {
    time = manualClock()
  })
  const open = (index: number, count: number) =>
    createShards(createMetrics('test'), replicaSchema.parse({ index, count }))({ clock: time.clock, log: silentLog })

  /**
   * Each minute, every replica looks at the same queue, and does a few pieces of what it may take.
   * @returns for each piece, who did it and in which minute
   */
  function simulate(replicas: readonly string[], all: readonly string[], perMinute: number) {
    const shards = replicas.map(text => open(...(text.split('/').map(Number) as [number, number])))
    const done = new Map<string, { by: string; minute: number }[]>()
    for (let minute = 0; done.size < all.length && minute < 600; minute++) {
      const due = all.filter(id => !done.has(id))
      const finished = [...done.keys()]
      for (const [n, shard] of shards.entries()) {
        for (const id of finished) shard.done({ kind: 'pay', id })
        for (const id of due.filter(id => shard.take({ kind: 'pay', id })).slice(0, perMinute))
          done.set(id, [...(done.get(id) ?? []), { by: replicas[n] ?? '', minute }])
      }
      time.pass(MINUTE)
    }
    expect([...done.keys()]).to.have.members([...all])
    return done
  }

  it('rank by SHA-256, as `printf "2 0xab" | sha256sum` gives it', () => {
    expect(orderOf('0xAB', 4)).to.deep.equal([1, 0, 3, 2])
  })

  it('get even shares, and a new replica takes only its own from the others', () => {
    const owners = ids(3_000).map(id => [orderOf(id, 2)[0], orderOf(id, 3)[0]])
    for (const index of [0, 1, 2]) expect(owners.filter(([, now]) => now === index).length).to.be.within(900, 1_100)
    expect(owners.filter(([before, now]) => now !== before && now !== 2)).to.deep.equal([])
  })

  it('leave a backlog of fifty minutes to its live owner', () => {
    const all = ids(400).filter(id => orderOf(id, 2)[0] === 0)
    const done = [...simulate(['0/2', '1/2'], all.slice(0, 150), 3).values()].flat()
    expect(new Set(done.map(({ by }) => by))).to.deep.equal(new Set(['0/2']))
    expect(done.at(-1)?.minute).to.equal(49)
  })

  it('take over from dead replicas in turn, each piece once', () => {
    for (const [id, runs] of simulate(['2/4', '3/4'], ids(200), 200)) {
      const order = orderOf(id, 4)
      const place = order.findIndex(index => index >= 2)
      expect(runs).to.deep.equal([{ by: `${order[place]}/4`, minute: 10 * place }])
    }
  })

  it('lose nothing, and double only the share of a new replica, while their counts differ', () => {
    expect([...simulate(['0/2', '1/3'], ids(300), 300).values()].flat()).to.have.length(300)
    for (const [id, runs] of simulate(['0/2', '1/2', '2/3'], ids(300), 300))
      expect(runs).to.have.length(orderOf(id, 3)[0] === 2 ? 2 : 1)
  })

  it('take what a busy owner leaves undone after an hour, and its next steps at once', () => {
    const [stuck = '', busy = ''] = ids(20).filter(id => orderOf(id, 2)[0] === 0)
    const shard = open(1, 2)
    let minutes = 0
    for (; !shard.take({ kind: 'settle', id: stuck }); minutes++) {
      if (minutes < 59) shard.take({ kind: 'pay', id: busy }, `batch ${minutes}`)
      time.pass(MINUTE)
    }
    expect(minutes).to.equal(60)
    expect(shard.take({ kind: 'pay', id: stuck })).to.equal(true)
  })

  it('do not count the time in which the chain could not be read', () => {
    const work = { kind: 'pay', id: '0xab' }
    const shard = open(orderOf(work.id, 2)[1] ?? 0, 2)
    shard.take(work)
    time.pass(20 * MINUTE)
    shard.noteOutage()
    expect(shard.take(work)).to.equal(false)
    time.pass(10 * MINUTE)
    expect(shard.take(work)).to.equal(true)
  })

  it('take index and count from a flag, and refuse one that names no replica', () => {
    const config = { replica: replicaSchema.parse({ takeOverMs: 5 }) }
    expect(withReplica(config, '1/2').replica).to.deep.equal({ index: 1, count: 2, takeOverMs: 5 })
    for (const text of ['2/2', '0/0', '1', '', '/2', '-1/2', 'keeper-1/2', '0/65'])
      expect(() => withReplica(config, text), text).to.throw('write INDEX/COUNT')
  })
})
