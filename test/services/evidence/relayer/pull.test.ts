import type { Peer } from '@nexus/evidence/relayer/peers'
import { pullPacks } from '@nexus/evidence/relayer/pull'
import { addRoutes, type RelayerApi } from '@nexus/evidence/relayer/server'
import { migrations, openState } from '@nexus/evidence/relayer/state'
import { createVerdicts } from '@nexus/evidence/relayer/verdicts'
import { fromHex, type Hex, toHex } from '@nexus/kit/canonical'
import { openStore } from '@nexus/runtime/database/sqlite'
import { createServer, type FastifyInstance } from '@nexus/runtime/http/server'
import { silentLog } from '@nexus/runtime/service/log'
import { createMetrics } from '@nexus/runtime/service/metrics'
import { expect } from 'chai'
import { eventually } from '../../../support/process.ts'
import { manualClock } from '../../runtime/support.ts'

const idOf = (n: number): Hex => `0x${n.toString(16).padStart(64, '0')}`
const reportOf = (aepRoot: Hex) => ({
  aepRoot,
  feedId: idOf(0),
  value: 0n,
  from: 0,
  to: 1,
  sequence: 1,
  eql: 3,
  flags: 0,
})

describe('a relayer that has missed packs', () => {
  /** Peers that list the same packs. The bytes of a pack are its ID. */
  function world(packs: number, gives: readonly ('at once' | 'never' | 'not')[]) {
    const time = manualClock()
    const state = openState(openStore(':memory:', migrations))
    const listed = Array.from({ length: packs }, (_, n) => ({ position: n + 1, aepId: idOf(n + 1) }))
    const fetched: Hex[] = []
    const peers = gives.map((how, n) => ({
      operator: idOf(n),
      packsSince: async (since: number) => ({ packs: listed.slice(since), last: packs }),
      async pack(aepId: Hex) {
        fetched.push(aepId)
        if (how === 'never') await new Promise(() => {})
        return how === 'at once' ? fromHex(aepId) : undefined
      },
    })) as unknown as Peer[] // no more is asked of them
    const pull = () =>
      pullPacks({
        ...{ clock: time.clock, log: silentLog, state },
        peers: new Map(peers.map(peer => [peer.operator, peer])),
        async receive(zip) {
          state.addReceived(reportOf(toHex(zip)), 0)
          return state.pack(toHex(zip)) ?? expect.fail('the pack was not stored')
        },
      })
    return { time, state, fetched, pull }
  }

  it('fetches each from one peer only, and says whether there are more', async () => {
    const { state, fetched, pull } = world(100, ['at once', 'at once', 'at once'])
    expect(await pull()).to.equal(true)
    expect(state.received()).to.have.length.within(20, 60)
    while (await pull());
    expect(state.received()).to.have.length(100)
    expect(fetched).to.have.members(state.received())
  })

  it('asks another peer if the first does not give the pack, or is slow', async () => {
    const refused = world(1, ['not', 'at once'])
    await refused.pull()
    expect(refused.state.received()).to.deep.equal([idOf(1)])
    const { time, state, pull } = world(1, ['never', 'at once'])
    void pull()
    await eventually('the second peer to wait', async () => time.sleeping() > 0 || undefined)
    time.pass(2_000)
    expect(await eventually('the pack', async () => state.received()[0])).to.equal(idOf(1))
  })
})

describe('a relayer that is asked for its receipt while it checks the pack', () => {
  const aepId = idOf(1)
  const servers: FastifyInstance[] = []
  after(() => Promise.all(servers.map(server => server.close())))
  const receipt = { operator: idOf(2), bytes: new TextEncoder().encode('{}') }

  function world() {
    const time = manualClock()
    const state = openState(openStore(':memory:', migrations))
    const verdicts = createVerdicts(time.clock)
    state.addReceived(reportOf(aepId), time.clock.nowMs())
    const limits = { mostBodyBytes: 1_000, requestTimeoutMs: 1_000, mostConnections: 10 }
    const server = createServer(silentLog, createMetrics('test'), { ...limits, readiness: () => ({ ready: true }) })
    const api = { state, mostPackBytes: 1_000, awaitVerdict: verdicts.of, ownReceipt: () => receipt }
    addRoutes(server, api as unknown as RelayerApi) // the route needs no more
    servers.push(server)
    const ask = async () => (await server.inject(`/receipts/${aepId}`)).statusCode
    const waiting = () => eventually('the request to wait', async () => time.sleeping() > 0 || undefined)
    return { time, state, verdicts, ask, waiting }
  }

  it('answers as soon as it has accepted the pack', async () => {
    const { state, verdicts, ask, waiting } = world()
    const answer = ask()
    await waiting()
    state.accept(aepId, [], { ...receipt, configVersion: 1 }, 0)
    verdicts.tell(aepId)
    expect(await answer).to.equal(200)
  })

  it('says that it is not done after two seconds, and at once if the pack waits for its source', async () => {
    const { time, state, ask, waiting } = world()
    const answer = ask()
    await waiting()
    time.pass(2_000)
    expect(await answer).to.equal(409)
    state.postpone(aepId, time.clock.nowMs() + 5_000)
    expect(await ask()).to.equal(409)
  })
})
