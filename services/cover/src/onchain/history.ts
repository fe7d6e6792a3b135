import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import { anchorStateOf } from '@nexus/chain/states'
import { tryAgainError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events'
import { historyHash } from '../terms/covers/counted.ts'
import type { AnchoredPack, RegistryClock } from '../terms/covers/expected.ts'
import type { Terms } from '../terms/terms.ts'
import { type Readable, reading } from './reading.ts'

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
  const [events, expected] = await reading(() =>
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
      const [anchor, state] = await reading(() =>
        client.readContract({ ...registry, functionName: 'anchorOf', args: [pack.aepId] }),
      )
      const { value, eql, flags, finalAt } = anchor
      const name = anchorStateOf(state)
      if (name === 'none') throw new Error(`${pack.aepId} is listed and not anchored`)
      return { ...pack, value, eql, flags, finalAt, state: name }
    }),
  )
}
