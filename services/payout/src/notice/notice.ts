/** Writes and checks the notice to a lender. Both recompute the settlement: the signature only says who gave notice. */
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { hasEvidenceBonds } from '@nexus/chain/frozen'
import type { Manifest } from '@nexus/chain/manifest'
import { isFinal } from '@nexus/chain/states'
import { stateOf } from '@nexus/cover/onchain/evidence'
import { coverAt, coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { scaleDecimal } from '@nexus/kit/decimal'
import { inputError, tryAgainError, verificationError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { encodeProof, parseProof } from '@nexus/kit/proof-file'
import { isFinalAtOnce, readFinalized } from '@nexus/runtime/chain/finalized'
import { readEvents } from '@nexus/runtime/events/read'
import { type Hex, isAddressEqual, type PublicClient, recoverMessageAddress } from 'viem'
import { type CheckedPayout, checkTransaction, trustedBooks } from '../reconstruct/check.ts'
import { openEvidence } from '../reconstruct/evidence-checker.ts'
import { requireProofOf } from '../reconstruct/proof/chain.ts'
import type { ChainReader } from '../reconstruct/reader.ts'
import { provePayout } from '../reconstruct/reconstruct.ts'
import { type SettlementTransaction, settlementsOf } from '../reconstruct/settlement.ts'
import type { PackSource } from '../reconstruct/store.ts'
import type { LoanAgreement } from './agreement.ts'
import {
  deriveNoticeId,
  exactPercent,
  type MetTrigger,
  noticeText,
  PERCENT_DECIMALS,
  proofLine,
  splitSignature,
} from './text.ts'

export interface NoticeDeps {
  client: PublicClient
  manifest: Manifest
  chain: ChainReader
}

export interface CheckedNotice extends MetTrigger {
  noticeId: Hex
}

/** The unsigned notice of the cover's last settlement, and its proof file. */
export async function draftNotice(deps: NoticeDeps, agreement: LoanAgreement, packs: PackSource) {
  const { client, manifest, chain } = deps
  const { coverId } = agreement
  requireAgreedChain(manifest, agreement)
  await coverAt(deps, coverId)
  const counted = await readEvents(client, {
    address: coverPoolsOf(manifest).address,
    abi: coverPoolsAbi,
    eventName: 'ReadingCounted',
    args: { coverId: BigInt(coverId) },
    fromBlock: chain.firstBlock,
    strict: true,
  })
  const last = counted.at(-1)
  if (!last)
    throw inputError('not-settled', `no evidence has counted for cover ${coverId}: wait until it is settled`, {
      coverId,
    })
  const whole = await settlementsOf(chain, last.transactionHash, [{ blocks: [Number(last.blockNumber)] }])
  const transaction = narrowToCover(whole, manifest, agreement)
  const payout = { chain, packs, book: trustedBooks(manifest) }
  // `nexus reconstruct` checks the whole transaction, so the file covers all of it where it can.
  const all = await provePayout({ ...payout, transaction: whole })
  const checked = all.result.ok ? all : await provePayout({ ...payout, transaction })
  const trigger = await requireTrigger(deps, agreement, transaction, checked)
  if (!checked.proof) throw new Error(`${transaction.hash} holds, but has no proof file`)
  const proof = encodeProof(checked.proof)
  return { ...trigger, proof, text: noticeText(agreement, trigger, proof) }
}

/** @param agreement the lender's own copy */
export async function verifyNotice(
  deps: NoticeDeps,
  agreement: LoanAgreement,
  notice: string,
  proofBytes: Uint8Array,
): Promise<CheckedNotice> {
  const { chain, manifest } = deps
  requireAgreedChain(manifest, agreement)
  const { text, signature } = splitSignature(notice)
  const signer = await recoverMessageAddress({ message: text, signature }).catch(() => null)
  if (signer !== agreement.signer)
    throw verificationError('wrong-notice', `the notice was changed, or ${agreement.signer} did not sign it`)
  const proof = parseProof(proofBytes, 'the proof')
  requireProofOf(proof, chain, proof.payoutTx)
  const transaction = narrowToCover(await settlementsOf(chain, proof.payoutTx, [proof]), manifest, agreement)
  const evidence = openEvidence([{ zip: async aepId => proof.packs.get(aepId) ?? null }])
  const checked = await checkTransaction({ chain, transaction, evidence, book: trustedBooks(manifest) }, proof)
  const trigger = await requireTrigger(deps, agreement, transaction, checked)
  const expected = noticeText(agreement, trigger, proofBytes)
  if (text === expected) return trigger
  const stated = text.split('\n')
  const missing = expected.split('\n').filter(line => !stated.includes(line))
  if (missing.length === 1 && missing[0] === proofLine(proofBytes))
    throw verificationError(
      'wrong-notice',
      'the proof file is not the one that was signed: ask for both files in a zip, because mail can change line ends',
      { missing },
    )
  const problem = missing.length > 0 ? `it should say "${missing.join('", "')}"` : 'lines were added or moved'
  throw verificationError(
    'wrong-notice',
    `the notice does not follow from the agreement, the proof file and the chain: ${problem}`,
    { missing },
  )
}

/** Anyone can settle. A lender must not be able to spoil the notice by adding a bogus settlement to the transaction. */
function narrowToCover(
  transaction: SettlementTransaction,
  manifest: Manifest,
  { coverId }: LoanAgreement,
): SettlementTransaction {
  const { address } = coverPoolsOf(manifest)
  const ofPools = transaction.ofPools.filter(
    one => one.coverId === BigInt(coverId) && isAddressEqual(one.book, address),
  )
  return { ...transaction, settlements: [], ofPools, ofGroups: [] }
}

function requireAgreedChain({ chainId }: Manifest, agreement: LoanAgreement): void {
  if (chainId !== agreement.chainId)
    throw inputError(
      'wrong-chain',
      `the agreement names chain ${agreement.chainId}, but the manifest is for chain ${chainId}`,
    )
}

async function requireTrigger(
  deps: NoticeDeps,
  agreement: LoanAgreement,
  transaction: SettlementTransaction,
  checked: CheckedPayout,
): Promise<CheckedNotice> {
  const { coverId, minPayoutPercent } = agreement
  const { hash, blockNumber, settledAt, covers } = await checked.describe(deps.manifest)
  const failed = checked.result.steps.find(({ ok }) => !ok)
  if (failed)
    throw verificationError(
      'not-proved',
      `the step "${failed.step}" of settlement ${hash} does not hold: ${printable(failed.note || 'it differs')}`,
      { hash },
    )
  const { address: contract } = coverPoolsOf(deps.manifest)
  const readings = covers.find(one => one.coverId === coverId && isAddressEqual(one.contract, contract))?.readings ?? []
  const counted = transaction.ofPools[0]?.events.findLast(event => event.eventName === 'ReadingCounted')
  if (!counted || readings.length === 0)
    throw verificationError('not-proved', `transaction ${hash} counted no evidence for cover ${coverId}`, { hash })
  const { payoutWad } = counted.args
  if (payoutWad < scaleDecimal(`${minPayoutPercent}`, PERCENT_DECIMALS))
    throw verificationError(
      'trigger-not-met',
      `the cover pays ${exactPercent(payoutWad)}, and the agreement needs ${minPayoutPercent} %`,
      { hash },
    )
  for (const { aepId } of readings) await requireFinalEvidence(deps, aepId)
  await requireFinalBlock(deps, blockNumber)
  return { noticeId: deriveNoticeId(agreement), hash, contract, settledAt, payoutWad, readings }
}

/** A pool may pay during a dispute, and evidence may be proved false after it paid. Neither meets a lender's trigger. */
async function requireFinalEvidence(deps: NoticeDeps, aepId: Hex): Promise<void> {
  const { client, manifest } = deps
  const state = await stateOf(deps, aepId)
  const address = hasEvidenceBonds(manifest) && manifest.operatorBonds
  const isFalse =
    address &&
    (await client.readContract({ address, abi: evidenceBondsAbi, functionName: 'falseBy', args: [aepId] })) !== 0
  if (isFalse || state === 'void')
    throw verificationError('not-proved', `evidence ${aepId} was voided or proved false after the settlement`, {
      aepId,
    })
  if (!isFinal(state))
    throw tryAgainError('not-final', `evidence ${aepId} is ${state}: retry when it is final`, { aepId })
}

async function requireFinalBlock({ client, manifest }: NoticeDeps, blockNumber: bigint): Promise<void> {
  if (isFinalAtOnce(manifest.chainId)) return
  const finalized = await readFinalized(client, blockNumber)
  if ('problem' in finalized)
    throw tryAgainError(
      'not-final',
      `the endpoint does not say which blocks are final (${finalized.problem}): use another`,
    )
  if (finalized.block.number < blockNumber)
    throw tryAgainError('not-final', `the settlement's block ${blockNumber} is not final yet: retry later`)
}
