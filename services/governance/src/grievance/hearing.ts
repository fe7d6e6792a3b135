import { unlessRefused } from '@nexus/actions/unless-refused'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { evidenceHearingsAbi } from '@nexus/chain/abi/EvidenceHearings'
import { timedPanelsAbi } from '@nexus/chain/abi/TimedPanels'
import { generationOf } from '@nexus/chain/generations'
import { hearingStateOf, type hearingStates } from '@nexus/chain/states'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, type Hex, isAddressEqual } from 'viem'
import { roleId } from '../powers/roles.ts'
import { grievanceContracts } from './contracts.ts'
import {
  countLostBonds,
  type FindingReader,
  type FindingView,
  findingEffectText,
  findingText,
  readAnsweringBonds,
  readFinding,
  readFindingHoldEnd,
  usedHoldText,
} from './finding.ts'
import { type DeskTerms, deskTerms } from './terms.ts'

/** As in SeatState. */
const seatStates = ['seated', 'committed', 'revealed', 'recused'] as const

/** A hearing has one panel. */
export const HEARING_INSTANCE = 1
/** An arbiter's vote, as a ruling of the panels. */
export const hearingVotes = { void: 1, uphold: 0 } as const
export type HearingVote = keyof typeof hearingVotes

export interface HearingSeat {
  arbiter: Address
  state: (typeof seatStates)[number]
  /** Both are null until the arbiter has published them. */
  vote: HearingVote | null
  reasons: string | null
}

export interface HearingView {
  aepId: Hex
  /** Its number at the panels. */
  caseId: bigint
  state: Exclude<(typeof hearingStates)[number], 'none'>
  opener: Address
  /** Unix seconds. */
  openedAt: number
  /** The pack had a hearing before this one. */
  isRetry: boolean
  seats: HearingSeat[]
  /** The panel is done, and waits for somebody to have its votes counted. */
  isCountDue: boolean
  /** What the arbiters do now, and until when, in Unix seconds. Null unless the panel sits and has work left. */
  phase: { kind: 'commit' | 'reveal'; commitBy: number; revealBy: number } | null
  /** The random number that a draw by time waits for. Null otherwise. */
  awaited: { beacon: Address; round: bigint } | null
  /** Null unless the panel found the pack false, and where a finding acts at once. */
  finding: FindingView | null
  /** What a finding of falsehood does on this network, in words. */
  findingEffect: string
  /** Null unless a finding waits while no hold of findings is on its committee. */
  holdWarning: string | null
  /** The next step, its deadline and who can take it, in words. */
  next: string
}

/** The contract for hearings, or null where the network has none or has not given it the power to rule yet. */
export async function hearingsOf({ client, manifest }: FindingReader) {
  const address = manifest.contracts?.['EvidenceHearings']
  if (!address) return null
  const [canRule] = await client.readContract({
    address: manifest.accessManager,
    abi: accessManagerAbi,
    functionName: 'hasRole',
    args: [roleId('ADJUDICATOR', generationOf(manifest)), address],
  })
  return canRule ? ({ address, abi: evidenceHearingsAbi } as const) : null
}

/** @returns null if the evidence has no hearing */
export async function viewHearing(chain: SmallChainReader, aepId: Hex): Promise<HearingView | null> {
  const { client, manifest } = chain
  const hearings = await hearingsOf(chain)
  if (!hearings) return null
  const hearing = await client.readContract({ ...hearings, functionName: 'hearingOf', args: [aepId] })
  const state = hearingStateOf(hearing.state)
  if (state === 'none') return null
  const { panels } = grievanceContracts(chain)
  const caseId = await client.readContract({ ...hearings, functionName: 'caseOf', args: [aepId] })
  const args = [caseId, HEARING_INSTANCE] as const
  const range = { ...hearings, args: { aepId }, fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  const [seats, panel, isOver, areCommitsOver, drawSeconds, { timestamp }, published] = await Promise.all([
    client.readContract({ ...panels, functionName: 'seatsOf', args }),
    client.readContract({ ...panels, functionName: 'panelOf', args }),
    client.readContract({ ...panels, functionName: 'isOver', args }),
    client.readContract({ ...panels, functionName: 'areCommitsOver', args }),
    client.readContract({ ...hearings, functionName: 'DRAW_SECONDS' }),
    client.getBlock(),
    readEvents(client, { ...range, eventName: 'ReasonsPublished' }),
  ])
  const [openings, bonds, finding] = await Promise.all([
    readEvents(client, { ...range, eventName: 'HearingOpened' }),
    readAnsweringBonds(chain, hearings, aepId),
    state === 'found-false' ? readFinding(chain, hearings, aepId) : null,
  ])
  const holdEnd = await readFindingHoldEnd(chain, hearings, aepId, bonds)
  const isUnheld = finding?.state === 'waiting' && holdEnd !== null && holdEnd <= timestamp
  const holdWarning = isUnheld ? `The committee is not held. ${usedHoldText(holdEnd)}` : null
  const isExecuted = finding?.state === 'executed' && bonds !== null && bonds !== 'earlier'
  const lostBonds = isExecuted ? await countLostBonds(chain, bonds, aepId) : 0
  const seatOf = ({ arbiter, state: seatState }: (typeof seats)[number], place: number): HearingSeat => {
    const hasExplained = (hearing.explained & (1 << place)) !== 0 // not in an earlier hearing
    const said = published.findLast(event => hasExplained && isAddressEqual(event.args.arbiter, arbiter))?.args
    const vote = said?.ruling === hearingVotes.void ? 'void' : 'uphold'
    return {
      arbiter,
      state: seatStates[seatState] ?? 'seated',
      vote: said ? vote : null,
      reasons: said?.reasons ?? null,
    }
  }
  const drawBy = hearing.openedAt + drawSeconds
  const awaited = state === 'drawing' && timestamp < drawBy ? await awaitedRound(chain, hearing.drawBlock) : null
  const advance = `\`nexus dispute advance ${aepId}${awaited ? ' --signature HEX' : ''}\``
  const number = awaited ? `drand has signed round ${awaited.round}` : 'its random number exists'
  const whileSitting = areCommitsOver
    ? `The arbiters publish their votes and reasons until ${formatUtcSeconds(panel.revealBy)}, with \`nexus dispute reveal\`.`
    : `The arbiters vote until ${formatUtcSeconds(panel.commitBy)}, with \`nexus dispute commit\`.`
  const next = {
    drawing:
      timestamp < drawBy
        ? `Anyone can draw the panel once ${number}, until ${formatUtcSeconds(drawBy)}: ${advance}.`
        : `No panel was drawn in time. Anyone can close the hearing now: ${advance}.`,
    sitting: isOver ? `Anyone can have the votes counted now: ${advance}.` : whileSitting,
    'found-false': [
      'The panel found the evidence false.',
      finding && findingText(chain, aepId, finding, Number(timestamp), lostBonds),
      holdWarning,
    ]
      .filter(Boolean)
      .join(' '),
    'found-true': 'The panel found the evidence true.',
    undecided: `No panel decided. The seats can rule while a dispute lasts.${againText(bonds)}`,
  }[state]
  return {
    aepId,
    caseId,
    state,
    opener: hearing.opener,
    openedAt: hearing.openedAt,
    isRetry: openings.length > 1,
    seats: seats.map(seatOf),
    isCountDue: state === 'sitting' && isOver,
    phase:
      state === 'sitting' && !isOver
        ? { kind: areCommitsOver ? 'reveal' : 'commit', commitBy: panel.commitBy, revealBy: panel.revealBy }
        : null,
    awaited,
    finding,
    findingEffect: findingEffectText(chain, aepId, bonds, holdEnd),
    holdWarning,
    next,
  }
}

function againText(bonds: Address | 'earlier' | null): string {
  if (bonds === null) return ''
  return bonds === 'earlier' ? ' Undisputed evidence can be heard again.' : ' The evidence can be heard again.'
}

/** The terms that a hearing was opened under; today's if the pack has none. */
export async function readHearingTerms(chain: SmallChainReader, aepId: Hex): Promise<DeskTerms> {
  const hearings = await hearingsOf(chain)
  const hearing =
    hearings && (await chain.client.readContract({ ...hearings, functionName: 'hearingOf', args: [aepId] }))
  return (await deskTerms(chain, hearing?.termsVersion || undefined)).terms
}

/** Whether the institutions have voided a report of the pack's window. */
export async function isSignedAgain(chain: SmallChainReader, aepId: Hex): Promise<boolean> {
  const hearings = await hearingsOf(chain)
  return hearings !== null && chain.client.readContract({ ...hearings, functionName: 'isSignedAgain', args: [aepId] })
}

/** Who can void evidence that is in dispute. */
export async function deciderOf(
  chain: SmallChainReader,
  aepId: Hex,
  hearing: HearingView | null,
): Promise<'institutions' | 'panel'> {
  const hasLapsed = hearing?.state === 'undecided' || (hearing?.isRetry && hearing.state !== 'found-true')
  return !hasLapsed && (await isSignedAgain(chain, aepId)) ? 'panel' : 'institutions'
}

/** The round of drand that a draw waits for. Null if it is published, or if panels are drawn by blocks. */
export async function awaitedRound(chain: SmallChainReader, drawAt: bigint): Promise<HearingView['awaited']> {
  const panels = { address: grievanceContracts(chain).panels.address, abi: timedPanelsAbi } as const
  // panels that draw by blocks have no such function
  const beacon = await unlessRefused(() => chain.client.readContract({ ...panels, functionName: 'beacon' }))
  if ('refusal' in beacon) return null
  const [round, number] = await chain.client.readContract({ ...panels, functionName: 'drawBlockAt', args: [drawAt] })
  return BigInt(number) === 0n ? { beacon: beacon.value, round } : null
}

/** The hearings that are not closed or whose finding waits, oldest first. With an account, those that it opened or sits on. */
export async function openHearings(chain: SmallChainReader, account?: Address): Promise<HearingView[]> {
  const [open, waiting] = await Promise.all([listOpenHearings(chain), listWaitingFindings(chain)])
  const aepIds = new Set([...waiting.map(({ aepId }) => aepId), ...open])
  const views = await Promise.all([...aepIds].map(aepId => viewHearing(chain, aepId)))
  return views.filter(view => view !== null).filter(view => !account || takesPartIn(view, account))
}

export const takesPartIn = ({ opener, seats }: HearingView, account: Address): boolean =>
  [opener, ...seats.map(({ arbiter }) => arbiter)].some(one => isAddressEqual(one, account))

/** The evidence packs whose hearings are not closed, oldest first. */
export async function listOpenHearings(chain: SmallChainReader): Promise<Hex[]> {
  const hearings = await hearingsOf(chain)
  if (!hearings) return []
  const range = { ...hearings, fromBlock: BigInt(chain.manifest.deployedAtBlock), strict: true } as const
  const [opened, closed] = await Promise.all([
    readEvents(chain.client, { ...range, eventName: 'HearingOpened' }),
    readEvents(chain.client, { ...range, eventName: 'HearingClosed' }),
  ])
  // Evidence can be heard again.
  const closings = Map.groupBy(closed, ({ args }) => args.aepId)
  return [...Map.groupBy(opened, ({ args }) => args.aepId)]
    .filter(([aepId, openings]) => openings.length > (closings.get(aepId)?.length ?? 0))
    .map(([aepId]) => aepId)
}

/** Every pack that has had a hearing, oldest first. */
export async function listHeardPacks(chain: SmallChainReader): Promise<Hex[]> {
  const hearings = await hearingsOf(chain)
  if (!hearings) return []
  const fromBlock = BigInt(chain.manifest.deployedAtBlock)
  const opened = await readEvents(chain.client, { ...hearings, eventName: 'HearingOpened', fromBlock, strict: true })
  return [...new Set(opened.map(({ args }) => args.aepId))]
}

export interface WaitingFinding extends FindingView {
  aepId: Hex
}

/** The findings that can be overruled, oldest first. */
export const listWaitingFindings = async (chain: FindingReader): Promise<WaitingFinding[]> =>
  (await listFindings(chain)).filter(({ state }) => state === 'waiting')

/** The latest finding on each pack, oldest first. */
export async function listFindings(chain: FindingReader): Promise<(FindingView & { aepId: Hex })[]> {
  const hearings = await hearingsOf(chain)
  if (!hearings) return []
  const fromBlock = BigInt(chain.manifest.deployedAtBlock)
  const made = await readEvents(chain.client, { ...hearings, eventName: 'FindingMade', fromBlock, strict: true })
  const findings = [...new Set(made.map(({ args }) => args.aepId))].map(async aepId => {
    const finding = await readFinding(chain, hearings, aepId)
    return finding ? [{ ...finding, aepId }] : []
  })
  return (await Promise.all(findings)).flat()
}
