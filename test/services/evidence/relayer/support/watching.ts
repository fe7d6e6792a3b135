import { rmSync } from 'node:fs'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { type RelayerConfig, readRelayerConfig } from '@nexus/evidence/relayer/config'
import { createDisputeLoop } from '@nexus/evidence/relayer/disputes/wiring'
import type { Obtain } from '@nexus/evidence/relayer/own-reading'
import { openParts } from '@nexus/evidence/relayer/parts'
import { tryAgainError } from '@nexus/kit/errors'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { listAlarms } from '@nexus/runtime/alarms/alarms'
import { openKey } from '@nexus/runtime/keys/keystore'
import { systemClock } from '@nexus/runtime/service/clock'
import { createLifecycle } from '@nexus/runtime/service/lifecycle'
import { silentLog as log } from '@nexus/runtime/service/log'
import { type Hex, keccak256, toHex, zeroHash } from 'viem'
import { anchorReport } from '../../../cli/anchor-report.ts'
import { operatorWithKey } from './parts.ts'
import { type Network, sellVillageCover } from './village.ts'

export const BOND = 500_000_000n
const honest = accounts.operators[6] as Account // there are seven
const ALARMS = ['false-evidence', 'cannot-dispute', 'evidence-not-checked']
const ORIGIN = { url: 'https://gauge.example/', licence: 'CC0-1.0' }

interface Source {
  rain: string | null
  isLive: boolean
  isDown: boolean
  /** Whether the chain's endpoint fails to list the sold covers. */
  areCoversDown: boolean
  licence: string
  requests: number
}
const HEALTHY: Source = {
  rain: '31.5',
  isLive: false,
  isDown: false,
  areCoversDown: false,
  licence: ORIGIN.licence,
  requests: 0,
}

export type Watching = Awaited<ReturnType<typeof startWatching>>

/** The seventh operator's relayer, whose loops a test runs step by step, while five others anchor what they like. */
export async function startWatching(cluster: Network) {
  const { rpc, manifest, clock } = cluster
  const village = await sellVillageCover(cluster)
  const config = readRelayerConfig(cluster.layout.operator(6).config)
  config.peers = []
  config.chain.rpcUrls = [cluster.chain.url]
  config.sources = { 'village-rain': { ...ORIGIN, kind: 'pinned', path: 'rain.csv' } }
  const { account } = await openKey(config.operator)
  const operator = account.address.toLowerCase() as Hex // still hex
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  const token = { address: cluster.actions.asset, abi: testStablecoinAbi } as const
  const configVersion = await rpc.client.readContract({ ...registry, functionName: 'currentConfigVersion' })
  const source = { ...HEALTHY }
  let [nowMs, sequence] = [Date.now(), 0]
  const readBalance = () => rpc.client.readContract({ ...token, functionName: 'balanceOf', args: [operator] })

  const obtain: Obtain = async () => {
    source.requests++
    if (source.isDown) throw tryAgainError('source-unavailable', 'status 503')
    const bytes = new TextEncoder().encode(village.table(source.rain))
    const retrievedAt = formatUtcSeconds(await clock.nowSeconds())
    return [
      {
        url: ORIGIN.url,
        licence: source.licence,
        name: 'village-rain.csv',
        bytes,
        retrievedAt,
        obtained: source.isLive ? 'own-fetch' : 'own-copy',
      },
    ]
  }

  function open(changes: Partial<RelayerConfig> = {}) {
    const life = createLifecycle(log)
    const { signer } = operatorWithKey(1) // it signs no receipt here
    const time = { ...systemClock, nowMs: () => nowMs }
    const identity = { clock: time, random: Math.random, log, life, account, privateKey: account, signer, operator }
    const parts = openParts({ ...config, ...changes }, { obtain }, identity)
    const { sold } = parts.unpaid
    parts.unpaid.sold = (...args) =>
      source.areCoversDown ? Promise.reject(tryAgainError('covers-unknown', 'status 503')) : sold(...args)
    return { life, parts, loop: createDisputeLoop(parts) }
  }
  let relayer = open()

  return {
    rpc,
    manifest,
    clock,
    config,
    operator,
    source,
    village,
    asset: token.address,
    challengeSeconds: await rpc.client.readContract({ ...registry, functionName: 'challengeSeconds' }),
    /** Lets all disputes end, and starts a new relayer without tokens. */
    async reset() {
      await relayer.life.stop()
      rmSync(config.databaseFile)
      await clock.moveBy(40 * DAY)
      await rpc.send(honest, {
        ...token,
        functionName: 'transfer',
        args: [accounts.sponsor.address, await readBalance()],
      })
      Object.assign(source, HEALTHY)
      relayer = open()
    },
    async restart(changes?: Partial<RelayerConfig>) {
      await relayer.life.stop()
      relayer = open(changes)
    },
    /** Passes of a minute each. Three are enough to approve, to dispute, and to see that. */
    async pass(count = 3, beforeSending?: () => Promise<unknown>) {
      const { parts, loop } = relayer
      for (let n = 0; n < count; n++) {
        nowMs += 60_000
        await parts.registry.sync()
        await loop.step(new AbortController().signal)
        await beforeSending?.()
        for (let step = 0; step < 2; step++) await parts.sender.step()
      }
    },
    /** Day 1 is the cover's. A pack that is shown is in the relayer's archive. */
    async anchor({
      value = 0n,
      day = 1,
      seconds = DAY,
      eql = 1,
      isProvisional = false,
      isShown = false,
    }): Promise<Hex> {
      const aepRoot = keccak256(toHex(++sequence))
      const to = village.from + day * DAY
      const report = {
        feedId: village.feedId,
        aepRoot,
        value,
        from: to - seconds,
        to,
        sequence,
        eql,
        flags: Number(isProvisional),
      }
      await anchorReport(cluster, report, { signing: 5, configVersion })
      if (isShown) {
        relayer.parts.state.addReceived(report, nowMs)
        relayer.parts.state.archive(aepRoot, nowMs)
      }
      return aepRoot
    },
    rule: (aepId: Hex, ruling: 'void' | 'upheld') =>
      rpc.send(accounts.governor, { ...registry, functionName: 'rule', args: [aepId, ruling === 'upheld', zeroHash] }),
    fund: (bonds: number, to = operator) =>
      rpc.send(accounts.sponsor, { ...token, functionName: 'mint', args: [to, BigInt(bonds) * BOND] }),
    bondsLeft: async () => Number((await readBalance()) / BOND),
    holds: () => rpc.client.readContract({ ...registry, functionName: 'committeeHolds', args: [configVersion] }),
    states: (...aepIds: Hex[]) => Promise.all(aepIds.map(relayer.parts.registry.stateOf)),
    alarms: () =>
      Object.fromEntries(listAlarms().flatMap(({ code, message }) => (ALARMS.includes(code) ? [[code, message]] : []))),
    async stop() {
      await relayer.life.stop()
      await cluster.stop()
    },
  }
}
