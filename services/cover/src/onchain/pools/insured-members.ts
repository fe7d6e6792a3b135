/** Compares a list of members with what they hold of a cover. */

import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { max } from '@nexus/kit/bigint'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, getAddress, type Hex, isAddressEqual } from 'viem'
import { coverPoolsOf } from './read.ts'

const BALANCES_PER_CALL = 500

/** One of many holders for whom a cooperative buys. */
export interface Member {
  holder: Address
  /** In base units of the pool's token. */
  sumInsuredAssets: bigint
  /** Accounts that she had before. Their cover counts as hers, unless they are listed themselves. */
  earlierAccounts?: readonly Address[] | undefined
}

export interface MembersStanding {
  /** The members who lack cover, each with the part of its sum that it lacks. */
  missing: Member[]
  /** Those who have their whole sum, or more. */
  insured: Address[]
  partlyInsured: Address[]
  /** Those of `insured` who have more than the list says. Only a holder can cancel. */
  overInsured: Address[]
  /** Accounts that the payer has insured, and that the list lacks. */
  unlisted: Address[]
}

interface Comparison {
  coverId: Hex
  members: readonly Member[]
  payer?: Address | undefined
  /** The block of the balances. A replica that lacks it fails, and gives no older ones. */
  blockNumber?: bigint | undefined
}

/** Cover that a member has given away still counts as hers. Otherwise she could have it bought again with each corrected list. */
export async function compareWithHoldings(
  network: Readable,
  { coverId, members, payer, blockNumber }: Comparison,
): Promise<MembersStanding> {
  const { bought, byPayer } = await readPurchases(network, coverId, payer)
  const listed = new Set(members.map(({ holder }) => getAddress(holder)))
  const others = [...byPayer].filter(holder => !listed.has(holder))
  const earlierOf = ({ earlierAccounts = [] }: Member) =>
    [...new Set(earlierAccounts.map(one => getAddress(one)))].filter(one => !listed.has(one))
  const balances = await readBalances(
    network,
    coverId,
    [...listed, ...others, ...members.flatMap(earlierOf)],
    blockNumber,
  )
  const unlisted = others.filter(holder => balances.get(holder) !== 0n)
  const standing: MembersStanding = { missing: [], insured: [], partlyInsured: [], overInsured: [], unlisted }
  for (const member of members) {
    const holder = getAddress(member.holder)
    const total = (assets: ReadonlyMap<Address, bigint | undefined>) =>
      [holder, ...earlierOf(member)].reduce((sum, one) => sum + (assets.get(one) ?? 0n), 0n)
    const held = max(total(bought), total(balances))
    const lacking = member.sumInsuredAssets - held
    if (lacking > 0n) standing.missing.push({ holder, sumInsuredAssets: lacking })
    else standing.insured.push(holder)
    if (lacking > 0n && held > 0n) standing.partlyInsured.push(holder)
    if (lacking < 0n) standing.overInsured.push(holder)
  }
  return standing
}

/** `bought` is less what each holder has cancelled. */
async function readPurchases({ client, manifest }: Readable, coverId: Hex, payer: Address | undefined) {
  const filter = {
    ...coverPoolsOf(manifest),
    args: { coverId: BigInt(coverId) },
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  } as const
  const bought = new Map<Address, bigint>()
  const byPayer = new Set<Address>()
  const add = (holder: Address, assets: bigint) => bought.set(holder, (bought.get(holder) ?? 0n) + assets)
  for (const { args } of await withChainErrors(() => readEvents(client, { ...filter, eventName: 'CoverBought' }))) {
    add(args.holder, args.coverAssets)
    if (payer && isAddressEqual(args.payer, payer) && args.holder !== args.payer) byPayer.add(args.holder)
  }
  for (const { args } of await withChainErrors(() => readEvents(client, { ...filter, eventName: 'CoverCancelled' })))
    add(args.holder, -args.coverAssets)
  return { bought, byPayer }
}

async function readBalances(
  { client, manifest }: Readable,
  coverId: Hex,
  holders: readonly Address[],
  blockNumber?: bigint,
) {
  const balances = new Map<Address, bigint | undefined>()
  for (let start = 0; start < holders.length; start += BALANCES_PER_CALL) {
    const some = holders.slice(start, start + BALANCES_PER_CALL)
    const args = [some, some.map(() => BigInt(coverId))] as const
    const read = await withChainErrors(() =>
      client.readContract({ ...coverPoolsOf(manifest), functionName: 'balanceOfBatch', args, blockNumber }),
    )
    for (const [n, holder] of some.entries()) balances.set(holder, read[n])
  }
  return balances
}
