/** Adds to the packs of a history what decides whether they count: their anchors, and proofs that they are false. */
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import { type AnchorState, anchorStateOf } from '@nexus/chain/states'
import { ReportFlag } from '@nexus/kit/report'
import { readEvents } from '@nexus/runtime/events'
import { type ListedPack, REPLACE_SECONDS, toPackFacts } from '@nexus/runtime/pools/rules'
import { type Address, type Hex, zeroAddress } from 'viem'
import type { ReadingWithin } from '../evidence.ts'
import { type Readable, reading } from '../reading.ts'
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
  const challenged = packs.length > MAX_ASKED ? await readChallenged(source) : null
  const byId = new Map(anchored.map(one => [one.aepId, one]))
  return Promise.all(
    packs.map(pack => {
      const known = challenged?.has(pack.aepId) === false && byId.get(pack.aepId)
      if (!known) return askPack(source, pack)
      const state = source.now >= known.finalAt ? 'final' : 'anchored'
      const flags = known.isProvisional ? ReportFlag.provisional : 0
      const facts = toPackFacts({ eql: minEql, flags, finalAt: known.finalAt }, state, null)
      return { ...pack, ...facts, value: known.value, state } as const
    }),
  )
}

/** The packs that were ever disputed, voided or proved false. */
async function readChallenged({ network: { client, manifest }, bonds }: PackSource): Promise<Set<Hex>> {
  const range = { fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  const registry = { ...range, address: manifest.registry, abi: windowRegistryAbi } as const
  const events = await reading(() =>
    Promise.all([
      readEvents(client, { ...registry, eventName: 'AepDisputed' }),
      readEvents(client, { ...registry, eventName: 'AepVoided' }),
      bonds === zeroAddress
        ? []
        : readEvents(client, { ...range, address: bonds, abi: evidenceBondsAbi, eventName: 'EvidenceProvedFalse' }),
    ]),
  )
  return new Set(events.flat().map(({ args }) => args.aepId))
}

function askPack({ network, bonds }: PackSource, pack: WindowPack): Promise<JudgedPack & WindowPack> {
  const { client, manifest } = network
  const args = [pack.aepId] as const
  return reading(async () => {
    const [[anchor, state], replaceBy] = await Promise.all([
      client.readContract({ address: manifest.registry, abi: windowRegistryAbi, functionName: 'anchorOf', args }),
      bonds === zeroAddress ? null : readReplaceBy(network, bonds, pack.aepId),
    ])
    const name = anchorStateOf(state)
    if (name === 'none') throw new Error(`${pack.aepId} is listed and not anchored`)
    return { ...pack, ...toPackFacts(anchor, name, replaceBy), value: anchor.value, state: name }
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
