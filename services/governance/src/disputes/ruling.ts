/** Who may decide a dispute: the institutions, or a drawn panel once operators have signed the window again. */

import { type Asset, assetAt } from '@nexus/actions/asset'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { inputError, NexusError } from '@nexus/kit/errors'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import type { Address, Hex } from 'viem'
import { grievanceAssets } from '../grievance/accounts.ts'
import { findingEffectText, type Hearings, readAnsweringBonds, readFindingHoldEnd } from '../grievance/finding.ts'
import { hearingsOf, isSignedAgain } from '../grievance/hearing.ts'
import { shortageOfNetwork } from '../grievance/network-shortage.ts'
import { shortageText } from '../grievance/shortage.ts'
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
    throw inputError(
      'not-disputed',
      `evidence pack ${aepId} is not in dispute: it is ${state}${state === 'void' ? ' already. You can still declare a fault of its signers, as a ruling of its own' : ''}`,
      { aepId, state },
    )
  if (dispute.isStillHeld)
    throw inputError('not-disputed', `evidence pack ${aepId} is upheld already, and held until ${dispute.finalAt}`, {
      aepId,
      state,
    })
  if (decidedBy === 'panel' && (isVoid || (hearing && hearing.state !== 'found-true')))
    throw inputError(
      'for-a-panel',
      `operators signed the window of evidence pack ${aepId} again, so a drawn panel decides. ${hearing?.next ?? 'Ask for one with `nexus dispute hear`.'}`,
      { aepId },
    )
  const contract = (await hearingsOf(chain)) ? 'EvidenceHearings' : 'EvidenceRegistry'
  // Voiding the first report of a window takes effect immediately, and all else after a delay. Each has its own function.
  return isVoid && !(await isSignedAgain(chain, aepId))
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
  /** Lost if the panel finds the evidence true. 0 for a dispute that a panel decides. */
  bondAssets: bigint
  /** The deadline to open it. Null while the signers' committee has no end. */
  possibleUntil: string | null
  /** What a finding of falsehood does, in words. */
  findingEffect: string
  dispute: DisputeView
  call: PreparedRuling['call']
}

type Opening = Pick<HearingQuote, 'call'> & { bondAssets: bigint; until: number }

/** As in AnchorFlags. */
const PROVED_FALSE = 128
/** The registry's end of a committee without a successor. */
const NO_END = 2 ** 40 - 1

const cannotHear = (aepId: Hex, why: string) => inputError('cannot-hear', `evidence pack ${aepId} ${why}`, { aepId })
const openCall = (aepId: Hex) => ({ contract: 'EvidenceHearings', function: 'open', args: [aepId] }) as const

/** The seats can void what a panel is to decide only after a hearing has ended undecided, so that one is opened even without arbiters. */
export const needsArbiters = ({ decidedBy }: DisputeView): boolean => decidedBy !== 'panel'

/**
 * Checks that a hearing can be opened. The fee is approved first, so the contract would revert too late.
 * @throws NexusError `no-hearings`, `no-such-evidence`, `cannot-hear`, `earlier-registry`
 */
export async function quoteHearing(chain: ChainReader, aepId: Hex): Promise<HearingQuote> {
  const hearings = await hearingsOf(chain)
  if (!hearings) throw inputError('no-hearings', 'this network has no hearings: its seats rule on all evidence')
  const dispute = await viewDispute(chain, aepId)
  const [bonds, feeAssets, { timestamp }, { asset, spender }] = await Promise.all([
    readAnsweringBonds(chain, hearings, aepId),
    chain.client.readContract({ ...hearings, functionName: 'feeAssets' }),
    chain.client.getBlock(),
    grievanceAssets(chain),
  ])
  const { state, hearing } = dispute
  const isUndisputed = bonds === 'earlier' && state === 'final'
  const isBonded = bonds !== 'earlier' && bonds !== null
  const isSpent = hearing?.state !== 'undecided' && !hearing?.finding?.wasOverruledWithAll
  if (hearing && (isSpent || !(isBonded || isUndisputed)))
    throw cannotHear(aepId, `has a hearing already. ${hearing.next}`)
  const asked = { chain, hearings, dispute, now: Number(timestamp) }
  const quoteUnbonded = () => (isUndisputed ? quoteUndisputed(asked, feeAssets) : quoteSignedAgain(asked))
  const { call, bondAssets, until } = await (isBonded ? quoteBonded(asked, bonds) : quoteUnbonded())
  const shortage = needsArbiters(dispute) ? await shortageOfNetwork(chain, 'appealPanelSize') : null
  if (shortage)
    throw inputError(
      'cannot-hear',
      `evidence pack ${aepId} cannot be heard, because ${shortageText(shortage)}: ask the seats to rule on it, or wait until more arbiters have joined`,
      { aepId, shortage },
    )
  return {
    feeAssets,
    asset: await assetAt(chain, asset),
    spender,
    bondAssets,
    possibleUntil: until >= NO_END ? null : formatUtcSeconds(until),
    findingEffect: findingEffectText(chain, aepId, bonds, await readFindingHoldEnd(chain, hearings, aepId, bonds)),
    dispute,
    call,
  }
}

/** @returns null if no hearing can be opened on the pack */
export const findHearingQuote = (chain: ChainReader, aepId: Hex): Promise<HearingQuote | null> =>
  quoteHearing(chain, aepId).catch(error => {
    if (error instanceof NexusError && ['no-hearings', 'cannot-hear', 'earlier-registry'].includes(error.code))
      return null
    throw error
  })

interface Asked {
  chain: ChainReader
  hearings: Hearings
  dispute: DisputeView
  /** Unix seconds. */
  now: number
}

/** Any pack, while its signers' bonds are liable. */
async function quoteBonded({ chain, hearings, dispute: { aepId }, now }: Asked, address: Address): Promise<Opening> {
  const { client, manifest } = chain
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi, args: [aepId] } as const
  const [[{ flags }], { configVersion }, bondAssets] = await Promise.all([
    client.readContract({ ...registry, functionName: 'anchorOf' }),
    client.readContract({ ...registry, functionName: 'timeline' }),
    client.readContract({ ...hearings, functionName: 'bondOf', args: [aepId] }),
  ])
  if (flags & PROVED_FALSE) throw cannotHear(aepId, 'is proved false already')
  const bonds = { address, abi: evidenceBondsAbi } as const
  const until = Number(await client.readContract({ ...bonds, functionName: 'liableUntil', args: [configVersion] }))
  if (now >= until)
    throw cannotHear(aepId, `can no longer be heard: its signers were liable until ${formatUtcSeconds(until)}`)
  return { call: openCall(aepId), bondAssets, until }
}

/** Contracts of earlier releases keep no bond for a hearing, so it must end before the bonds are free. */
async function quoteUndisputed(
  { chain, hearings, dispute: { aepId }, now }: Asked,
  feeAssets: bigint,
): Promise<Opening> {
  const { configVersion, bonds } = await readSigningCommittee(chain, aepId)
  const [seconds, freeAt] = await Promise.all([
    chain.client.readContract({ ...hearings, functionName: 'HEARING_SECONDS' }),
    chain.client.readContract({ ...bonds, functionName: 'freeAt', args: [configVersion] }).then(Number),
  ])
  if (freeAt <= now + seconds)
    throw cannotHear(aepId, `can no longer be heard: its signers’ bonds are free from ${formatUtcSeconds(freeAt)}`)
  const call = { contract: 'EvidenceHearings', function: 'openUndisputed', args: [aepId, bonds.address] } as const
  return { call, bondAssets: feeAssets, until: freeAt - seconds }
}

/** Without bonds, and on contracts of earlier releases, the hearing must end before the dispute does. */
async function quoteSignedAgain({ chain, hearings, dispute, now }: Asked): Promise<Opening> {
  const { aepId, state, decidedBy, finalAt } = dispute
  if (decidedBy === null) throw cannotHear(aepId, `is not in dispute: it is ${dispute.isStillHeld ? 'upheld' : state}`)
  if (decidedBy !== 'panel') throw cannotHear(aepId, 'was not signed again after a ruling: the seats decide on it')
  const seconds = await chain.client.readContract({ ...hearings, functionName: 'HEARING_SECONDS' })
  const until = parseUtcSeconds(finalAt) - seconds
  if (until <= now)
    throw cannotHear(
      aepId,
      `is in dispute until ${finalAt}, but a hearing needs until ${formatUtcSeconds(now + seconds)}: make the dispute longer first, with \`nexus dispute hold\` or a decision of three seats`,
    )
  return { call: openCall(aepId), bondAssets: 0n, until }
}
