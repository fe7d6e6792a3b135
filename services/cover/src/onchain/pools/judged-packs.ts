/** Adds to the packs of a history what decides whether they count: their anchors, and proofs that they are false. */

import { createClientReader } from '@nexus/actions/client-reader'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import { type AnchorState, anchorStateOf } from '@nexus/chain/states'
import { ReportFlag } from '@nexus/kit/report'
import { readEvents } from '@nexus/runtime/events/read'
import { readPackTimeline } from '@nexus/runtime/pools/evidence'
import { type ListedPack, REPLACE_SECONDS, toPackFacts } from '@nexus/runtime/pools/rules'
import { type Address, getAbiItem, type Hex, zeroAddress } from 'viem'
import type { ReadingWithin } from '../evidence.ts'
import type { WindowPack } from './packs.ts'

type JudgedPack = ListedPack & { state: AnchorState }

/** Up to this many packs, asking for each takes fewer requests than the events. */
const MAX_ASKED = 2

export interface PackSource {
  network: Readable
  /** Whose proofs make evidence false; the zero address if none do. */
  bonds: Address
  /** Unix seconds. */
  now: number
}

/**
 * A season can have hundreds of packs. Those that nobody has challenged are still as they were anchored, so only the others are asked for.
 * @param anchored the readings of the feed whose quality is at least `minEql`
 */
export async function judgePacks(
  source: PackSource,
  packs: readonly WindowPack[],
  { anchored, minEql }: { anchored: readonly ReadingWithin[]; minEql: number },
): Promise<(JudgedPack & WindowPack)[]> {
  const isChallenged = packs.length > MAX_ASKED ? await readChallenges(source, packs) : () => true
  const byId = new Map(anchored.map(one => [one.aepId, one]))
  return Promise.all(
    packs.map(pack => {
      const known = byId.get(pack.aepId)
      if (!known || isChallenged(known)) return askPack(source, pack)
      const state = source.now >= known.finalAt ? 'final' : 'anchored'
      const flags = known.isProvisional ? ReportFlag.provisional : 0
      const facts = toPackFacts({ eql: minEql, flags, finalAt: known.finalAt }, state, null)
      return { ...pack, ...facts, value: known.value, state } as const
    }),
  )
}

const challengeEvents = [
  getAbiItem({ abi: windowRegistryAbi, name: 'AepDisputed' }),
  getAbiItem({ abi: windowRegistryAbi, name: 'AepVoided' }),
  getAbiItem({ abi: windowRegistryAbi, name: 'CommitteeHeld' }),
  getAbiItem({ abi: windowRegistryAbi, name: 'CommitteeDiscredited' }),
] as const

/** @returns whether a dispute, hold or proof may have reached one of these packs */
async function readChallenges({ network: { client, manifest }, bonds }: PackSource, packs: readonly WindowPack[]) {
  const range = { fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  const [events, proofs] = await withChainErrors(() =>
    Promise.all([
      readEvents(client, { ...range, address: manifest.registry, abi: challengeEvents }),
      bonds === zeroAddress
        ? []
        : readEvents(client, { ...range, address: bonds, abi: evidenceBondsAbi, eventName: 'EvidenceProvedFalse' }),
    ]),
  )
  const named = new Set([...events, ...proofs].flatMap(({ args }) => ('aepId' in args ? args.aepId : [])))
  // A dispute holds its whole window.
  const windowEnds = new Set(packs.filter(({ aepId }) => named.has(aepId)).map(({ to }) => to))
  const holds = events.flatMap(event => (event.eventName === 'CommitteeHeld' ? event.args : []))
  const discreditedIn = events.findLast(({ eventName }) => eventName === 'CommitteeDiscredited')?.blockNumber ?? -1n
  return ({ to, finalAt, blockNumber }: ReadingWithin): boolean =>
    windowEnds.has(to) ||
    blockNumber <= discreditedIn ||
    holds.some(({ heldFrom, heldUntil }) => heldFrom < finalAt && to < heldUntil)
}

function askPack({ network, bonds }: PackSource, pack: WindowPack): Promise<JudgedPack & WindowPack> {
  const { client, manifest } = network
  const args = [pack.aepId] as const
  return withChainErrors(async () => {
    const [[anchor, state], replaceBy] = await Promise.all([
      client.readContract({ address: manifest.registry, abi: windowRegistryAbi, functionName: 'anchorOf', args }),
      bonds === zeroAddress ? null : readReplaceBy(network, bonds, pack.aepId),
    ])
    const name = anchorStateOf(state)
    if (name === 'none') throw new Error(`${pack.aepId} is listed and not anchored`)
    const timeline = await readPackTimeline(createClientReader(client), manifest.registry, pack.aepId, name)
    return { ...pack, ...toPackFacts(anchor, name, replaceBy, timeline), value: anchor.value, state: name }
  })
}

async function readReplaceBy({ client }: Readable, address: Address, aepId: Hex): Promise<number | null> {
  const bonds = { address, abi: evidenceBondsAbi } as const
  const configVersion = await client.readContract({ ...bonds, functionName: 'falseBy', args: [aepId] })
  if (configVersion === 0) return null
  const [closesAt, liabilitySeconds] = await Promise.all([
    client.readContract({ ...bonds, functionName: 'closesAt', args: [configVersion] }),
    client.readContract({ ...bonds, functionName: 'liabilitySeconds' }),
  ])
  return Number(closesAt) + REPLACE_SECONDS - liabilitySeconds
}
