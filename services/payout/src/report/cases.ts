import { grievanceRailAbi } from '@nexus/chain/abi/GrievanceRail'
import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import { listGenerations } from '@nexus/chain/generations'
import { readEvents } from '@nexus/runtime/events/read'
import type { Hex } from 'viem'
import { readPastAnchors } from './anchors.ts'
import type { Blocks, Chain, Place } from './facts.ts'

/** Evidence that somebody disputed. */
export interface Dispute extends Place {
  aepId: Hex
  outcome: 'open' | 'evidence stands' | 'evidence was false' | 'voided with its committee'
}

export interface Complaint extends Place {
  caseId: bigint
  outcome: (typeof outcomes)[number]
}

/** In the order of the contract's `Outcome`. */
const outcomes = ['open', 'withdrawn', 'settled', 'dismissed', 'upheld', 'not heard'] as const

const rangeOf = ({ manifest }: Chain, { last }: Blocks) =>
  ({ fromBlock: BigInt(manifest.deployedAtBlock), toBlock: last.number, strict: true }) as const

/** All that were opened in the period, with what became of them by its end. */
export async function disputesIn(chain: Chain, blocks: Blocks): Promise<Dispute[]> {
  const { events, anchors } = await readPastAnchors(chain, blocks)
  // A proof against another pack of its committee voids a pack too, and says nothing about its value.
  const refuted = new Set(events.flatMap(event => (event.eventName === 'AepVoided' ? [event.args.aepId] : [])))
  return events
    .filter(event => event.eventName === 'AepDisputed')
    .filter(({ blockNumber }) => blockNumber >= blocks.first)
    .map(({ args: { aepId }, blockNumber, transactionHash }) => {
      const state = anchors.get(aepId)?.state
      const whyVoid = refuted.has(aepId) ? 'evidence was false' : 'voided with its committee'
      const outcome = state === 'void' ? whyVoid : state === 'upheld' ? 'evidence stands' : 'open'
      return { aepId, outcome, block: blockNumber, tx: transactionHash }
    })
}

export async function complaintsIn(chain: Chain, blocks: Blocks): Promise<Complaint[]> {
  const { grievance } = chain.manifest
  if (!grievance) return []
  const rail = { address: grievance.rail, abi: grievanceRailAbi, ...rangeOf(chain, blocks) } as const
  const [opened, closed] = await Promise.all([
    readEvents(chain.client, { ...rail, eventName: 'CaseOpened' }),
    readEvents(chain.client, { ...rail, eventName: 'CaseClosed' }),
  ])
  const outcomeOf = new Map(closed.map(({ args }) => [args.caseId, outcomes[args.outcome]]))
  return opened
    .filter(({ blockNumber }) => blockNumber >= blocks.first)
    .map(({ args: { caseId }, blockNumber, transactionHash }) => ({
      ...{ caseId, outcome: outcomeOf.get(caseId) ?? 'open', block: blockNumber, tx: transactionHash },
    }))
}

/** What a pack measured. The window is in unix seconds, half-open. */
export interface Measurement {
  feedId: Hex
  from: number
  to: number
}

/** Registries without a history of windows do not say what their packs measured. */
export async function readMeasurements(chain: Chain, blocks: Blocks): Promise<ReadonlyMap<Hex, Measurement>> {
  const listed = await readEvents(chain.client, {
    ...{
      address: chain.manifest.earlier
        ? listGenerations(chain.manifest).map(one => one.registry)
        : chain.manifest.registry,
      abi: windowRegistryAbi,
      eventName: 'PackListed',
    },
    ...rangeOf(chain, blocks),
  } as const)
  return new Map(listed.map(({ args }) => [args.aepId, args]))
}

/** Ends of the windows that evidence measured, in unix seconds. */
export async function measuredUntil(chain: Chain, blocks: Blocks): Promise<ReadonlyMap<Hex, number>> {
  return new Map([...(await readMeasurements(chain, blocks))].map(([aepId, { to }]) => [aepId, to]))
}
