/** Who may decide a dispute: the institutions, or a drawn panel once operators have signed the window again. */
import { type Asset, assetAt } from '@nexus/cover/onchain/asset'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import type { ChainReader } from '@nexus/runtime/chain-reader'
import type { Address, Hex } from 'viem'
import { grievanceAssets } from '../grievance/accounts.ts'
import { hearingsOf } from '../grievance/hearing.ts'
import { readSigningCommittee } from './committee-holds.ts'
import { type DisputeView, viewDispute } from './view.ts'

export interface PreparedRuling {
  call: { contract: 'EvidenceHearings' | 'EvidenceRegistry'; function: string; args: readonly unknown[] }
  dispute: DisputeView
}

/** A ruling of the institutions. @throws NexusError `no-such-evidence`, `not-disputed`, `for-a-panel` */
export async function prepareRuling(
  chain: ChainReader,
  { aepId, isVoid, reasonHash }: { aepId: Hex; isVoid: boolean; reasonHash: Hex },
): Promise<PreparedRuling> {
  const dispute = await viewDispute(chain, aepId)
  const { state, decidedBy, hearing } = dispute
  if (state !== 'disputed')
    throw inputError('not-disputed', `evidence pack ${aepId} is not in dispute: it is ${state}`, { aepId, state })
  if (decidedBy === 'panel' && (isVoid || hearing))
    throw inputError(
      'for-a-panel',
      `operators signed the window of evidence pack ${aepId} again, so a drawn panel decides. ${hearing?.next ?? 'Ask for one with `nexus dispute hear`.'}`,
      { aepId },
    )
  const contract = (await hearingsOf(chain)) ? 'EvidenceHearings' : 'EvidenceRegistry'
  // Voiding the first report of a window takes effect immediately, and all else after a delay. Each has its own function.
  return isVoid && !hearing
    ? { call: { contract, function: 'voidDisputed', args: [aepId, reasonHash] }, dispute }
    : { call: { contract, function: 'rule', args: [aepId, !isVoid, reasonHash] }, dispute }
}

/** The decision that signing a pack was a fault. It is a proof: the committee is closed, and its open packs are void. */
export const faultCall = (aepId: Hex, reasonHash: Hex) =>
  ({ contract: 'OperatorBonds', function: 'declareCulpable', args: [aepId, reasonHash] }) as const

export interface HearingQuote {
  feeAssets: bigint
  asset: Asset
  /** The contract that takes fee and bond. */
  spender: Address
  /** Lost if the panel finds the evidence true. 0 for disputed evidence. */
  bondAssets: bigint
  call: PreparedRuling['call']
}

/**
 * Checks that a hearing can be opened. The fee is approved first, so the contract would revert too late.
 * @throws NexusError `no-hearings`, `no-such-evidence`, `cannot-hear`, `earlier-registry`
 */
export async function quoteHearing(chain: ChainReader, aepId: Hex): Promise<HearingQuote> {
  const { client } = chain
  const hearings = await hearingsOf(chain)
  if (!hearings) throw inputError('no-hearings', 'this network has no hearings: its institutions rule on all evidence')
  const { state, decidedBy, hearing, finalAt } = await viewDispute(chain, aepId)
  const refuse = (why: string) => inputError('cannot-hear', `evidence pack ${aepId} ${why}`, { aepId })
  const isUndisputed = state === 'final'
  if (hearing && !(isUndisputed && hearing.state === 'undecided'))
    throw refuse(`has a hearing already. ${hearing.next}`)
  if (!isUndisputed && state !== 'disputed') throw refuse(`is not in dispute: it is ${state}`)
  if (!isUndisputed && decidedBy !== 'panel')
    throw refuse('was not signed again after a ruling: the institutions decide on it')
  const [seconds, feeAssets, { timestamp }, { asset, spender }] = await Promise.all([
    client.readContract({ ...hearings, functionName: 'HEARING_SECONDS' }),
    client.readContract({ ...hearings, functionName: 'feeAssets' }),
    client.getBlock(),
    grievanceAssets(chain),
  ])
  const neededUntil = Number(timestamp) + seconds
  const price = { feeAssets, asset: await assetAt(chain, asset), spender }
  if (isUndisputed) {
    const { configVersion, bonds } = await readSigningCommittee(chain, aepId)
    const freeAt = await client.readContract({ ...bonds, functionName: 'freeAt', args: [configVersion] })
    if (freeAt <= neededUntil)
      throw refuse(`can no longer be heard: its signers’ bonds are free from ${formatUtcSeconds(Number(freeAt))}`)
    const call = { contract: 'EvidenceHearings', function: 'openUndisputed', args: [aepId, bonds.address] } as const
    return { ...price, bondAssets: feeAssets, call }
  }
  if (parseUtcSeconds(finalAt) <= neededUntil)
    throw refuse(
      `is in dispute until ${finalAt}, but a hearing needs until ${formatUtcSeconds(neededUntil)}: make the dispute longer first, with \`nexus dispute hold\` or a decision of three seats`,
    )
  return { ...price, bondAssets: 0n, call: { contract: 'EvidenceHearings', function: 'open', args: [aepId] } }
}
