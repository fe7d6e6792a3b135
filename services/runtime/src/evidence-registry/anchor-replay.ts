/** The state of every pack at a past block, from the registry's events. It needs no archive node, and fits the registries of all releases. */
import type { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import type { AnchorState } from '@nexus/chain/states'
import { unpackHeader } from '@nexus/kit/report'
import type { Hex, ParseEventLogsReturnType } from 'viem'

export type RegistryEvent = ParseEventLogsReturnType<typeof evidenceRegistryAbi, undefined, true>[number]
type EventArgs<Name> = Extract<RegistryEvent, { eventName: Name }>['args']

/** Times are unix seconds. */
export interface ReplayedAnchor {
  state: AnchorState
  finalAt: number
  voidedAt: number | null
  /** Null on registries of earlier releases too: there, only the bonds know. */
  provedFalseAt: number | null
}

interface Pack {
  window: Window
  challengeEndsAt: number
  finalAt: number
  /** Null unless it was disputed. */
  disputedUntil: number | null
  voidedAt: number | null
  provedFalseAt: number | null
}

/** A window of a feed, under one committee. */
interface Window {
  committee: Committee
  packs: Pack[]
  heldUntil: number
}

interface Committee {
  windows: Map<string, Window>
  heldUntil: Map<Hex, number>
}

export interface ReplayOptions {
  challengeSeconds: number
  /** The time of the last block. */
  now: number
  blockTime(blockNumber: bigint): Promise<number>
}

/** @param events all of the registry's, in the chain's order */
export async function replayAnchors(
  events: readonly RegistryEvent[],
  { challengeSeconds, now, blockTime }: ReplayOptions,
): Promise<Map<Hex, ReplayedAnchor>> {
  const packs = new Map<Hex, Pack>()
  const committees = new Map<number, Committee>()

  function findCommittee(configVersion: number): Committee {
    const committee = committees.get(configVersion) ?? { windows: new Map(), heldUntil: new Map() }
    committees.set(configVersion, committee)
    return committee
  }

  function findWindow(feedId: Hex, { from, to, configVersion }: Record<'from' | 'to' | 'configVersion', number>) {
    const [committee, key] = [findCommittee(configVersion), `${feedId} ${from} ${to}`]
    const window = committee.windows.get(key) ?? { committee, packs: [], heldUntil: 0 }
    committee.windows.set(key, window)
    return window
  }

  function addPack({ aepId, feedId, header, finalAt }: EventArgs<'AepAnchored'>): void {
    const window = findWindow(feedId, unpackHeader(header))
    const pack = { window, challengeEndsAt: finalAt, finalAt, disputedUntil: null, voidedAt: null, provedFalseAt: null }
    packs.set(aepId, pack)
    window.packs.push(pack)
    applyHolds(pack, challengeSeconds)
  }

  function holdWindow(args: EventArgs<'WindowHeld'>, at: number): void {
    const window = findWindow(args.feedId, args)
    window.heldUntil = args.heldUntil
    for (const pack of listOpen([window], at)) {
      if (pack.disputedUntil !== null && at < pack.disputedUntil) pack.disputedUntil = args.heldUntil
      applyHolds(pack, challengeSeconds)
    }
  }

  function holdCommittee({ configVersion, operator, heldUntil }: EventArgs<'CommitteeHeld'>, at: number): void {
    const committee = findCommittee(configVersion)
    committee.heldUntil.set(operator, heldUntil)
    for (const pack of listOpen(committee.windows.values(), at)) applyHolds(pack, challengeSeconds)
  }

  function discredit(configVersion: number, at: number): void {
    for (const pack of listOpen(findCommittee(configVersion).windows.values(), at)) pack.voidedAt ??= at
  }

  for (const event of events) {
    const readTime = () => blockTime(event.blockNumber)
    const pack = event.args && 'aepId' in event.args ? packs.get(event.args.aepId) : undefined
    if (event.eventName === 'AepAnchored') addPack(event.args)
    else if (event.eventName === 'WindowHeld') holdWindow(event.args, await readTime())
    else if (event.eventName === 'CommitteeHeld') holdCommittee(event.args, await readTime())
    else if (event.eventName === 'CommitteeDiscredited') discredit(event.args.configVersion, await readTime())
    else if (pack) applyOwnEvent(pack, event, await readTime())
  }
  return new Map([...packs].map(([aepId, pack]) => [aepId, describePack(pack, now)]))
}

const listOpen = (windows: Iterable<Window>, at: number): Pack[] =>
  [...windows].flatMap(({ packs }) => packs.filter(pack => pack.voidedAt === null && at < pack.finalAt))

/** For an open pack: every hold so far has reached it. */
function applyHolds(pack: Pack, challengeSeconds: number): void {
  const { window, disputedUntil } = pack
  const committeeOpenUntil = Math.max(0, ...window.committee.heldUntil.values()) + challengeSeconds
  pack.finalAt =
    disputedUntil !== null && disputedUntil >= committeeOpenUntil
      ? disputedUntil
      : Math.max(pack.challengeEndsAt, committeeOpenUntil, window.heldUntil + challengeSeconds)
}

function applyOwnEvent(pack: Pack, event: RegistryEvent, at: number): void {
  if (event.eventName === 'AepDisputed' || event.eventName === 'DisputeExtended') {
    pack.disputedUntil = event.args.upheldAt
    pack.finalAt = event.args.upheldAt
  } else if (event.eventName === 'AepUpheld') pack.finalAt = at
  else if (event.eventName === 'AepStillHeld') {
    pack.disputedUntil = 0 // it waits like an undisputed pack
    pack.finalAt = event.args.finalAt
  } else if (event.eventName === 'AepVoided') pack.voidedAt ??= at
  else if (event.eventName === 'AepMarkedFalse') pack.provedFalseAt = at
}

function describePack({ finalAt, disputedUntil, voidedAt, provedFalseAt }: Pack, now: number): ReplayedAnchor {
  if (voidedAt !== null) return { state: 'void', finalAt, voidedAt, provedFalseAt }
  if (disputedUntil === null) return { state: now < finalAt ? 'anchored' : 'final', finalAt, voidedAt, provedFalseAt }
  return { state: now < finalAt ? 'disputed' : 'upheld', finalAt, voidedAt, provedFalseAt }
}
