import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { readKeeperConfig } from '@nexus/payout/keeper/config'
import { type KeeperDeps, type RunningKeeper, startKeeper } from '@nexus/payout/keeper/keeper'
import type { Skipped } from '@nexus/payout/keeper/tasks/job'
import { accounts } from '@nexus/practice/local/accounts'
import { writeKeystore } from '@nexus/practice/local/keys'
import { type FaultyEndpoint, startFaultyEndpoint } from '@nexus/practice/sandbox/faulty-endpoint'
import type { Alarm } from '@nexus/runtime/alarms/alarms'
import { connection as usual } from '../../../contracts/evidence/world.ts'
import { eventually } from '../../../support/process.ts'

export interface Ready {
  block: number
  oldestUnpaidSeconds: number | null
  skippedCount: number
  skipped: Skipped[]
  problems: string[]
  alarms?: Alarm[]
}

/** Lets the tests of a suite run a keeper on Hardhat's chain, in a new folder for each test. */
export function useKeeper(connection = usual, account = accounts.keeper) {
  const { ethers, networkHelpers } = connection
  let root: string
  let folder: string
  let endpoint: FaultyEndpoint
  let keeper: RunningKeeper | undefined
  let lostTopic: string | undefined
  let stale: { selector: string; block: number } | undefined

  const stop = async () => {
    await keeper?.stop()
    keeper = undefined
  }
  before(async () => {
    endpoint = await startFaultyEndpoint(async (method, params) => {
      if (stale && method === 'eth_call' && JSON.stringify(params).includes(stale.selector.slice(2)))
        return connection.provider.request({ method, params: [params[0], ethers.toQuantity(stale.block)] })
      const answer = await connection.provider.request({ method, params })
      if (method !== 'eth_getLogs') return answer
      return (answer as { topics: string[] }[]).filter(({ topics }) => topics[0] !== lostTopic)
    })
    root = mkdtempSync(path.join(tmpdir(), 'nexus-keeper-'))
    await writeKeystore(account, path.join(root, 'key.json'), path.join(root, 'passphrase'))
  })
  beforeEach(() => {
    folder = mkdtempSync(path.join(root, 'test-'))
    mkdirSync(path.join(folder, 'lists'))
  })
  afterEach(async () => {
    await stop()
    lostTopic = undefined
    stale = undefined
    endpoint.fault = { kind: 'none' }
  })
  after(async () => {
    await endpoint?.close()
    rmSync(root, { recursive: true, force: true })
  })

  const ready = async () => (await (await fetch(`${keeper?.url}/ready`)).json()) as Ready
  /** Resolves with the first answer of `/ready` for which `pick` finds something. */
  const shows = <T>(what: string, pick: (ready: Ready) => T | undefined) =>
    eventually(what, async () => pick(await ready()))

  return {
    address: account.address,
    stop,
    shows,
    metrics: async () => (await fetch(`${keeper?.url}/metrics`)).text(),
    endpoint: () => endpoint,
    file: (...names: string[]) => path.join(folder, ...names),
    /** The endpoint gives no events with this topic. */
    lose(topic: string) {
      lostTopic = topic
    },
    /** The endpoint answers calls of this function from an earlier block. Without an argument, it is right again. */
    answerStale(calls?: typeof stale) {
      stale = calls
    },
    async start(chain: object, others: object = {}, deps: KeeperDeps = {}): Promise<void> {
      await networkHelpers.setBalance(account.address, 10n ** 20n)
      const config = {
        account: { keystoreFile: '../key.json', passphraseFile: '../passphrase' },
        // The chain makes blocks and moves in time when a test says so.
        chain: { chainId: 31_337, rpcUrls: [endpoint.url], confirmations: 1, pollMs: 20, idleMs: 20, ...chain },
        listen: { port: 0 },
        databaseFile: 'keeper.db',
        retryMs: 100,
        logLevel: process.env['NEXUS_TEST_LOG'] ?? 'silent',
        ...others,
      }
      writeFileSync(path.join(folder, 'keeper.json'), JSON.stringify(config))
      keeper = await startKeeper(readKeeperConfig(path.join(folder, 'keeper.json')), deps)
    },
    alarm: (code: string) => shows(`the alarm ${code}`, ({ alarms }) => alarms?.find(one => one.code === code)),
    noAlarm: (code: string) =>
      shows(`the end of ${code}`, ({ alarms = [] }) => (alarms.some(one => one.code === code) ? undefined : true)),
    /** Resolves when the keeper has made a whole pass over the latest block: it has begun one over the next. */
    async settled(): Promise<Ready> {
      for (let n = 0; n < 2; n++) {
        await networkHelpers.mine()
        const block = await ethers.provider.getBlockNumber()
        await shows('the latest block', found => found.block >= block || undefined)
      }
      return ready()
    },
    /** The gas that the keeper's transactions were allowed to use, and their number. */
    async spent(fromBlock: number): Promise<{ gas: bigint; transactions: number }> {
      const spent = { gas: 0n, transactions: 0 }
      for (let n = await ethers.provider.getBlockNumber(); n >= fromBlock; n--)
        for (const { from, gasLimit } of (await ethers.provider.getBlock(n, true))?.prefetchedTransactions ?? [])
          if (from.toLowerCase() === account.address.toLowerCase()) {
            spent.gas += gasLimit
            spent.transactions++
          }
      return spent
    },
  }
}

/** Resolves when an account has exactly this much of a token. */
export const receives = (token: { balanceOf(account: string): Promise<bigint> }, account: string, assets: bigint) =>
  eventually(`${account} to have ${assets}`, async () => (await token.balanceOf(account)) === assets || undefined)
