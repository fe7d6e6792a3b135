import type { Unit } from '@nexus/cover/onchain/asset'
import { MAX_MEMBERS, type Member } from '@nexus/cover/onchain/pools/buy'
import { readMembers } from '@nexus/cover/onchain/pools/members-table'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { readList } from '@nexus/cover/terms/distribution/list'
import { inputError } from '@nexus/kit/errors'

import type { ListWarning } from '@nexus/kit/tables/sheets'

import { connect } from '@nexus/lib/connect'
import { prepareGroupPurchase, preparePurchase } from '@nexus/lib/purchase'
import { readEvents } from '@nexus/runtime/events'
import { type Address, type Hex, keccak256, stringify, toBytes } from 'viem'
import { clientFor, type Site } from './site.ts'

/**
 * One transaction: members who each hold their own cover, or one cover for a distribution list.
 * `rows` have the sums of the table, and `members` what is bought.
 */
export type Batch = { id: Hex; count: number; sums: bigint[] } & (
  | { rows: Member[]; members: Member[]; buysAgain: boolean }
  | { households: unknown }
)

export interface MembersFile {
  name: string
  bytes: Uint8Array
  coverId: Hex
  unit: Unit
  /** Of each member of a table without sums; of a whole distribution list. */
  assets: bigint | null
  /** Also buys for members for whom this cover was bought before. */
  buysAgain: boolean
}

export interface MembersTable {
  batches: Batch[]
  /** How many members have their whole sum already, and how many a part of it. */
  insured: number
  partlyInsured: number
  warnings: ListWarning[]
}

const MAX_BATCHES = 20

const hashOf = (value: unknown) => keccak256(toBytes(stringify(value)))

/** The part of a member's sum that nobody has bought yet. */
async function readMissing(site: Site, coverId: Hex): Promise<(member: Member) => bigint> {
  const { client, manifest } = await connect(clientFor(site), site.manifest)
  const filter = {
    ...coverPoolsOf(manifest),
    args: { coverId: BigInt(coverId) },
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  } as const
  const held = new Map<Address, bigint>()
  const add = (holder: Address, assets: bigint) => held.set(holder, (held.get(holder) ?? 0n) + assets)
  for (const { args } of await readEvents(client, { ...filter, eventName: 'CoverBought' }))
    add(args.holder, args.coverAssets)
  for (const { args } of await readEvents(client, { ...filter, eventName: 'CoverCancelled' }))
    add(args.holder, -args.coverAssets)
  return ({ holder, sumInsuredAssets }) => {
    const bought = held.get(holder) ?? 0n
    if (bought >= sumInsuredAssets) return 0n
    return bought > 0n ? sumInsuredAssets - bought : sumInsuredAssets
  }
}

/** @throws Refusal for a wrong row; NexusError `bad-list`, `bad-amount`, `bad-members` */
export async function readBatches(site: Site, file: MembersFile): Promise<MembersTable> {
  const { name, bytes, unit, assets } = file
  if (/\.json$/i.test(name)) {
    const households: unknown = JSON.parse(new TextDecoder().decode(bytes))
    const { terms, entries } = readList(households)
    if (assets === null)
      throw inputError('bad-amount', 'a distribution list has no sums: enter the sum of the whole list')
    return {
      batches: [{ id: hashOf([terms, assets]), count: entries.length, sums: [assets], households }],
      insured: 0,
      partlyInsured: 0,
      warnings: [],
    }
  }
  const warnings: ListWarning[] = []
  const all = readMembers(bytes, unit, assets ?? undefined, { onWarning: warning => warnings.push(warning) })
  if (all.length > MAX_BATCHES * MAX_MEMBERS)
    throw inputError(
      'bad-members',
      `${name} has more than ${MAX_BATCHES * MAX_MEMBERS} members: split it, or use a distribution list`,
    )
  const missing = await readMissing(site, file.coverId)
  const wanted = all.filter(member => file.buysAgain || missing(member) > 0n)
  const batches = Array.from({ length: Math.ceil(wanted.length / MAX_MEMBERS) }, (_, n) => {
    const rows = wanted.slice(n * MAX_MEMBERS, (n + 1) * MAX_MEMBERS)
    const members = file.buysAgain ? rows : rows.map(row => ({ ...row, sumInsuredAssets: missing(row) }))
    return {
      id: hashOf(rows),
      count: members.length,
      sums: members.map(one => one.sumInsuredAssets),
      rows,
      members,
      buysAgain: file.buysAgain,
    }
  })
  const insured = all.filter(one => missing(one) === 0n).length
  return {
    batches,
    insured,
    partlyInsured: all.filter(one => missing(one) < one.sumInsuredAssets).length - insured,
    warnings,
  }
}

/** @throws NexusError as `buyForMembers` */
export async function prepareBatch(
  site: Site,
  batch: Batch,
  purchase: { account: Address; coverId: Hex; beyondBonds: boolean },
) {
  if ('members' in batch && !batch.buysAgain) {
    const missing = await readMissing(site, purchase.coverId)
    if (batch.rows.some((row, n) => missing(row) !== batch.sums[n]))
      throw inputError(
        'bad-members',
        'some of these members have got this cover since the file was read: open it again',
      )
  }
  const parameters = { ...purchase, manifest: site.manifest }
  const { calls, findings } = await ('members' in batch
    ? prepareGroupPurchase(clientFor(site), { ...parameters, members: batch.members })
    : preparePurchase(clientFor(site), {
        ...parameters,
        households: batch.households,
        sumInsuredAssets: batch.sums[0] ?? 0n,
      }))
  return { calls, findings }
}
