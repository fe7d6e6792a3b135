import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { blockTimes } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import type { Hex } from 'viem'
import { type GovernedNetwork, governanceOf } from '../contracts.ts'
import { type ChoiceName, choiceNames } from '../decision.ts'

export interface DecisionEvent {
  decisionId: Hex
  kind: 'opened' | 'withdrawn' | 'passed' | 'executed' | 'killed' | ChoiceName
  /** The seat that acted, with its owner at that time. */
  seat: { seatId: number; owner: Hex | null } | null
  /** Unix seconds. */
  at: number
  tx: Hex
  /** Of a vote. */
  reasonHash?: Hex
}

const KINDS: Readonly<Record<string, DecisionEvent['kind']>> = {
  DecisionOpened: 'opened',
  BallotsWithdrawn: 'withdrawn',
  QuorumReached: 'passed',
  DecisionExecuted: 'executed',
  DecisionKilled: 'killed',
}

/** The last `max` events of all decisions, or of one, oldest first. */
export async function readTimeline(network: GovernedNetwork, max: number, decisionId?: Hex): Promise<DecisionEvent[]> {
  const { client, manifest } = network
  const logs = await readEvents(client, {
    address: governanceOf(manifest).nvm,
    abi: nexusValidationModuleAbi,
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  })
  const owners = new Map<number, Hex>()
  const events: (Omit<DecisionEvent, 'at'> & { blockNumber: bigint })[] = []
  for (const { eventName, args, blockNumber, transactionHash: tx } of logs) {
    if (eventName === 'SeatGranted') owners.set(args.seatId, args.owner)
    const kind = eventName === 'BallotCast' ? choiceNames[args.choice] : KINDS[eventName]
    if (!kind || !args || !('id' in args) || (decisionId && args.id !== decisionId)) continue
    const seat = 'seatId' in args ? { seatId: args.seatId, owner: owners.get(args.seatId) ?? null } : null
    const reason = 'rationaleHash' in args && { reasonHash: args.rationaleHash }
    events.push({ decisionId: args.id, kind, seat, blockNumber, tx, ...reason })
  }
  const timeOf = blockTimes(network)
  return Promise.all(
    events.slice(-max).map(async ({ blockNumber, ...event }) => ({ ...event, at: await timeOf(blockNumber) })),
  )
}
