import { type Asset, assetAt, parseStoredAmount } from '@nexus/actions/asset'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { describeOffer, type OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import { parseCoverId } from '@nexus/cover/onchain/pools/ids'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { type Delegation, managerAbi } from '@nexus/governance/agents/delegation'
import { manager } from '@nexus/governance/agents/enforcers'
import {
  type Mandate,
  parseMandate,
  requireSigned,
  requireUnchanged,
  type SignedMandate,
} from '@nexus/governance/agents/mandate'
import { asOwner, purseOf } from '@nexus/governance/agents/purse'
import { answersWith, purchasesWith } from '@nexus/governance/agents/used'
import type { Call } from '@nexus/governance/class-table'
import { inputError } from '@nexus/kit/errors'
import { type Address, type Hex, isAddressEqual, parseAbi } from 'viem'
import type { PrivateKeyAccount } from 'viem/accounts'
import { offerLine, unlistedAssetText } from '../pool/text.ts'
import { readJson } from '../shared/files.ts'
import type { CommandNetwork } from '../shared/network.ts'
import type { Deps, PlannedCall } from '../shared/write.ts'

/** As OpenZeppelin's tokens refuse. */
const tokenErrors = parseAbi([
  'error ERC20InsufficientAllowance(address spender, uint256 allowance, uint256 needed)',
  'error ERC20InsufficientBalance(address sender, uint256 balance, uint256 needed)',
])

/** All that can speak when a purse is used. */
export const purseAbi = [...coverPoolsAbi, ...managerAbi, ...tokenErrors]

export const purseSettings = { abi: purseAbi, requires: coverPoolsOf }

/** The log of a mandate stands beside it. */
export const episodesOf = (file: string): string => `${file.replace(/\.json$/i, '')}-episodes.jsonl`

export const readSigned = async (file: string): Promise<SignedMandate> =>
  requireUnchanged(requireSigned(parseMandate(await readJson(file))))

export const purseIn = ({ signed, agent }: SignedMandate): Address => purseOf(signed.owner, agent.account)

/** @throws NexusError `not-owner` */
export function requireOwner({ account }: Deps, { signed }: SignedMandate): PrivateKeyAccount {
  if (isAddressEqual(account.address, signed.owner)) return account as PrivateKeyAccount // `signerOf` gives no other
  throw inputError('not-owner', `only ${signed.owner}, who signed this mandate, can do this: use its key`)
}

/** A call that the purse makes for its owner. */
export async function ownerCall(
  deps: Deps,
  purse: Address,
  label: string,
  calls: readonly Call[],
  right?: Delegation,
): Promise<PlannedCall> {
  const { chainId } = deps.network.manifest
  const args = await asOwner(chainId, deps.account as PrivateKeyAccount, purse, calls, right)
  return { label, address: manager, abi: managerAbi, functionName: 'redeemDelegations', args }
}

export const purchasesOf = (network: CommandNetwork, mandate: SignedMandate) =>
  purchasesWith(network, purseIn(mandate), mandate.agent.account)

export const answersOf = (network: CommandNetwork, mandate: SignedMandate) =>
  answersWith(network, purseIn(mandate), mandate.signed.owner)

export interface Insured {
  offer: OfferDescription
  asset: Asset
  /** The subject of the cover, in words made from the chain. */
  words: string
}

export async function insuredBy(network: CommandNetwork, cover: Hex): Promise<Insured> {
  const offer = await describeOffer(network, parseCoverId(cover))
  const { pool } = offer
  return {
    offer,
    asset: pool.asset,
    words: pool.isAssetListed ? offerLine(offer) : `${offerLine(offer)}; ${unlistedAssetText(pool)}`,
  }
}

export const totalOf = ({ total }: Mandate, asset: Asset): bigint =>
  total === undefined ? 0n : parseStoredAmount(total, asset)

/** The token of a mandate. One that buys nothing has any. @throws NexusError `several-assets` */
export async function assetIn(network: CommandNetwork, covers: readonly { asset: Asset }[]): Promise<Asset> {
  const [first, ...others] = covers.map(({ asset }) => asset)
  const [any] = Object.values(network.manifest.assets)
  if (!first && any) return assetAt(network, any)
  if (first && others.every(({ address }) => isAddressEqual(address, first.address))) return first
  throw inputError('several-assets', 'the covers of a mandate must be of one token: write a mandate for each')
}
