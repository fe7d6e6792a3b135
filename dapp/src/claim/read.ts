import { type Asset, assetAt } from '@nexus/actions/asset'
import { distributionAbi } from '@nexus/chain/abi/Distribution'
import { batchesOf } from '@nexus/cover/onchain/distribution/calls'
import { readClaimWindow } from '@nexus/cover/onchain/distribution/claim-window'
import { type DistributionAt, findDistribution, type Money, moneyOf } from '@nexus/cover/onchain/distribution/read'
import { type Claim, claimOf, type DistributionList, readClaim, readList } from '@nexus/cover/terms/distribution/list'
import { inputError } from '@nexus/kit/errors'
import type { Address } from 'viem'
import type { Suite } from '../chain/open.ts'

/** A file of `nexus distribution create`: a whole list, or one line for each household. */
export type ClaimFile = { kind: 'list'; list: DistributionList } | { kind: 'claims'; claims: readonly Claim[] }

/** @throws NexusError `bad-list` */
export function readClaimFile(text: string): ClaimFile {
  const lines = text.split('\n').filter(line => line.trim() !== '')
  try {
    const first = JSON.parse(lines[0] ?? '')
    if ('proof' in Object(first)) return { kind: 'claims', claims: lines.map(line => readClaim(JSON.parse(line))) }
  } catch (cause) {
    if (!(cause instanceof SyntaxError)) throw cause
  }
  return { kind: 'list', list: readList(parse(text)) }
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch (cause) {
    throw inputError('bad-list', `this file is no list of households: ${(cause as Error).message}`)
  }
}

/** @returns null for an account that is not in the file */
export function claimFor(file: ClaimFile, account: Address): Claim | null {
  const isIt = (entry: { account: Address }) => entry.account === account.toLowerCase()
  if (file.kind === 'claims') return file.claims.find(({ entries: [entry] }) => entry && isIt(entry)) ?? null
  const place = file.list.entries.findIndex(isIt)
  return place < 0 ? null : claimOf(file.list, place)
}

export const allClaims = (file: ClaimFile): readonly Claim[] =>
  file.kind === 'list' ? batchesOf(file.list) : file.claims

/** The payouts of one household: already paid, and due now. */
export interface Share {
  at: DistributionAt
  money: Money
  asset: Asset
  account: Address
  /** Can be sent to the household now. */
  dueAssets: bigint
  paidAssets: bigint
  isOver: boolean
  /** Unix seconds. */
  claimsEndAt: number
}

/** Its first 8 bytes are the weight of the whole list. */
const totalWeightOf = (root: string): bigint => BigInt(root.slice(0, 18))

export async function readShare(suite: Suite, { terms, first, entries: [entry] }: Claim): Promise<Share> {
  if (!entry) throw inputError('bad-list', 'a claim without a household')
  const [at, asset] = await Promise.all([findDistribution(suite, terms), assetAt(suite, terms.asset)])
  const money = await moneyOf(suite, terms, at)
  const partOf = (assets: bigint) => (assets * entry.weight) / totalWeightOf(terms.root)
  const due = at.isOpen
    ? await suite.client.readContract({
        ...{ address: at.distribution, abi: distributionAbi, functionName: 'dueOf' },
        args: [BigInt(first), entry.weight],
      } as const)
    : 0n
  const { isOver, openAssets, endsAt } = await readClaimWindow(suite, terms, at, money)
  const paidAssets = partOf(openAssets) - due
  return {
    at,
    money,
    asset,
    account: entry.account,
    isOver,
    claimsEndAt: endsAt,
    dueAssets: isOver ? 0n : partOf(openAssets + money.waiting) - paidAssets,
    paidAssets,
  }
}
