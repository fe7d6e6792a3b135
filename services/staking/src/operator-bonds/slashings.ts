/** What becomes of the bonds that a committee has lost, in EvidenceBonds. */

import { type Readable, reading } from '@nexus/actions/reading'
import { hasEvidenceBonds } from '@nexus/chain/frozen'
import { type BondLedger, NO_END } from './ledger.ts'
import { requireBonds } from './terms.ts'

/** Times are unix seconds, and null while the committee has no end. */
export interface Slashing {
  version: number
  lostBonds: number
  /** Losses can be reported until then. */
  closesAt: number | null
  dividesAt: number | null
  /** Null until the bonds are divided. */
  parts: { coverAssets: bigint; poolAssets: bigint; commonsAssets: bigint } | null
  isCommonsPaid: boolean
}

/** One for each committee that has lost a bond, oldest first. */
export async function listSlashings(network: Readable, { bonds, events }: BondLedger): Promise<Slashing[]> {
  if (!hasEvidenceBonds(network.manifest)) return []
  const versions = new Set(bonds.flatMap(({ state, version }) => (state === 'slashed' && version) || []))
  const divisions = events.flatMap(({ eventName, args }) => (eventName === 'BondsDivided' ? args : []))
  const toTime = (seconds: number) => (seconds < NO_END ? seconds : null)
  const slashings = [...versions].map(async (version): Promise<Slashing> => {
    const contract = { ...requireBonds(network), args: [version] } as const
    const [account, closesAt, freeAt] = await Promise.all([
      network.client.readContract({ ...contract, functionName: 'accountOf' }),
      network.client.readContract({ ...contract, functionName: 'closesAt' }),
      network.client.readContract({ ...contract, functionName: 'freeAt' }),
    ])
    return {
      version,
      lostBonds: account.lostBonds,
      closesAt: toTime(Number(closesAt)),
      dividesAt: toTime(Math.max(Number(closesAt), Number(freeAt))),
      parts: divisions.find(({ configVersion }) => configVersion === version) ?? null,
      isCommonsPaid: account.isRestPaid,
    }
  })
  return reading(() => Promise.all(slashings))
}

/** Whether `staking.divide` has anything to do now. */
export const isDivisionDue = ({ parts, dividesAt, isCommonsPaid }: Slashing, now: number): boolean =>
  parts ? parts.commonsAssets > 0n && !isCommonsPaid : dividesAt !== null && now >= dividesAt
