import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { blockTimes } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { replayAnchors } from '@nexus/runtime/evidence-registry/anchor-replay'
import type { Blocks, Chain } from './facts.ts'

/** The registry's events up to the last block, and the state of each pack then. */
export async function readPastAnchors(chain: Chain, { last }: Blocks) {
  const { client, manifest } = chain
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  const [events, challengeSeconds] = await Promise.all([
    readEvents(client, {
      ...registry,
      fromBlock: BigInt(manifest.deployedAtBlock),
      toBlock: last.number,
      strict: true,
    }),
    client.readContract({ ...registry, functionName: 'challengeSeconds' }),
  ])
  const anchors = await replayAnchors(events, {
    challengeSeconds,
    now: Number(last.timestamp),
    blockTime: blockTimes(chain),
  })
  return { events, anchors }
}
