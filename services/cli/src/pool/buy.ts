/** What `nexus pool buy` shows before it sends. As released, it only warns of a cover that will not be measured. */
import { type Asset, amountText, parseAmount } from '@nexus/cover/onchain/asset'
import { findInsuredMembers } from '@nexus/cover/onchain/pools/insured-members'
import { readMembers } from '@nexus/cover/onchain/pools/members-table'
import { assetOfPool } from '@nexus/cover/onchain/pools/read'
import { readSeller } from '@nexus/cover/onchain/pools/seller'
import { refusalAsInputError } from '@nexus/evidence/packs/refusal'
import { sellerBondText } from '@nexus/governance/grievance/bond-for-buyers'
import { inputError } from '@nexus/kit/errors'
import { prepareGroupPurchase, preparePurchase } from '@nexus/lib/purchase'
import type { Address, Hex } from 'viem'
import { openList } from '../distribution/claims.ts'
import { readBytes } from '../shared/files.ts'
import { rows } from '../shared/output.ts'
import type { Deps, Plan } from '../shared/write.ts'
import { withAmountHints } from './hints.ts'
import { findingWarnings, measurementAdvice } from './measurement-text.ts'
import { sending } from './plans.ts'
import { NO_SELLER } from './terms-text.ts'

const MAX_TABLE_BYTES = 16 * 1024 * 1024

interface Purchase {
  offer: number
  amount?: string | undefined
  holder?: Address | undefined
  /** The file of a list of households. */
  list?: string | undefined
  /** The file of a table of members. */
  members?: string | undefined
  sheet?: string | undefined
  beyondBonds?: boolean | undefined
}

export async function planBuy(deps: Deps, poolId: Hex, purchase: Purchase): Promise<Plan> {
  const { network } = deps
  const { members } = purchase
  const { insured, prepared, warnings } =
    members === undefined ? await forHolder(deps, poolId, purchase) : await forMembers(deps, poolId, purchase, members)
  const { calls, coverId, asset, sumInsuredAssets, priceAssets, subsidyAssets, sellerBond, findings } = prepared
  const seller = sellerBond?.seller ?? (await readSeller(network, poolId))
  const measurements = [prepared.measurement]
  const table = rows(`Insure ${amountText(sumInsuredAssets, asset)} for ${insured}`, [
    ['you pay', amountText(priceAssets, asset)],
    ...(subsidyAssets > 0n ? [['the sponsor pays', amountText(subsidyAssets, asset)] as const] : []),
    ['cover', coverId],
    ...(seller ? [] : [['seller', NO_SELLER] as const]),
    ...(sellerBond ? [["seller's bond", sellerBondText(sellerBond)] as const] : []),
  ])
  const text = [table, ...warnings, ...findingWarnings(findings), ...measurementAdvice(measurements, 'buy')].join('\n')
  const effects = { assets: priceAssets, subsidyAssets, sumInsuredAssets, coverId, measurements, findings, sellerBond }
  return { calls, effects, text }
}

async function forHolder(deps: Deps, poolId: Hex, { offer, amount, holder, list, beyondBonds }: Purchase) {
  if (amount === undefined)
    throw inputError('usage', 'the sum insured is missing: give --amount, such as --amount "1000 nxUSD"')
  const listTerms = list === undefined ? undefined : (await openList(list)).terms
  const asset = await assetOfPool(deps.network, poolId)
  const sumInsuredAssets = parseAmount(amount, asset)
  const parameters = { ...sending(deps), poolId, offer, sumInsuredAssets, holder, beyondBonds, allowUnmeasured: true }
  const prepared = await withAmountHints(asset, () => preparePurchase(deps.network.client, parameters, listTerms), list)
  return { insured: prepared.holder, prepared, warnings: [] }
}

async function forMembers(
  deps: Deps,
  poolId: Hex,
  { offer, amount, list, sheet, beyondBonds }: Purchase,
  file: string,
) {
  if (list !== undefined) throw inputError('usage', 'give either --members or --list')
  const asset = await assetOfPool(deps.network, poolId)
  const members = await readMembersFile(file, asset, amount, sheet)
  const parameters = { ...sending(deps), poolId, offer, members, beyondBonds, allowUnmeasured: true }
  const prepared = await withAmountHints(asset, () => prepareGroupPurchase(deps.network.client, parameters), file)
  const holders = await findInsuredMembers(deps.network, prepared.coverId, members)
  const warning = `Warning: members who already hold this cover: ${holders.length} of ${members.length}, such as ${holders[0]}. This purchase adds to their sums. If ${file} is a corrected table, keep only what is missing`
  const warnings = holders.length > 0 ? [warning] : []
  return { insured: members.length === 1 ? '1 member' : `${members.length} members together`, prepared, warnings }
}

/** @param each the sum insured of every member */
async function readMembersFile(file: string, asset: Asset, each: string | undefined, sheet: string | undefined) {
  const eachAssets = each === undefined ? undefined : parseAmount(each, asset)
  const bytes = await readBytes(file, MAX_TABLE_BYTES)
  try {
    return readMembers(bytes, asset, eachAssets, { sheet })
  } catch (error) {
    throw refusalAsInputError(error, { file })
  }
}
