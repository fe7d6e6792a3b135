import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import { anchorStateOf } from '@nexus/chain/states'
import { tryAgainError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events/read'
import { historyHash } from '../terms/covers/counted.ts'
import type { AnchoredPack, RegistryClock } from '../terms/covers/expected.ts'
import type { Terms } from '../terms/terms.ts'

/** The registry's time, which stands still during a pause. */
export async function readClock({ client, manifest }: Readable): Promise<RegistryClock & { challengeSeconds: number }> {
  const registry = { address: manifest.registry, abi: windowRegistryAbi } as const
  const [pausedUntil, pausedSeconds, challengeSeconds, block] = await Promise.all([
    client.readContract({ ...registry, functionName: 'pausedUntil' }),
    client.readContract({ ...registry, functionName: 'pausedSeconds' }),
    client.readContract({ ...registry, functionName: 'challengeSeconds' }),
    client.getBlock(),
  ])
  const now = Number(block.timestamp)
  return { now, runningTime: now - pausedSeconds, pausedUntil, challengeSeconds }
}

/** All packs of a window, in order, as the registry's events list them. @throws NexusError `history-incomplete` */
export async function readHistory(
  { client, manifest }: Readable,
  { feedId, from, to }: Pick<Terms, 'feedId' | 'from' | 'to'>,
): Promise<AnchoredPack[]> {
  const registry = { address: manifest.registry, abi: windowRegistryAbi } as const
  const [events, expected] = await withChainErrors(() =>
    Promise.all([
      readEvents(client, {
        ...registry,
        eventName: 'PackListed',
        args: { feedId, from, to },
        strict: true,
        fromBlock: BigInt(manifest.deployedAtBlock),
      }),
      client.readContract({ ...registry, functionName: 'historyOf', args: [feedId, from, to] }),
    ]),
  )
  const listed = events.map(({ args: { aepId, listedAt } }) => ({ aepId, listedAt }))
  if (historyHash(listed) !== expected)
    throw tryAgainError(
      'history-incomplete',
      `the chain's events do not list all evidence of the window from ${from} to ${to}: try again, or use another RPC endpoint`,
      { feedId, from, to, events: listed.length },
    )
  return Promise.all(
    listed.map(async pack => {
      const [anchor, state] = await withChainErrors(() =>
        client.readContract({ ...registry, functionName: 'anchorOf', args: [pack.aepId] }),
      )
      const { value, eql, flags, finalAt } = anchor
      const name = anchorStateOf(state)
      if (name === 'none') throw new Error(`${pack.aepId} is listed and not anchored`)
      return { ...pack, value, eql, flags, finalAt, state: name }
    }),
  )
}

/** The registry's `pausedSeconds()` in a past block. It is computed from events, so the node need not keep old state. */
export function readPausedSeconds({ client, manifest }: Readable, blockNumber: bigint): Promise<number> {
  const range = {
    address: manifest.registry,
    abi: windowRegistryAbi,
    fromBlock: BigInt(manifest.deployedAtBlock),
    toBlock: blockNumber,
    strict: true,
  } as const
  const readTime = async (blockNumber: bigint) => Number((await client.getBlock({ blockNumber })).timestamp)
  return withChainErrors(async () => {
    const names = ['Paused', 'PauseExtended', 'Stopped'] as const
    const events = (await Promise.all(names.map(eventName => readEvents(client, { ...range, eventName })))).flat()
    events.sort((a, b) => Number(a.blockNumber - b.blockNumber) || a.logIndex - b.logIndex)
    const times = await Promise.all([...events.map(event => event.blockNumber), blockNumber].map(readTime))
    // Each event announces a new end, and replaces the announcement before it.
    return events.reduce(
      (sum, { args }, n) => sum + Math.max(0, Math.min(args.until, times[n + 1] ?? 0) - (times[n] ?? 0)),
      0,
    )
  })
}
