import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { bridgeMigrations } from '@nexus/payments/bridge/migrations'
import { followRuns } from '@nexus/payments/bridge/runs/events'
import { startFaultyEndpoint } from '@nexus/practice/sandbox/faulty-endpoint'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { connectChain } from '@nexus/runtime/chain/chain'
import { openStore } from '@nexus/runtime/database/sqlite'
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
  transactionHash: zeroHash,
  logIndex: '0x0',
}

/** @param fork gives its blocks other hashes */
const serve = (logs: object[], fork = 0) =>
  startFaultyEndpoint(async (method, [first]) => {
    if (method === 'eth_chainId') return toHex(8453)
    if (method === 'eth_blockNumber') return toHex(FINAL)
    if (method === 'eth_getLogs')
      return Number(first.fromBlock) <= OPENED_AT && OPENED_AT <= Number(first.toBlock) ? logs : []
    const number = first.startsWith('0x') ? Number(first) : FINAL
    const hash = toHex(number + (number < OPENED_AT ? 1 : 1 + 1_000 * fork), { size: 32 })
    return { number: toHex(number), hash, timestamp: toHex(Math.floor(Date.now() / 1_000)), transactions: [] }
  })

describe('the runs of a bridge whose first endpoint has lost its events', () => {
  afterEach(() => {
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
  })

  async function follow(fork: number) {
    const endpoints = [await serve([]), await serve([opening], fork)]
    const chain = connectChain(chainSchema.parse({ chainId: 8453, rpcUrls: endpoints.map(one => one.url) }))
    const store = openStore(':memory:', bridgeMigrations)
    try {
      const runs = followRuns(chain, store, { payoutRuns, fromBlock: 0, lists: {} })
      await runs.sync(BigInt(FINAL))
      return { run: runs.find(runId)?.state, first: chain.endpoints.status()[0].state }
    } finally {
      store.close()
      await Promise.all(endpoints.map(one => one.close()))
    }
  }

  it('come from the second, which it then uses', async () =>
    expect(await follow(0)).to.deep.equal({ run: 'open', first: 'resting' }))

  it('do not come from a second that has other blocks', async () =>
    expect(await follow(1)).to.deep.equal({ run: undefined, first: 'good' }))
})
