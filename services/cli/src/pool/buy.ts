/** What `nexus pool buy` shows before it sends. */
import { type Asset, amountText, parseAmount } from '@nexus/actions/asset'
import { readBacking } from '@nexus/cover/onchain/pools/backing'
import { backingText } from '@nexus/cover/onchain/pools/backing-text'
import { describeOffer } from '@nexus/cover/onchain/pools/describe-offer'
import { readEarlyEnd } from '@nexus/cover/onchain/pools/end'
import type { Member, MembersStanding } from '@nexus/cover/onchain/pools/insured-members'
import { readMembers } from '@nexus/cover/onchain/pools/members-table'
import { ONLY_PHONES, sellByPhoneCommand } from '@nexus/cover/onchain/pools/phone-members'
import { assetOfPool, coverIdOf } from '@nexus/cover/onchain/pools/read'
import { readSeller } from '@nexus/cover/onchain/pools/read-seller'
import { refusalAsInputError } from '@nexus/evidence/packs/refusal'
import { sellerBondText } from '@nexus/governance/grievance/bond-for-buyers'
import { inputError, NexusError } from '@nexus/kit/errors'
import { Refusal } from '@nexus/kit/refusal'
import type { ListOptions } from '@nexus/kit/tables/list'
import { formatUtcSeconds } from '@nexus/kit/time'
import { prepareGroupPurchase, preparePurchase } from '@nexus/lib/purchase'
import type { Address, Hex } from 'viem'
import { openList } from '../distribution/claims.ts'
import { readBytes } from '../shared/files.ts'
import { rows } from '../shared/output.ts'
import { peopleListChoices } from '../shared/people-list.ts'
import type { Deps, Plan } from '../shared/write.ts'
import { withAmountHints } from './hints.ts'
import { findingWarnings } from './measurement-text.ts'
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
  again?: boolean | undefined
  allowUnmeasured?: boolean | undefined
  sheet?: string | undefined
  encoding?: string | undefined
  ignoreColumn?: readonly string[] | undefined
  beyondBonds?: boolean | undefined
}

export async function planBuy(deps: Deps, poolId: Hex, purchase: Purchase): Promise<Plan> {
  const { network } = deps
  const { members } = purchase
  const { insured, prepared, warnings, json } = await withEarlyEnd(deps, poolId, async () =>
    members === undefined ? forHolder(deps, poolId, purchase) : forMembers(deps, poolId, purchase, members),
  )
  const { calls, coverId, asset, sumInsuredAssets, priceAssets, subsidyAssets, sellerBond, findings } = prepared
  const seller = sellerBond?.seller ?? (await readSeller(network, poolId))
  const offer = await describeOffer(network, coverId)
  const backing = await readBacking(network, offer.pool, [offer])
  const measurements = [prepared.measurement]
  const table = rows(`Insure ${amountText(sumInsuredAssets, asset)} for ${insured}`, [
    ['you pay', amountText(priceAssets, asset)],
    ...(subsidyAssets > 0n ? [['the sponsor pays', amountText(subsidyAssets, asset)] as const] : []),
    ['cover', coverId],
    ...(seller ? [] : [['seller', NO_SELLER] as const]),
    ...(sellerBond ? [["seller's bond", sellerBondText(sellerBond)] as const] : []),
    ['listed', backingText(backing)],
  ])
  const text = [table, ...warnings, ...findingWarnings(findings, measurements)].join('\n')
  const effects = { assets: priceAssets, subsidyAssets, sumInsuredAssets, coverId, measurements, findings, sellerBond }
  const held = members === undefined ? 'The list' : 'Every member'
  const nothing = [`${held} holds its sum already: nothing to buy. To add to it, use --again`, ...warnings].join('\n')
  return { calls, effects: { ...effects, backing, ...json }, text: calls.length > 0 ? text : nothing }
}

/** The contract's refusal names only the times of the sale, which the manager's end has moved. */
async function withEarlyEnd<T>({ network }: Deps, poolId: Hex, run: () => Promise<T>): Promise<T> {
  try {
    return await run()
  } catch (cause) {
    if (!(cause instanceof NexusError && cause.details['reason'] === 'Pools_NotOnSale')) throw cause
    const endedAt = await readEarlyEnd(network, poolId)
    if (endedAt === null) throw cause
    const { exitCode, code, message, details } = cause
    const explanation = `The seller ended the sales of this pool on ${formatUtcSeconds(endedAt)}. \`nexus list offers\` shows other covers.`
    throw new NexusError(exitCode, code, message, { details: { ...details, explanation }, cause })
  }
}

async function forHolder(deps: Deps, poolId: Hex, purchase: Purchase) {
  const { offer, amount, holder, list, again, beyondBonds, allowUnmeasured } = purchase
  if (amount === undefined)
    throw inputError('usage', 'the sum insured is missing: give --amount, such as --amount "1000 nxUSD"')
  const households = list === undefined ? undefined : await openList(list)
  const asset = await assetOfPool(deps.network, poolId)
  const sumInsuredAssets = parseAmount(amount, asset)
  const parameters = { ...sending(deps), poolId, offer, sumInsuredAssets, holder, again, beyondBonds, allowUnmeasured }
  const prepared = await withAmountHints(
    asset,
    () => preparePurchase(deps.network.client, parameters, households),
    list,
  )
  const heldAssets = sumInsuredAssets - prepared.sumInsuredAssets
  const isPartial = heldAssets > 0n && prepared.calls.length > 0
  const warnings = isPartial
    ? [`The list already holds ${amountText(heldAssets, asset)}. It gets only what it lacks`]
    : []
  return { insured: prepared.holder, prepared, warnings, json: {} }
}

async function forMembers(
  deps: Deps,
  poolId: Hex,
  { offer, amount, list, sheet, encoding, ignoreColumn, again, beyondBonds, allowUnmeasured }: Purchase,
  file: string,
) {
  if (list !== undefined) throw inputError('usage', 'give either --members or --list')
  const asset = await assetOfPool(deps.network, poolId)
  const members = await readMembersFile(
    file,
    asset,
    amount,
    { sheet, encoding, ignoreColumn },
    coverIdOf(poolId, offer),
  )
  const parameters = { ...sending(deps), poolId, offer, members, again, beyondBonds, allowUnmeasured }
  const prepared = await withAmountHints(asset, () => prepareGroupPurchase(deps.network.client, parameters), file)
  const { missing, insured, partlyInsured, overInsured, unlisted } = prepared.standing
  const count = again ? members.length : missing.length
  const counts = { listed: members.length, bought: count, insured: insured.length, partlyInsured: partlyInsured.length }
  return {
    insured: count === 1 ? '1 member' : `${count} members together`,
    prepared,
    warnings: describeStanding(prepared.standing, members, again),
    json: { members: { ...counts, overInsured, unlisted } },
  }
}

const MAX_NAMED = 10
const FORMER_ACCOUNT =
  'If one is the former account of a member, put it into the column "earlier accounts", or she is insured twice'

function describeStanding(standing: MembersStanding, members: readonly Member[], again = false): string[] {
  const holders = [...standing.insured, ...standing.partlyInsured]
  const held = `who already hold this cover: ${holders.length} of ${members.length}`
  if (again) return holders.length > 0 ? [`Members ${held}. This purchase adds to their sums`] : []
  const warn = (what: string, accounts: readonly Address[]) => {
    const more = accounts.length > MAX_NAMED ? ` and ${accounts.length - MAX_NAMED} more (--json lists all)` : ''
    return accounts.length > 0 ? [`Warning: ${what}: ${accounts.slice(0, MAX_NAMED).join(', ')}${more}`] : []
  }
  const earlier = new Set(members.flatMap(one => one.earlierAccounts ?? []))
  const dropped = standing.unlisted.filter(one => !earlier.has(one))
  return [
    ...(holders.length > 0 ? [`Members ${held}. They get only what they lack`] : []),
    ...warn('these members hold more than the table says, and only they can cancel it', standing.overInsured),
    ...warn('you have insured these accounts, which the table lacks. They keep their cover', dropped),
    ...(dropped.length > 0 && standing.missing.length > 0 ? [FORMER_ACCOUNT] : []),
    ...warn(
      'these earlier accounts keep their cover and get its payout. If one is lost for good, delete it from the table to insure its member again',
      standing.unlisted.filter(one => earlier.has(one)),
    ),
  ]
}

/** @param each the sum insured of every member */
async function readMembersFile(
  file: string,
  asset: Asset,
  each: string | undefined,
  options: ListOptions,
  coverId: Hex,
) {
  const eachAssets = each === undefined ? undefined : parseAmount(each, asset)
  const bytes = await readBytes(file, MAX_TABLE_BYTES)
  try {
    return readMembers(bytes, asset, eachAssets, peopleListChoices(options))
  } catch (error) {
    if (error instanceof Refusal && error.code === ONLY_PHONES)
      throw inputError('no-column', `${file}: ${error.message}:\n  ${sellByPhoneCommand(coverId)}`, { file })
    throw refusalAsInputError(error, { file })
  }
}
