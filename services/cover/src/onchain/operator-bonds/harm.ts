/** Compensation from the bonds of operators, for a cover that false evidence has harmed. */
import { addressAt } from '@nexus/chain/contracts'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type Address, encodeAbiParameters, type Hex } from 'viem'
import type { AnchoredPack } from '../../terms/covers/expected.ts'
import { readingsWithin } from '../evidence.ts'
import { readHistory } from '../history.ts'
import { coverPoolsOf, productAt } from '../pools/read.ts'
import { type Readable, reading } from '../reading.ts'
import type { BondCall, requireBonds } from './terms.ts'

/** A cover, as EvidenceBonds asks about it. */
export interface Harmed {
  id: bigint
  /** The contract that computes its loss. */
  book: Address
  /** All packs that it could rest on. */
  aepIds: readonly Hex[]
  /** The encoded evidence that the book needs, given the false pack. */
  evidenceFor(falseAep: Hex): Promise<Hex>
}

/** A claim has two steps: report the loss, and have it paid once the time for reports is over. */
export type ClaimStep = { kind: 'report'; calls: BondCall[] } | { kind: 'pay'; calls: BondCall[]; lossAssets: bigint }

export const listedPackComponents = [
  { name: 'aepId', type: 'bytes32' },
  { name: 'listedAt', type: 'uint40' },
] as const

export const toListedPacks = (packs: readonly AnchoredPack[]) =>
  packs.map(({ aepId, listedAt }) => ({ aepId, listedAt }))

/** @returns null if no pool sold this cover */
export async function findHarmedCover(network: Readable, id: bigint): Promise<Harmed | null> {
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
    id,
    book,
    aepIds: counted.map(({ aepId }) => aepId),
    async evidenceFor(falseAep) {
      const { from, to } = counted.find(({ aepId }) => aepId === falseAep) ?? offer
      const packs = await readHistory(network, { feedId, from, to })
      return encodeAbiParameters([{ type: 'tuple[]', components: listedPackComponents }], [toListedPacks(packs)])
    },
  }
}

/**
 * The next step of a claim on EvidenceBonds. False evidence counts as void there, so no ruling on the true value is needed.
 * @throws NexusError `already-paid`, `no-loss`, `not-divided` (exit 75)
 */
export async function readHarmStep(
  { client }: Pick<Readable, 'client'>,
  bonds: ReturnType<typeof requireBonds>,
  { id, book, aepIds, evidenceFor }: Harmed,
): Promise<ClaimStep> {
  const harm = await reading(() => client.readContract({ ...bonds, functionName: 'harmOf', args: [book, id] }))
  if (harm.isPaid) throw inputError('already-paid', `${id} was compensated already`, { policyId: id })
  const { configVersion, assets } = harm
  if (configVersion === 0) {
    const falseBy = await reading(() =>
      Promise.all(aepIds.map(aepId => client.readContract({ ...bonds, functionName: 'falseBy', args: [aepId] }))),
    )
    const falseAep = aepIds.find((_, n) => falseBy[n] !== 0)
    if (!falseAep)
      throw inputError('no-loss', 'none of its evidence was proved false: see `nexus operator accuse`', {
        policyId: id,
      })
    const evidence = await reading(() => evidenceFor(falseAep))
    return { kind: 'report', calls: [{ function: 'reportHarm', args: [falseAep, book, id, evidence] }] }
  }
  const [account, closesAt, block] = await reading(() =>
    Promise.all([
      client.readContract({ ...bonds, functionName: 'accountOf', args: [configVersion] }),
      client.readContract({ ...bonds, functionName: 'closesAt', args: [configVersion] }),
      client.getBlock(),
    ]),
  )
  if (block.timestamp < closesAt) throw notDividedError(id, Number(closesAt), assets)
  const divide = { function: 'divide', args: [configVersion] }
  const pay = { function: 'compensate', args: [book, id] }
  return { kind: 'pay', calls: account.isDivided ? [pay] : [divide, pay], lossAssets: assets }
}

export function notDividedError(policyId: bigint, closesAtSeconds: number, lossAssets: bigint) {
  const closesAt = formatUtcSeconds(closesAtSeconds)
  return tryAgainError('not-divided', `the loss is reported: run this again from ${closesAt} on to have it paid`, {
    policyId,
    closesAt,
    lossAssets,
  })
}
