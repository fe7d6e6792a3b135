/** What becomes of the bonds that a committee has lost, in EvidenceBonds. */

import { type Readable, withChainErrors } from '@nexus/actions/reading'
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

/** The versions of the committees that have lost a bond, oldest first. */
export const listSlashedVersions = ({ manifest }: Pick<Readable, 'manifest'>, { bonds }: BondLedger): number[] =>
  hasEvidenceBonds(manifest)
    ? [...new Set(bonds.flatMap(({ state, version }) => (state === 'slashed' && version) || []))]
    : []

export async function readSlashing(network: Readable, { events }: BondLedger, version: number): Promise<Slashing> {
  const contract = { ...requireBonds(network), args: [version] } as const
  const [account, closesAt, freeAt] = await withChainErrors(() =>
    Promise.all([
      network.client.readContract({ ...contract, functionName: 'accountOf' }),
      network.client.readContract({ ...contract, functionName: 'closesAt' }),
      network.client.readContract({ ...contract, functionName: 'freeAt' }),
    ]),
  )
  const divisions = events.flatMap(({ eventName, args }) => (eventName === 'BondsDivided' ? args : []))
  const toTime = (seconds: number) => (seconds < NO_END ? seconds : null)
  return {
    version,
    lostBonds: account.lostBonds,
    closesAt: toTime(Number(closesAt)),
    dividesAt: toTime(Math.max(Number(closesAt), Number(freeAt))),
    parts: divisions.find(({ configVersion }) => configVersion === version) ?? null,
    isCommonsPaid: account.isRestPaid,
  }
}

/** One for each committee that has lost a bond, oldest first. */
export const listSlashings = async (network: Readable, ledger: BondLedger): Promise<Slashing[]> =>
  Promise.all(listSlashedVersions(network, ledger).map(version => readSlashing(network, ledger, version)))

/** Whether `staking.divide` has anything to do now. */
export const isDivisionDue = ({ parts, dividesAt, isCommonsPaid }: Slashing, now: number): boolean =>
  parts ? parts.commonsAssets > 0n && !isCommonsPaid : dividesAt !== null && now >= dividesAt
