import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { type Message, messageText } from '@nexus/kit/message'
import { DAY } from '@nexus/kit/time'
import type { Address } from 'viem'
import { say } from './messages.ts'

/** As in EvidenceBonds: what a pending hearing or finding adds. */
const MAX_KEPT_SECONDS = 60 * DAY

/** Times are unix seconds. */
export interface BondsFree {
  /** When the committee was closed, or its successor starts. */
  endsAt: number
  freeAt: number
  /** Why that is later than one liability after the end, as a clause. Null if it is not. */
  kept: Message | null
  /** The same in English. */
  keptBecause: string | null
}

/** When a committee's bonds in EvidenceBonds are free. Contracts of earlier releases keep none beyond the liability. */
export async function readBondsFree(
  { client, manifest }: Pick<Readable, 'client' | 'manifest'>,
  address: Address,
  configVersion: number,
): Promise<BondsFree> {
  const bonds = { address, abi: evidenceBondsAbi } as const
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  const args = [configVersion] as const
  const [free, { closedAt }, liabilitySeconds, [, , , activeUntil], liable] = await withChainErrors(() =>
    Promise.all([
      client.readContract({ ...bonds, functionName: 'freeAt', args }),
      client.readContract({ ...bonds, functionName: 'accountOf', args }),
      client.readContract({ ...bonds, functionName: 'liabilitySeconds' }),
      client.readContract({ ...registry, functionName: 'configuration', args }),
      unlessRefused(() => client.readContract({ ...bonds, functionName: 'liableUntil', args })),
    ]),
  )
  const freeAt = Number(free)
  const endsAt = closedAt === 0 ? activeUntil : Math.min(activeUntil, closedAt)
  const liableUntil = 'value' in liable ? Number(liable.value) : freeAt
  const hasEnd = endsAt < 2 ** 40 - 1
  const kept = hasEnd ? explainKept(freeAt, liableUntil, endsAt + liabilitySeconds) : null
  return { endsAt, freeAt, kept, keptBecause: kept && messageText(kept) }
}

function explainKept(freeAt: number, liableUntil: number, plainEnd: number): Message | null {
  if (freeAt >= liableUntil + MAX_KEPT_SECONDS) return say('keptForHearing', { time: { at: liableUntil } })
  if (freeAt > liableUntil) return say('keptForFault')
  return liableUntil > plainEnd ? say('keptForDispute') : null
}
