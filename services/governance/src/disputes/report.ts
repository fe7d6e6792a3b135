/** All that those who rule, sign or object need to know about one pack. */

import type { Asset } from '@nexus/actions/asset'
import type { HistoryEntry } from '@nexus/actions/reasons'
import { hasEvidenceBonds } from '@nexus/chain/frozen'
import { inputError } from '@nexus/kit/errors'
import type { Message } from '@nexus/kit/message'
import type { ChainReader, SmallChainReader } from '@nexus/runtime/chain/reader'
import { forecastSlashing, type SlashingForecast } from '@nexus/staking/operator-bonds/forecast'
import { readBondLedger } from '@nexus/staking/operator-bonds/ledger'
import { readSlashingReport, type SlashingReport } from '@nexus/staking/operator-bonds/slashing-report'
import { readBondTerms } from '@nexus/staking/operator-bonds/terms'
import type { Address, Hex } from 'viem'
import { shortageOfNetwork } from '../grievance/network-shortage.ts'
import type { DecisionStep } from '../nvm/describe.ts'
import { type BondClaims, forecastClaims } from './claims.ts'
import { readEarlyPayoutAt } from './covers.ts'
import { listRulingDecisions, type OpenRuling, readOpenRulings } from './decisions.ts'
import { readPackHistory } from './history.ts'
import { type DisputeLog, eventsNamed, readDisputeLog, readSignedPacks, type SignedPack } from './log.ts'
import { say } from './messages.ts'
import { listPayoutsAtStake, type PayoutAtStake } from './payouts.ts'
import { needsArbiters } from './ruling.ts'
import {
  findClosing,
  hasSuccessor,
  isAtFault,
  isSuspect,
  readLiability,
  readStanding,
  type Standing,
} from './standing.ts'
import { describeTiming, findLastVote, missesDispute, pickRuling, readDelays } from './timing.ts'
import { type DisputeView, viewDispute } from './view.ts'

export interface Stakes {
  covers: PayoutAtStake[]
  /** Unix seconds. */
  paysEarlyAt: number | undefined
  /** Of each signer. Null if no bond answers for the pack. */
  signerBond: { assets: bigint; asset: Asset } | null
  /** What the disputer paid. 0 for the holder of the role. */
  disputerAssets: bigint
}

export interface Slashing extends SlashingForecast {
  /** Who can claim the rest of the bonds. Null where `shares` is. */
  claims: BondClaims | null
}

export interface DisputeReport {
  now: number
  pack: SignedPack
  standing: Standing
  view: DisputeView
  history: HistoryEntry[]
  /** The step of the history that opened the dispute. */
  objection: HistoryEntry | undefined
  /** Null unless the pack was disputed, heard or voided. */
  stakes: Stakes | null
  /** The open decisions that can still be carried out. */
  decisions: OpenRuling[]
  /** The last moment for each ruling, while the seats decide its dispute. */
  timing: Message | null
  /** The next deadline of an open dispute: that of the proposed ruling, else the last useful vote of the seats, or else its end. */
  ruleBy?: number
  /** What the seats must do by then. Left out where they do not rule. */
  ruleStep?: DecisionStep['kind']
  /** Who would lose and gain by a slashing. Left out unless a ruling can slash. */
  slashing?: Slashing
  /** The signers' bonds answer for it, and no ruling or proof has found them at fault. */
  isLiable: boolean
  /** Its state allows a slashing without a voiding. */
  isSuspect: boolean
  isAtFault: boolean
  slashed: Address[]
  /** Who got the bonds that its committee has lost. Null unless a signer lost one for this pack, and for the bonds of an earlier release. */
  slashingReport: SlashingReport | null
  /** Its signers are at fault, and an accusation can still take their bonds. */
  canBeAccused: boolean
  /** A hearing can be opened, and the register has the arbiters that it needs. */
  canBeHeard: boolean
  /** A hearing would find too few arbiters. */
  lacksArbiters: boolean
  /** Its committee is closed, and has no successor. */
  needsCommittee: boolean
  /** A bond or a reward of its dispute can be paid out. */
  canBeCollected: boolean
}

/** The packs with an open dispute first. Then those that were contested, and whose signers can be slashed. */
export async function listPacksToRule(chain: SmallChainReader): Promise<Standing[]> {
  const [log, { timestamp }] = await Promise.all([readDisputeLog(chain), chain.client.getBlock()])
  const aepIds = new Set(eventsNamed(log, 'AepDisputed', 'AepVoided').map(({ args }) => args.aepId))
  const read = (await readSignedPacks(chain, log, [...aepIds])).map(async pack => {
    const standing = await readStanding(chain, pack.aepId)
    const isSlashable =
      isSuspect(log, standing, pack) && (await readLiability(chain, pack.configVersion, Number(timestamp)))
    return standing.isOpen || isSlashable ? [standing] : []
  })
  return (await Promise.all(read)).flat().sort((a, b) => Number(b.isOpen) - Number(a.isOpen))
}

/** As the decision's own description has it: dissent moves the last vote. Few packs have a ruling, so its code loads only then. */
async function readNextStep(chain: ChainReader, id: Hex): Promise<DecisionStep | null> {
  const [{ readDecision }, { nextStep }] = await Promise.all([import('../decisions.ts'), import('../nvm/describe.ts')])
  return nextStep(await readDecision(chain, id))
}

async function readSlashing(chain: ChainReader, pack: SignedPack, { cost }: DisputeView): Promise<Slashing | null> {
  const forecast = await forecastSlashing(chain, pack, cost?.contract)
  if (!forecast) return null
  return {
    ...forecast,
    claims: forecast.shares && (await forecastClaims(chain, pack.aepId, forecast.shares.restAssets)),
  }
}

/** The `slashingReport` of a pack's report. @param log is read if it is left out */
export async function findSlashingReport(
  chain: ChainReader,
  aepId: Hex,
  log?: DisputeLog,
): Promise<SlashingReport | null> {
  if (!hasEvidenceBonds(chain.manifest)) return null
  const lost = eventsNamed(log ?? (await readDisputeLog(chain)), 'BondSlashed').find(
    ({ args }) => args.offence === aepId,
  )
  if (!lost) return null
  const ledger = await readBondLedger(chain)
  const version = ledger.bonds.find(bond => bond.committeeId === lost.args.committeeId && bond.version)?.version
  return version === undefined ? null : readSlashingReport(chain, ledger, version)
}

/** The `slashing` of a pack's report. Most packs were never contested, and need no report. */
export async function findSlashing(chain: ChainReader, view: DisputeView): Promise<Slashing | undefined> {
  const isContested = view.wasDisputed || view.state === 'void'
  return isContested && hasEvidenceBonds(chain.manifest)
    ? (await readDisputeReport(chain, view.aepId)).slashing
    : undefined
}

/** @throws NexusError `no-such-evidence` */
export async function readDisputeReport(chain: ChainReader, aepId: Hex): Promise<DisputeReport> {
  const [log, view, { timestamp }] = await Promise.all([
    readDisputeLog(chain),
    viewDispute(chain, aepId),
    chain.client.getBlock(),
  ])
  const now = Number(timestamp)
  const [[pack], standing] = await Promise.all([readSignedPacks(chain, log, [aepId]), readStanding(chain, aepId)])
  if (!pack)
    throw inputError('no-such-evidence', `this chain has no evidence pack ${aepId}: check the ID and the chain`, {
      aepId,
    })
  const isContested = view.wasDisputed || view.hearing !== null || view.state === 'void'
  const suspect = isSuspect(log, standing, pack)
  const [all, liability] = await Promise.all([
    isContested || suspect ? listRulingDecisions(chain) : [],
    readLiability(chain, pack.configVersion, now),
  ])
  const isWaiting = view.hearing?.finding?.state === 'waiting'
  const decisions = all.filter(({ kind, subject }) =>
    kind === 'overruleAll' ? isWaiting && subject === `${pack.configVersion}` : subject === aepId,
  )
  const isPossible = ({ kind }: OpenRuling) =>
    kind === 'slash'
      ? suspect
      : kind === 'extend'
        ? standing.canBeExtended
        : kind.startsWith('overrule')
          ? isWaiting
          : standing.isOpen
  const bonds = eventsNamed(log, 'DisputeBonded', 'DisputeHeld').filter(
    ({ args }) => args.aepId === aepId && args.bondAssets > 0n,
  )
  const slashed = eventsNamed(log, 'BondSlashed').flatMap(({ args }) => (args.offence === aepId ? args.operator : []))

  async function readStakes(): Promise<Stakes> {
    const [covers, terms] = await Promise.all([
      listPayoutsAtStake(chain, aepId),
      liability || slashed.length > 0 ? readBondTerms(chain) : null,
    ])
    const paysEarly = standing.isOpen && covers.some(({ paysDuringDispute }) => paysDuringDispute)
    return {
      covers,
      paysEarlyAt: paysEarly ? await readEarlyPayoutAt(chain, aepId) : undefined,
      signerBond: terms && terms.bondAssets > 0n ? { assets: terms.bondAssets, asset: terms.asset } : null,
      disputerAssets: bonds[0]?.eventName === 'DisputeBonded' ? bonds[0].args.bondAssets : 0n,
    }
  }

  const atFault = isAtFault(log, aepId)
  const isLiable = liability !== null && !atFault
  const { hearing } = view
  const isHearable =
    chain.manifest.contracts?.['EvidenceHearings'] !== undefined &&
    (isLiable || view.decidedBy === 'panel') &&
    (!hearing || hearing.state === 'undecided' || hearing.finding?.wasOverruledWithAll === true)
  const [history, stakes, open, delays, slashing, slashingReport, shortage] = await Promise.all([
    readPackHistory(chain, { log, pack, standing, decisions }),
    isContested ? readStakes() : null,
    readOpenRulings(chain, decisions),
    standing.isOpen ? readDelays(chain, aepId) : {},
    isLiable && (standing.isOpen || suspect) ? readSlashing(chain, pack, view) : null,
    findSlashingReport(chain, aepId, log),
    isHearable ? shortageOfNetwork(chain, 'appealPanelSize') : null,
  ])
  const timing = { ...standing, delays, now }
  const count = (...names: ('BondReturned' | 'BondForfeited' | 'DisputerRewarded' | 'EvidenceProvedFalse')[]) =>
    eventsNamed(log, ...names).filter(({ args }) => args.aepId === aepId).length
  const isBondDue = view.bondOutcome?.kind === 'returned' && count('BondReturned', 'BondForfeited') < bonds.length
  const isRewardDue =
    bonds.length > 0 &&
    count('DisputerRewarded') === 0 &&
    slashingReport?.shares.some(({ kind, isPaid }) => kind === 'disputer' && !isPaid) === true
  const possible = open.filter(one => isPossible(one) && !missesDispute(one, timing))
  const ruling = standing.isOpen ? pickRuling(possible) : undefined
  const next = ruling && (await readNextStep(chain, ruling.id))
  const areSeatsAsked = view.decidedBy === 'institutions' && chain.manifest.governance !== undefined
  return {
    now,
    pack,
    standing,
    view,
    history,
    objection: history.find(({ what }) => what.key === say('step.disputed').key),
    stakes,
    decisions: possible,
    ruleBy: next?.endsAt ?? (areSeatsAsked ? findLastVote(undefined, timing) : standing.finalAt),
    ...((next || areSeatsAsked) && { ruleStep: next?.kind ?? 'vote' }),
    ...(slashing && { slashing }),
    timing: view.decidedBy === 'institutions' ? describeTiming(timing, open) : null,
    isLiable,
    isSuspect: suspect,
    isAtFault: atFault,
    slashed,
    slashingReport,
    canBeAccused: atFault && !!stakes?.signerBond && slashed.length === 0 && count('EvidenceProvedFalse') === 0,
    canBeHeard: isHearable && (shortage === null || !needsArbiters(view)),
    lacksArbiters: shortage !== null,
    needsCommittee: isContested && !!findClosing(log, pack.configVersion) && !hasSuccessor(log, pack.configVersion),
    canBeCollected: isBondDue || isRewardDue,
  }
}
