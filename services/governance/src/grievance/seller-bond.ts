import { amountText, assetAt, parseStoredAmount } from '@nexus/actions/asset'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { respondentBondsAbi } from '@nexus/chain/abi/RespondentBonds'
import { approveCall } from '@nexus/chain/token'
import type { ParsedPool } from '@nexus/cover/onchain/pools/pool-file'
import { readOpening } from '@nexus/cover/onchain/pools/read'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { type Address, type Hex, isAddressEqual } from 'viem'
import { grievanceAssets, readGrievanceToken, viewBond } from './accounts.ts'
import { bondNeededUntil, readReportingDeadline } from './bond-for-buyers.ts'
import { canCommit, describeBond } from './bonds.ts'

/** As in RespondentBonds.sol. */
const MAX_COMMIT_SECONDS = 3_650 * 86_400

/**
 * Plans the calls that raise the bond of a pool's seller, and commit it until the buyers of every offer have had their time to complain.
 * Only the seller can commit, and only on contracts that know commitments. Buyers are told if it has not.
 * @throws NexusError `no-complaint-bond`
 */
export async function planPoolBond(
  network: Readable & SmallChainReader,
  { terms, offers, complaintBond }: ParsedPool,
  sender: Address,
): Promise<PlannedCall[]> {
  const raise = await planSellerBond(network, terms.manager, complaintBond)
  if (!network.manifest.grievance || !isAddressEqual(sender, terms.manager)) return raise
  // A pool that says "0" promises no bond, so it does not lock one that the seller has for other reasons.
  const { token } = await readGrievanceToken(network)
  if (complaintBond !== undefined && parseStoredAmount(complaintBond, token) === 0n) return raise
  const deadline = Math.max(
    ...offers.flatMap(({ parts }) => parts.map(({ to, product }) => to + product.reportSeconds)),
  )
  return [...raise, ...(await planCommitment(network, sender, deadline))]
}

/** Plans the commitment of a manager who consents to a pool. There is no call if it has no bond. */
export async function planConsentBond(
  network: Readable & SmallChainReader,
  poolId: Hex,
  manager: Address,
): Promise<PlannedCall[]> {
  if (!network.manifest.grievance) return []
  if ((await withChainErrors(() => viewBond(network, manager))).bondAssets === 0n) return []
  const { terms } = await readOpening(network, poolId)
  const deadlines = await Promise.all(terms.offers.map(offer => readReportingDeadline(network, offer)))
  return planCommitment(network, manager, Math.max(...deadlines))
}

async function planCommitment(
  network: Readable & SmallChainReader,
  seller: Address,
  reportingEndsAt: number,
): Promise<PlannedCall[]> {
  const { grievance } = network.manifest
  if (!grievance || !(await canCommit(network))) return []
  const [bond, { timestamp }] = await withChainErrors(() =>
    Promise.all([describeBond(network, seller), network.client.getBlock()]),
  )
  const until = Math.min(bondNeededUntil(reportingEndsAt), Number(timestamp) + MAX_COMMIT_SECONDS)
  if (until <= (bond.committedUntil ?? timestamp)) return []
  const label = `commit your bond until ${formatUtcSeconds(until)}`
  return [{ label, address: grievance.respondents, abi: respondentBondsAbi, functionName: 'commit', args: [until] }]
}

/**
 * Plans the calls that raise a seller's bond. Upheld complaints are paid from it first, never from a pool. The sender pays what is missing.
 * @param wanted the pool's `complaintBond`
 * @throws NexusError `no-complaint-bond` if the seller has no bond and the pool names none
 */
export async function planSellerBond(
  network: Readable & SmallChainReader,
  manager: Address,
  wanted: string | undefined,
): Promise<PlannedCall[]> {
  const { grievance } = network.manifest
  if (!grievance) return []
  const [{ asset, spender }, { bondAssets }] = await withChainErrors(() =>
    Promise.all([grievanceAssets(network), viewBond(network, manager)]),
  )
  if (wanted === undefined && bondAssets === 0n)
    throw inputError(
      'no-complaint-bond',
      `${manager} has no bond, so it would pay nothing for a complaint that it loses: add "complaintBond": "500 nxUSD" to the pool. With "0", buyers are told that there is none`,
      { manager },
    )
  const token = await assetAt(network, asset)
  const missing = wanted === undefined ? 0n : parseStoredAmount(wanted, token) - bondAssets
  if (missing <= 0n) return []
  return [
    {
      label: `approve ${amountText(missing, token)} for the bond`,
      ...approveCall(asset, spender, missing),
    },
    {
      label: `bond ${amountText(missing, token)} for complaints about these covers; it belongs to ${manager}`,
      address: grievance.respondents,
      abi: respondentBondsAbi,
      functionName: 'bondFor',
      args: [manager, missing],
      afterOthers: true,
    },
  ]
}
