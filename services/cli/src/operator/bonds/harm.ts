import { addressAt } from '@nexus/chain/contracts'
import { type Asset, amountText } from '@nexus/cover/onchain/asset'
import { readingsWithin } from '@nexus/cover/onchain/evidence'
import { readHistory } from '@nexus/cover/onchain/history'
import { coverPoolsOf, productAt } from '@nexus/cover/onchain/pools/read'
import type { AnchoredPack } from '@nexus/cover/terms/covers/expected'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type Address, encodeAbiParameters, type Hex } from 'viem'
import type { RecordCall, RecordPlan } from '../../shared/act-by-role.ts'
import { type Network, reading } from '../../shared/network.ts'
import type { evidenceBondsOf } from './contract.ts'

/** A policy or a cover, as the contract for bonds asks about it. */
export interface Harmed {
  id: bigint
  /** Answers for its book. */
  book: Address
  /** All that it could rest on. */
  aepIds: readonly Hex[]
  /** The evidence that the book needs, if this one was false. */
  evidenceFor(falseAep: Hex): Promise<Hex>
}

const pack = [
  { name: 'aepId', type: 'bytes32' },
  { name: 'listedAt', type: 'uint40' },
] as const
const listed = (packs: readonly AnchoredPack[]) => packs.map(({ aepId, listedAt }) => ({ aepId, listedAt }))

/** @param windows all packs of each window of the policy */
export const harmedPolicy = (id: bigint, book: Address, windows: readonly AnchoredPack[][]): Harmed => ({
  ...{ id, book, aepIds: windows.flat().map(({ aepId }) => aepId) },
  evidenceFor: async () => encodeAbiParameters([{ type: 'tuple[][]', components: pack }], [windows.map(listed)]),
})

/** @returns null if no pool with fixed offers sold it */
export async function harmedCover(network: Network, id: bigint): Promise<Harmed | null> {
  const { client, manifest } = network
  const book = addressAt(manifest, 'contracts.PoolCompensation')
  if (!book) return null
  const pools = coverPoolsOf(manifest)
  const { offer } = await reading(() => client.readContract({ ...pools, functionName: 'coverOf', args: [id] }))
  if (offer.to === 0) return null
  const { feedId, minEql, paysAnyReading } = (await productAt(network, offer.productId)).product
  const readings = paysAnyReading ? 'any' : 'whole'
  const found = await readingsWithin(network, { feedId, from: offer.from, to: offer.to, minEql, readings })
  const counted = found.filter(({ isWhole }) => isWhole)
  return {
    ...{ id, book, aepIds: counted.map(({ aepId }) => aepId) },
    async evidenceFor(falseAep) {
      const { from, to } = counted.find(({ aepId }) => aepId === falseAep) ?? offer
      const packs = await readHistory(network, { feedId, from, to })
      return encodeAbiParameters([{ type: 'tuple[]', components: pack }], [listed(packs)])
    },
  }
}

/** Where false evidence counts as void, and no ruling on the truth is needed. */
export async function planHarm(
  { client }: Network,
  bonds: NonNullable<ReturnType<typeof evidenceBondsOf>>,
  { id, book, aepIds, evidenceFor }: Harmed,
  asset: Asset,
): Promise<RecordPlan> {
  const harm = await reading(() => client.readContract({ ...bonds, functionName: 'harmOf', args: [book, id] }))
  if (harm.isPaid) throw inputError('already-paid', `${id} was compensated already`, { policyId: id })
  if (harm.configVersion === 0) {
    const falseBy = await reading(() =>
      Promise.all(aepIds.map(aepId => client.readContract({ ...bonds, functionName: 'falseBy', args: [aepId] }))),
    )
    const falseAep = aepIds.find((_, n) => falseBy[n] !== 0)
    if (!falseAep)
      throw inputError('no-loss', 'none of its evidence was proved false: see `nexus operator accuse`', {
        policyId: id,
      })
    return planned('Report what false evidence cost', [['policy', `${id}`]], {
      contract: 'OperatorBonds',
      function: 'reportHarm',
      args: [falseAep, book, id, await evidenceFor(falseAep)],
    })
  }
  const { configVersion, assets } = harm
  const [account, closesAt, block] = await reading(() =>
    Promise.all([
      client.readContract({ ...bonds, functionName: 'accountOf', args: [configVersion] }),
      client.readContract({ ...bonds, functionName: 'closesAt', args: [configVersion] }),
      client.getBlock(),
    ]),
  )
  if (block.timestamp < closesAt) {
    const from = formatUtcSeconds(Number(closesAt))
    throw tryAgainError('not-divided', `the loss is reported: run this again from ${from} on to have it paid`, {
      policyId: id,
      closesAt: from,
      lossAssets: assets,
    })
  }
  const divide: RecordCall = { contract: 'OperatorBonds', function: 'divide', args: [configVersion] }
  const pay: RecordCall = { contract: 'OperatorBonds', function: 'compensate', args: [book, id] }
  const rows = [
    ['policy', `${id}`],
    ['loss', amountText(assets, asset)],
  ] as const
  return planned('Pay what false evidence cost', rows, ...(account.isDivided ? [pay] : [divide, pay]))
}

export const planned = (title: string, found: RecordPlan['rows'], ...calls: RecordCall[]): RecordPlan => ({
  ...{ title, calls, rows: found },
  effects: Object.fromEntries(found),
})
