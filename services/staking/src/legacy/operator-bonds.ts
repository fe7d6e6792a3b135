/** Clients of the frozen OperatorBonds and PolicyCompensation: claims for what PolicyBook and CoverBook sold. */

import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { operatorBondsAbi } from '@nexus/chain/abi/OperatorBonds'
import { hasEvidenceBonds } from '@nexus/chain/frozen'
import { findSold } from '@nexus/cover/legacy/sold'
import { readHistory } from '@nexus/cover/onchain/history'
import type { AnchoredPack } from '@nexus/cover/terms/covers/expected'
import { inputError } from '@nexus/kit/errors'
import { type Address, encodeAbiParameters, type Hex, zeroHash } from 'viem'
import {
  type ClaimStep,
  type Harmed,
  listedPackComponents,
  notDividedError,
  readHarmStep,
  toListedPacks,
} from '../operator-bonds/harm.ts'
import { requireBonds } from '../operator-bonds/terms.ts'

/** The flag of an anchor that a ruling upheld. */
const UPHELD = 8

/** @throws NexusError `no-bonds` */
export const requireOperatorBonds = (network: Pick<Readable, 'manifest'>) =>
  ({ address: requireBonds(network).address, abi: operatorBondsAbi }) as const

/** What OperatorBonds knows about the signers of a pack. */
export const readOffence = (network: Readable, aepId: Hex) =>
  withChainErrors(() =>
    network.client.readContract({ ...requireOperatorBonds(network), functionName: 'offenceOf', args: [aepId] }),
  )

/** @param windows all packs of each window of the policy */
export const harmedPolicy = (id: bigint, book: Address, windows: readonly AnchoredPack[][]): Harmed => ({
  id,
  book,
  aepIds: windows.flat().map(({ aepId }) => aepId),
  evidenceFor: async () =>
    encodeAbiParameters([{ type: 'tuple[][]', components: listedPackComponents }], [windows.map(toListedPacks)]),
})

/** @throws NexusError `no-such-policy`, `already-paid`, `no-loss`, `not-divided` (exit 75) */
export async function readPolicyClaimStep(network: Readable, policyId: bigint): Promise<ClaimStep> {
  const { manifest } = network
  const sold = await findSold(network, policyId)
  if (!sold) throw inputError('no-such-policy', `policy ${policyId} does not exist: check its ID`, { policyId })
  const windows = await Promise.all(sold.parts.map(({ terms }) => readHistory(network, terms)))
  return hasEvidenceBonds(manifest) && manifest.compensation
    ? readHarmStep(network, requireBonds(network), harmedPolicy(policyId, manifest.compensation, windows))
    : readLossStep(network, sold.book, policyId, windows)
}

/** OperatorBonds pays the difference between false evidence and the true evidence that a ruling upheld. */
async function readLossStep(
  network: Readable,
  book: Address,
  policyId: bigint,
  windows: readonly AnchoredPack[][],
): Promise<ClaimStep> {
  const { client } = network
  const bonds = requireOperatorBonds(network)
  const loss = await withChainErrors(() =>
    client.readContract({ ...bonds, functionName: 'lossOf', args: [book, policyId] }),
  )
  if (loss.isPaid) throw inputError('already-paid', `policy ${policyId} was compensated already`, { policyId })
  if (loss.assets === 0n) {
    const corrections = await Promise.all(windows.map(packs => findCorrection(network, packs)))
    if (corrections.every(({ trueAep }) => trueAep === zeroHash))
      throw inputError(
        'no-loss',
        'no false evidence of this policy is proved, or no ruling has upheld the true evidence yet: see `nexus operator accuse`',
        { policyId },
      )
    const histories = book === network.manifest.policyBook ? [] : windows.map(toListedPacks)
    return { kind: 'report', calls: [{ function: 'reportLoss', args: [book, policyId, corrections, histories] }] }
  }
  const [pot, block] = await withChainErrors(() =>
    Promise.all([client.readContract({ ...bonds, functionName: 'potOf', args: [loss.potId] }), client.getBlock()]),
  )
  if (Number(block.timestamp) < pot.closesAt) throw notDividedError(policyId, pot.closesAt, loss.assets)
  const divide = { function: 'divide', args: [loss.potId] }
  const pay = { function: 'compensate', args: [book, policyId] }
  return { kind: 'pay', calls: pot.isDivided ? [pay] : [divide, pay], lossAssets: loss.assets }
}

/** The false and the true pack of a window. Both are zero unless both are known. */
async function findCorrection(
  network: Readable,
  packs: readonly AnchoredPack[],
): Promise<{ falseAep: Hex; trueAep: Hex }> {
  const trueAep = packs.findLast(({ flags, state }) => (flags & UPHELD) !== 0 && state !== 'void')?.aepId
  const offences = await Promise.all(packs.map(({ aepId }) => readOffence(network, aepId)))
  const falseAep = packs.find((_, n) => offences[n]?.isAnchored)?.aepId
  return trueAep && falseAep ? { falseAep, trueAep } : { falseAep: zeroHash, trueAep: zeroHash }
}
