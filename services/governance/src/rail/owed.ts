/** The money that pools and rounds hold for the treasuries of rails. Anybody can move it there. */

import { assetAt, isListedAsset } from '@nexus/actions/asset'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { railTreasuryAbi } from '@nexus/chain/abi/RailTreasury'
import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import { type PlannedCollection, planCollection } from '@nexus/cover/onchain/pools/collect'
import { coverPoolsOf, poolIdOf, tokenIdText } from '@nexus/cover/onchain/pools/read'
import { readEvents } from '@nexus/runtime/events/read'
import { revertDataOf } from '@nexus/runtime/rpc/failures'
import { type Address, decodeFunctionData, type Hex, isAddress, isAddressEqual, toFunctionSelector } from 'viem'
import type { GovernedNetwork, Rail } from '../contracts.ts'
import { type LoggedProposal, railsBy } from './activity.ts'

export interface Debtor {
  rail: Rail
  /** The ID of a pool, or the address of a round. */
  source: Hex
}

/** The pools in which a treasury has got tokens, and the rounds that it opened. */
async function findInEvents({ client, manifest }: GovernedNetwork, rails: readonly Rail[]): Promise<Debtor[]> {
  const since = { fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  const treasuries = rails.map(({ treasury }) => treasury)
  const pools = manifest.contracts?.['CoverPools'] && { ...coverPoolsOf(manifest), ...since, args: { to: treasuries } }
  const [singles, batches, opened] = await Promise.all([
    pools ? readEvents(client, { ...pools, eventName: 'TransferSingle' }) : [],
    pools ? readEvents(client, { ...pools, eventName: 'TransferBatch' }) : [],
    manifest.funding
      ? readEvents(client, {
          ...since,
          address: manifest.funding.factory,
          abi: roundFactoryAbi,
          eventName: 'RailRoundOpened',
          args: { treasury: treasuries },
        })
      : [],
  ])
  const railAt = railsBy(rails, 'treasury')
  return [
    ...[...singles, ...batches].flatMap(({ args }) =>
      ('ids' in args ? args.ids : [args.id]).map(id => ({ rail: railAt(args.to), source: poolIdOf(tokenIdText(id)) })),
    ),
    ...opened.map(({ args }) => ({ rail: railAt(args.treasury), source: args.round })),
  ].flatMap(({ rail, source }) => (rail ? [{ rail, source }] : []))
}

/** A subsidy, and money for another's round, leave no event that names the treasury in a topic. */
function findInCalls({ manifest }: GovernedNetwork, { rail, created }: LoggedProposal): Debtor[] {
  return created.calls.flatMap(({ to, data }) => {
    if (!isAddressEqual(to, rail.treasury) || data === '0x') return []
    const { functionName, args } = decodeFunctionData({ abi: railTreasuryAbi, data }) // it was executed, so it is well formed
    if (functionName === 'fundRound') return [{ rail, source: args[0] }]
    const isOfOurPools = functionName === 'subsidise' && args[0] === manifest.contracts?.['CoverPools']
    return isOfOurPools ? [{ rail, source: poolIdOf(tokenIdText(args[1])) }] : []
  })
}

/** All that may owe these rails something, in three requests. */
export async function findDebtors(
  network: GovernedNetwork,
  rails: readonly Rail[],
  proposals: readonly LoggedProposal[],
): Promise<Debtor[]> {
  if (rails.length === 0) return []
  const executed = proposals.filter(({ rail, closedAs }) => closedAs === 'executed' && rails.includes(rail))
  const all = [...(await findInEvents(network, rails)), ...executed.flatMap(one => findInCalls(network, one))]
  return [...new Map(all.map(one => [`${one.rail.id} ${one.source.toLowerCase()}`, one])).values()]
}

async function planRefund(
  network: GovernedNetwork,
  round: Address,
  treasury: Address,
): Promise<PlannedCollection | null> {
  const contract = { address: round, abi: quadraticRoundAbi } as const
  const assets = await network.client
    .readContract({ ...contract, functionName: 'refundablePool', args: [treasury] })
    .catch(error => {
      if (revertDataOf(error)?.startsWith(toFunctionSelector('Rounds_WrongStatus(uint8)'))) return 0n // not matched yet
      throw error
    })
  if (assets === 0n) return null
  const token = await network.client.readContract({ ...contract, functionName: 'asset' })
  const calls = [{ ...contract, label: 'refund the matching pool', functionName: 'refundPool', args: [treasury] }]
  return { calls, assets, asset: await assetAt(network, token) }
}

/** Null if it owes nothing now. */
export async function planFetching(
  network: GovernedNetwork,
  { rail: { treasury }, source }: { rail: Pick<Rail, 'treasury'>; source: Hex },
): Promise<PlannedCollection | null> {
  if (isAddress(source, { strict: false })) return planRefund(network, source, treasury)
  const due = await planCollection(network, treasury, { poolId: source, capitalOnly: false })
  return due.assets > 0n ? due : null
}

/** The same, only in the manifest's tokens. Anybody can give a treasury a cover in a false one, which need not even be readable. */
export async function planListedFetching(network: GovernedNetwork, debtor: Debtor): Promise<PlannedCollection | null> {
  const { client, manifest } = network
  const { source } = debtor
  const pool = isAddress(source, { strict: false })
    ? null
    : await client.readContract({ ...coverPoolsOf(manifest), functionName: 'poolOf', args: [BigInt(source)] })
  if (pool && !isListedAsset(manifest, pool.asset)) return null
  const due = await planFetching(network, debtor)
  return due && isListedAsset(manifest, due.asset.address) ? due : null
}
