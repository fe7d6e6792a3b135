import { mock } from 'node:test'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { bridgeMigrations } from '@nexus/payments/bridge/migrations'
import { type FollowedRuns, followRuns } from '@nexus/payments/bridge/runs/events'
import { type FaultyEndpoint, startFaultyEndpoint } from '@nexus/practice/sandbox/faulty-endpoint'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { connectChain } from '@nexus/runtime/chain/chain'
import { openStore, type Store } from '@nexus/runtime/database/sqlite'
import { chainSchema } from '@nexus/runtime/service/config'
import { expect } from 'chai'
import { encodeAbiParameters, encodeEventTopics, getAbiItem, toHex, zeroAddress, zeroHash } from 'viem'

const [OPENED_AT, FINAL] = [90, 100]
const [payoutRuns, runId] = [toHex(7, { size: 20 }), toHex(1, { size: 32 })]

function zeroOf({ type, components }) {
  if (type.endsWith('[]')) return []
  if (type.startsWith('bytes')) return toHex(0, { size: Number(type.slice(5)) })
  return components?.map(zeroOf) ?? { address: zeroAddress, bool: false }[type] ?? 0
}

const fields = getAbiItem({ abi: payoutRunsAbi, name: 'RunOpened' }).inputs.filter(one => !one.indexed)
const args = { runId, approver: zeroAddress, provider: zeroAddress }
const opening = {
  address: payoutRuns,
  topics: encodeEventTopics({ abi: payoutRunsAbi, eventName: 'RunOpened', args }),
  data: encodeAbiParameters(fields, fields.map(zeroOf)),
  blockNumber: toHex(OPENED_AT),
  blockHash: toHex(OPENED_AT + 1, { size: 32 }),
  transactionHash: zeroHash,
  logIndex: '0x0',
}

/**
 * @param logs what its index finds
 * @param receipt the logs of its receipt, or null if it has none
 * @param fork gives its blocks other hashes
 * @param keepsFrom it refuses to search earlier blocks
 */
const serve = (kind: object) =>
  startFaultyEndpoint(async (method, [first]) => {
    const { logs = [], receipt = [opening], fork = 0, keepsFrom = 0 } = kind
    if (method === 'eth_chainId') return toHex(8453)
    if (method === 'eth_blockNumber') return toHex(FINAL)
    if (method === 'eth_getTransactionReceipt') return receipt && { status: '0x1', logs: receipt }
    if (method === 'eth_getLogs') {
      if (Number(first.fromBlock) < keepsFrom) throw { code: 4444, message: 'pruned history unavailable' }
      return Number(first.fromBlock) <= OPENED_AT && OPENED_AT <= Number(first.toBlock) ? logs : []
    }
    const number = first.startsWith('0x') ? Number(first) : FINAL
    const hash = toHex(number + (number < OPENED_AT ? 1 : 1 + 1_000 * fork), { size: 32 })
    return { number: toHex(number), hash, timestamp: toHex(Math.floor(Date.now() / 1_000)), transactions: [] }
  })

describe('a run whose event the first endpoint does not give', () => {
  const FOUND = { run: 'open', alarms: [] }
  const DISPUTED = { run: undefined, alarms: ['events-disputed'] }
  const knowing = { logs: [opening] }
  let store: Store
  let started: Map<object, FaultyEndpoint>

  beforeEach(() => {
    store = openStore(':memory:', bridgeMigrations)
    started = new Map()
  })
  afterEach(async () => {
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
    store.close()
    await Promise.all(started.values().map(one => one.close()))
  })

  /** Starts a bridge's reader on the same store. An endpoint of the same kind keeps its URL. */
  async function start(...kinds: object[]) {
    for (const kind of kinds) if (!started.has(kind)) started.set(kind, await serve(kind))
    const rpcUrls = kinds.map(kind => started.get(kind)?.url)
    const chain = connectChain(chainSchema.parse({ chainId: 8453, rpcUrls, logBlocks: 20 }))
    return followRuns(chain, store, { payoutRuns, fromBlock: 0, lists: {} })
  }
  const follow = async (...kinds: object[]) => look(await start(...kinds))
  async function look(runs: FollowedRuns) {
    await runs.sync(BigInt(FINAL))
    return { run: runs.find(runId)?.state, alarms: listAlarms().map(({ code }) => code) }
  }

  it('is found by the second, if the first has its receipt', async () =>
    expect(await follow({}, knowing)).to.deep.equal(FOUND))

  it('does not count on the word of the second alone', async () => {
    for (const receipt of [[], null, [{ ...opening, data: opening.data.replace(/0$/, '1') }]])
      expect(await follow({ receipt }, knowing)).to.deep.equal(DISPUTED)
  })

  it('counts once a third endpoint confirms it', async () => {
    const third = { receipt: null }
    const runs = await start({ receipt: null }, knowing, third)
    expect(await look(runs)).to.deep.equal(DISPUTED)
    third.receipt = [opening]
    mock.timers.enable({ apis: ['Date'], now: Date.now() + 600_000 })
    expect(await look(runs).finally(() => mock.timers.reset())).to.deep.equal(FOUND)
  })

  it('does not come from a second that has other blocks, and is still found after a restart', async () => {
    const second = { ...knowing, fork: 1 }
    expect(await follow({}, second)).to.deep.equal({ run: undefined, alarms: [] })
    second.fork = 0
    expect(await follow({}, second)).to.deep.equal(FOUND)
  })

  it('is found by a second that refuses older blocks', async () =>
    expect(await follow({}, { ...knowing, keepsFrom: 70 })).to.deep.equal(FOUND))

  it('is found beside an endpoint that refuses all blocks, garbles events or invents them', async () => {
    const invented = { ...opening, logIndex: '0x1' }
    for (const [spare, alarms] of [
      [{ keepsFrom: FINAL + 1 }, []],
      [{ logs: [{ ...opening, address: 7 }] }, []],
      [{ logs: [invented] }, ['events-disputed']],
    ]) {
      store.run('DELETE FROM run_events')
      expect(await follow({}, spare, { ...knowing })).to.deep.equal({ run: 'open', alarms })
    }
  })

  it('is read from its bytes, whatever the second says that they mean', async () => {
    const explained = { ...opening, eventName: 'RunTaken', args: { runId } }
    expect(await follow({}, { logs: [explained] })).to.deep.equal(FOUND)
  })

  it('is not confirmed for a malformed hash, or in a block that a reorg has replaced', async () => {
    const orphan = { ...opening, blockHash: zeroHash }
    const first = { receipt: [orphan] }
    for (const log of [{ ...opening, transactionHash: `0x${'ab'.repeat(1_000)}` }, orphan])
      expect((await follow(first, { logs: [log] })).run).to.equal(undefined)
    expect(started.get(first)?.asked.get('eth_getTransactionReceipt')).to.equal(undefined)
  })

  it('is looked for at once if another run seems wrong, also while old blocks are left', async () => {
    const runs = await start({}, { ...knowing, keepsFrom: 50 })
    await runs.sync(BigInt(OPENED_AT - 1))
    await runs.reread() // the first endpoint is not read again for an hour
    await runs.sync(BigInt(FINAL))
    expect([runs.find(runId), runs.countRepairs()]).to.deep.equal([undefined, 0])
    expect([await runs.reread(), runs.find(runId)?.state, runs.countRepairs()]).to.deep.equal([true, 'open', 1])
  })

  it('is not asked for again after a restart', async () => {
    await follow({}, knowing)
    started.get(knowing)?.asked.clear()
    expect(await follow({}, knowing)).to.deep.equal(FOUND)
    expect(started.get(knowing)?.asked.get('eth_getLogs')).to.equal(undefined)
  })
})
