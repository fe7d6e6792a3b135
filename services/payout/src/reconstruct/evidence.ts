import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { ReportFlag } from '@nexus/kit/report'
import { readEvents } from '@nexus/runtime/events/read'
import type { Hex } from 'viem'
import type { PolicyChainFacts } from './chain-facts.ts'
import { inChunks, isBefore, type Position } from './reader.ts'

/** Why evidence did not pay under the terms when it was settled; nothing when it did. */
export async function objectionsTo(
  facts: Pick<PolicyChainFacts, 'chain' | 'registry' | 'anchor' | 'terms' | 'settledAt' | 'aepId'> & {
    settlement: Position
  },
): Promise<string[]> {
  const [evidence, asked, settledAt] = [await facts.anchor(), await facts.terms(), await facts.settledAt()]
  const fits =
    asked.readings === 'any'
      ? evidence.from >= asked.from && evidence.to <= asked.to
      : evidence.from === asked.from && evidence.to === asked.to
  const { isVoid, isUpheld, finalAt } = await lifeOf(facts, facts.settlement, facts.aepId, evidence.finalAt)
  const all: [boolean, string][] = [
    [evidence.feedId !== asked.feedId, 'another feed'],
    [!fits, 'another window'],
    [evidence.eql < asked.minEql, 'its level is too low'],
    [(evidence.flags & ReportFlag.provisional) !== 0 && asked.evidence === 'final', 'provisional'],
    [isVoid, 'void'],
    [!isUpheld && settledAt < finalAt, 'not final'],
  ]
  return all.flatMap(([objects, why]) => (objects ? [why] : []))
}

export interface Life {
  isVoid: boolean
  isUpheld: boolean
  /** A dispute without a ruling upholds the anchor when its own time is over. */
  finalAt: number
  /** The block of its dispute, unless somebody extended that. */
  disputedIn?: bigint | undefined
}

type LifeEvent = 'AepDisputed' | 'DisputeExtended' | 'AepUpheld' | 'AepVoided'

/** The state of an anchor when a book settled. @param undisputedAt when it is final if nobody disputes it */
export async function lifeOf(
  { chain, registry }: Pick<PolicyChainFacts, 'chain' | 'registry'>,
  settlement: Position,
  aepId: Hex,
  undisputedAt: number,
): Promise<Life> {
  const eventsOf = (eventName: LifeEvent) => readLifeEvents({ chain, registry }, settlement, aepId, eventName)
  const [disputed, upheld, voided] = [
    await eventsOf('AepDisputed'),
    await eventsOf('AepUpheld'),
    await eventsOf('AepVoided'),
  ]
  const dispute = disputed.length > 0 ? ((await eventsOf('DisputeExtended'))[0] ?? disputed[0]) : undefined
  const finalAt = dispute ? Number((dispute.args as { upheldAt: number }).upheldAt) : undisputedAt
  const disputedIn = dispute === disputed[0] ? dispute?.blockNumber : undefined
  return { isVoid: voided.length > 0, isUpheld: upheld.length > 0, finalAt, disputedIn }
}

/** The events of one kind that an anchor had before a settlement. */
export async function readLifeEvents(
  { chain, registry }: Pick<PolicyChainFacts, 'chain' | 'registry'>,
  settlement: Position,
  aepId: Hex,
  eventName: LifeEvent,
) {
  const query = {
    address: await registry(),
    abi: evidenceRegistryAbi,
    eventName,
    args: { aepId },
    strict: true,
  } as const
  const logs = await chain.ask(eventName, () =>
    inChunks(chain.firstBlock, settlement.blockNumber, range => readEvents(chain.client, { ...query, ...range })),
  )
  return logs.filter(log => isBefore(log, settlement))
}
