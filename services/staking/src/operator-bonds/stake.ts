/** The bonds of one operator or payer, and what can be done with each. */

import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { hasEvidenceBonds } from '@nexus/chain/frozen'
import type { Message } from '@nexus/kit/message'
import type { Address } from 'viem'
import { readBondsFree } from './free-at.ts'
import { type BondLedger, type LedgerBond, listNotices, NO_END } from './ledger.ts'
import { readBondTerms, requireBonds } from './terms.ts'

/** Times are unix seconds. */
export interface Stake extends LedgerBond {
  /** Null while its committee has no end, and for a bond that is lost or returned. */
  freeAt: number | null
  /** Why that is later than usual. */
  kept: Message | null
  /** After notice: from when anyone can close its committee. */
  endsBy: number | null
}

/** Oldest first. Bonds of one committee share their requests. */
export async function listStakes(network: Readable, ledger: BondLedger, account: Address): Promise<Stake[]> {
  const own = ledger.bonds.filter(({ operator, payer }) => operator === account || payer === account)
  const versions = new Set(own.flatMap(({ state, version }) => (state === 'posted' && version) || []))
  const frees = new Map(
    await Promise.all([...versions].map(async version => [version, await readFree(network, version)] as const)),
  )
  const notices = listNotices(network, ledger)
  return Promise.all(
    own.map(async (bond): Promise<Stake> => {
      if (bond.state !== 'posted') return { ...bond, freeAt: null, kept: null, endsBy: null }
      const free = bond.version === undefined ? undefined : frees.get(bond.version)
      const ownFreeAt = free && hasEvidenceBonds(network.manifest) ? 0 : await readOwnFreeAt(network, bond)
      const freeAt = free ? Math.min(free.freeAt, ownFreeAt || NO_END) : ownFreeAt
      const endsBy = notices.find(({ committeeId }) => committeeId === bond.committeeId)?.endsBy ?? null
      return { ...bond, freeAt: freeAt < NO_END ? freeAt : null, kept: free?.kept ?? null, endsBy }
    }),
  )
}

async function readFree(network: Readable, version: number) {
  if (hasEvidenceBonds(network.manifest)) return readBondsFree(network, requireBonds(network).address, version)
  const [{ liabilitySeconds }, [, , , activeUntil]] = await Promise.all([
    readBondTerms(network),
    withChainErrors(() =>
      network.client.readContract({
        address: network.manifest.registry,
        abi: evidenceRegistryAbi,
        functionName: 'configuration',
        args: [version],
      }),
    ),
  ])
  return { freeAt: activeUntil + liabilitySeconds, kept: null }
}

/** Of a bond without a committee, or after notice in the frozen OperatorBonds. */
async function readOwnFreeAt(network: Readable, { committeeId, operator }: LedgerBond): Promise<number> {
  const call = { ...requireBonds(network), functionName: 'bondOf', args: [committeeId, operator] } as const
  return (await withChainErrors(() => network.client.readContract(call))).freeAt
}

/** The fields of `staking.leave` that name this bond. */
export const toLeaveInput = ({ operator, version, committeeId }: LedgerBond) => ({
  operator,
  committee: `${version ?? ''}`,
  unannounced: `${version === undefined}`,
  committeeId: version === undefined ? committeeId : '',
})
