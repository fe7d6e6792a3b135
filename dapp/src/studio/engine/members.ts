import type { Unit } from '@nexus/actions/asset'
import { readWithKnownAccounts } from '@nexus/actions/known-accounts'
import { MAX_MEMBERS, type Member } from '@nexus/cover/onchain/pools/buy'
import { compareWithHoldings } from '@nexus/cover/onchain/pools/insured-members'
import { readMembers } from '@nexus/cover/onchain/pools/members-table'
import type { Overrides } from '@nexus/cover/sale/findings'
import { readList } from '@nexus/cover/terms/distribution/list'
import { inputError } from '@nexus/kit/errors'
import type { ListAnswers } from '@nexus/kit/tables/question'
import type { ListWarning } from '@nexus/kit/tables/sheets'
import { connect } from '@nexus/lib/connect'
import { prepareGroupPurchase, preparePurchase } from '@nexus/lib/purchase'
import { type Address, type Hex, keccak256, stringify, toBytes } from 'viem'
import { clientFor, type Site } from './site.ts'

/**
 * Members who each hold their own cover, or one cover for a distribution list.
 * `rows` have the sums of the table, and `members` what is bought.
 */
export type Order = { id: Hex; count: number; sums: bigint[]; transactions: number } & (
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
  /** The reader's account, if she has signed in. */
  payer?: Address | undefined
  answers?: ListAnswers
  /** A worker has no storage, so it gets the kept answers, and gives them back. */
  kept?: Map<string, readonly string[]>
}

export interface MembersTable {
  /** Null if nobody lacks cover. */
  order: Order | null
  /** Null for a distribution list. */
  standing: Awaited<ReturnType<typeof compareWithHoldings>> | null
  /** The table is short enough to add its sums a second time. */
  canBuyAgain: boolean
  warnings: ListWarning[]
  kept?: MembersFile['kept']
}

const hashOf = (value: unknown) => keccak256(toBytes(stringify(value)))

/** @throws Refusal for wrong rows; NexusError `bad-list`, `bad-amount` */
export async function readOrder(site: Site, file: MembersFile): Promise<MembersTable> {
  const { name, bytes, unit, assets, coverId, payer, buysAgain, answers, kept } = file
  if (/\.json$/i.test(name)) {
    const households: unknown = JSON.parse(new TextDecoder().decode(bytes))
    const { terms, entries } = readList(households)
    if (assets === null)
      throw inputError('bad-amount', 'a distribution list has no sums: enter the sum of the whole list')
    const order = { id: hashOf([terms, assets]), count: entries.length, sums: [assets], transactions: 1, households }
    return { order, standing: null, canBuyAgain: false, warnings: [] }
  }
  const warnings: ListWarning[] = []
  const client = clientFor(site)
  const rows = await readWithKnownAccounts(client, [], known =>
    readMembers(bytes, unit, assets ?? undefined, {
      ...answers,
      ...known,
      kept,
      onWarning: warning => warnings.push(warning),
    }),
  )
  const network = await connect(client, site.manifest)
  const standing = await compareWithHoldings(network, { coverId, members: rows, payer })
  const members = buysAgain ? rows : standing.missing
  const order = {
    id: hashOf([rows, members]),
    count: members.length,
    sums: members.map(one => one.sumInsuredAssets),
    transactions: Math.ceil(members.length / MAX_MEMBERS),
    rows,
    members,
    buysAgain,
  }
  return { order: members.length > 0 ? order : null, standing, canBuyAgain: rows.length <= MAX_MEMBERS, warnings, kept }
}

/** After an interruption it buys the rest, and never more than the page has shown. @throws NexusError as `buyForMembers` */
export async function prepareOrder(
  site: Site,
  order: Order,
  purchase: { account: Address; coverId: Hex; allowNewAccounts?: boolean | undefined } & Pick<
    Overrides,
    'allowUnmeasured' | 'beyondBonds'
  >,
) {
  const parameters = { ...purchase, manifest: site.manifest }
  const shownAssets = order.sums.reduce((total, sum) => total + sum)
  const { calls, findings, sumInsuredAssets } = await ('members' in order
    ? prepareGroupPurchase(clientFor(site), { ...parameters, members: order.rows, again: order.buysAgain })
    : preparePurchase(clientFor(site), { ...parameters, households: order.households, sumInsuredAssets: shownAssets }))
  if (calls.length === 0)
    throw inputError('bad-members', 'all these members have got this cover since the file was read')
  if (sumInsuredAssets > shownAssets)
    throw inputError('bad-members', 'some members have cancelled since the file was read: open it again')
  return { calls, findings }
}
