/** What the demo, the tour and the whole story begin with: a new chain, its contracts, and seven operators with their services. */
import { existsSync } from 'node:fs'
import module from 'node:module'
import path from 'node:path'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { DAY } from '@nexus/kit/time'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { startCommandWorker, stopCommandWorker } from './command-worker.ts'
import { chainEvents } from './events.ts'
import { type RunLayout, runLayout } from './layout.ts'
import { lockFolder } from './lock.ts'
import { configureServices, deployNetwork, formCommittee } from './network.ts'
import { addOwnSources, type OwnSources } from './own-sources.ts'
import { rainSource, rainUntil } from './play/weather.ts'
import { choosePorts } from './ports.ts'
import type { Progress } from './progress.ts'
import { localRpc } from './rpc.ts'
import { CHALLENGE_SECONDS } from './scenario.ts'
import { chainProcess, clearRun, configureStack, previousRunOf, type Stack, type StackOptions } from './stack.ts'

/** The defaults of a public network, but for the draw of arbiters: the random beacon did not exist in the years of the story. */
const PARAMETERS = { challengeWindow: `${CHALLENGE_SECONDS} seconds`, draws: 'blocks', blockTime: '1 day' }

/** A run folder that this process has locked. */
export interface OpenRun {
  layout: RunLayout
  progress: Progress
  onStop(stop: () => Promise<void> | void): void
  /** Stops all parts, the last one first, and unlocks the folder. */
  stop(): Promise<void>
}

/** Locks the folder for `begin`. What it starts keeps running, unless it throws. */
export async function openRun<T>(folder: string, progress: Progress, begin: (run: OpenRun) => Promise<T>): Promise<T> {
  const stops: (() => Promise<void> | void)[] = [lockFolder(folder)]
  const stop = async () => {
    for (let next = stops.pop(); next; next = stops.pop()) await next()
  }
  try {
    return await begin({ layout: runLayout(folder), progress, onStop: next => void stops.push(next), stop })
  } catch (error) {
    await stop()
    throw error
  }
}

/** Replaces what the folder had. */
export async function startNetwork({ layout, progress, onStop }: OpenRun) {
  const hadRun = existsSync(layout.ports)
  clearRun(layout)
  progress.chapter('Set up a local chain and seven operators')
  if (hadRun) {
    const kept = path.relative(process.cwd(), previousRunOf(layout))
    await progress.step(`keep the last run in ${kept}, until the next one`, async () => {})
  }
  const ports = await choosePorts(layout)
  const { rpcUrl, process: chain } = chainProcess(layout, ports.chain)
  onStop(() => chain.stop())
  onStop(stopCommandWorker)
  await progress.step('start the chain', async say => {
    await Promise.all([chain.start(), startCommandWorker()])
    say(rpcUrl)
  })
  const rpc = localRpc(rpcUrl)
  const clock = chainClock(rpc.request)
  const manifest = await progress.step('deploy the contracts with `nexus deploy`', async () => {
    await clock.moveBy(DAY) // the command compares `blockTime` with the chain's blocks
    const deploying = deployNetwork({ rpc, layout }, PARAMETERS)
    return (await Promise.all([deploying, compileServices()]))[0]
  })
  const events = chainEvents(rpc, manifest)
  return { layout, catalogue: loadCatalogue(), ports, chain, rpcUrl, rpc, clock, manifest, events }
}
export type LocalNetwork = Awaited<ReturnType<typeof startNetwork>>

/** Loads the code of the services into Node's cache of compiled modules. Otherwise, on a fresh machine, nine processes compile it at once. */
async function compileServices(): Promise<void> {
  await Promise.all([
    import('@nexus/evidence/relayer/main'),
    import('@nexus/evidence/observatory/observatory'),
    import('@nexus/payout/keeper/main'),
  ])
  module.flushCompileCache()
}

export interface CommitteeOptions extends Pick<StackOptions, 'readings' | 'sources'> {
  /** The user's data sets. */
  ownSources?: OwnSources
}

/** Bonds the operators and configures all services. None has started yet. All read the rain of the playable season too. */
export async function setUpCommittee(
  { progress, onStop }: OpenRun,
  network: LocalNetwork,
  { readings, sources, ownSources }: CommitteeOptions,
): Promise<Stack> {
  const { layout, catalogue, ports, clock } = network
  const stack = await progress.step('form the committee: seven operators, of whom five must agree', async () => {
    const options = { layout, catalogue, readings, sources: { ...sources, ...rainSource(layout) } }
    await rainUntil(layout, await clock.nowSeconds())
    await formCommittee(network, ports)
    await configureServices(network, options, ports)
    return configureStack(options, network)
  })
  addOwnSources(layout, { ...rainSource(layout), ...ownSources })
  onStop(() => stack.stop())
  return stack
}

/**
 * Starts relayers, observatory and keeper.
 * @param meanwhile work that needs none of them. If either fails, the other ends first, so that nothing starts after a stop
 */
export async function startServices(stack: Stack, meanwhile?: () => Promise<unknown>): Promise<void> {
  const starts = [...stack.relayers, stack.observatory, stack.keeper].map(service => service.start())
  for (const result of await Promise.allSettled([...starts, meanwhile?.()]))
    if (result.status === 'rejected') throw result.reason
}
