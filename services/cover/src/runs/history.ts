/** Groups and runs, from the contract's events alone. */
import type { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { inputError } from '@nexus/kit/errors'
import { type Address, type DecodeEventLogReturnType, type Hex, toHex } from 'viem'
import { coverGroupId, isSameOfficers, isSamePayer, type Officers, type Origin, type Payer } from './groups.ts'
import type { ListRoot } from './list.ts'
import { recipientIdOf } from './order.ts'
import type { FundedRun, Verdict } from './run.ts'

export interface EventPlace {
  blockNumber: bigint
  transactionHash: Hex
  logIndex: number
}

type Decoded = DecodeEventLogReturnType<typeof payoutRunsAbi>
/** This event has no arguments, which viem types in one way for a log, and in another for a decoded one. */
type Bare = { eventName: 'EIP712DomainChanged' }

export type RunEvent = (Exclude<Decoded, Bare> | (Bare & { args?: readonly [] | undefined })) & EventPlace

/** The events that `foldRuns` needs. */
export const RUN_EVENTS: readonly string[] = [
  'Enrolled',
  'RunOpened',
  'RunTaken',
  'LinesReturned',
  'RunAnswered',
  'RunAbandoned',
  'RunChanged',
]

export interface GroupRecord extends Officers {
  /** Its `Recipient.id`, and the `origin` of its lines. */
  id: Hex
  seller: Address
  cover: Hex
  batches: { members: ListRoot; at: EventPlace }[]
  enrolledAssets: bigint
}

/** What changes the state of lines. */
export type RunStep =
  | { kind: 'return'; lines: ListRoot; at: EventPlace }
  | { kind: 'verdict'; verdict: Verdict; aepId: Hex; at: EventPlace }
  | { kind: 'abandon'; at: EventPlace }

export interface RunRecord extends FundedRun {
  runId: Hex
  state: 'open' | 'taken' | 'cancelled'
  opened: EventPlace
  taken?: EventPlace
  steps: RunStep[]
  paidAssets: bigint
  returnedAssets: bigint
  debtAssets: bigint
}

export interface RunHistory {
  /** By the recipient ID of each group. */
  groups: Map<Hex, GroupRecord>
  /** Of all officers, oldest first. */
  runs: Map<Hex, RunRecord>
}

/** @param events in the chain's order, from the contract's first block */
export function foldRuns(events: Iterable<RunEvent>): RunHistory {
  const history: RunHistory = { groups: new Map(), runs: new Map() }
  for (const event of events) {
    const at = { blockNumber: event.blockNumber, transactionHash: event.transactionHash, logIndex: event.logIndex }
    if (event.eventName === 'Enrolled') {
      const { groupId, initiator, approver, seller, coverId, members } = event.args
      const group: GroupRecord = history.groups.get(groupId) ?? {
        id: coverGroupId(seller, coverId),
        initiator,
        approver,
        seller,
        cover: toHex(coverId, { size: 32 }),
        batches: [],
        enrolledAssets: 0n,
      }
      group.batches.push({ members, at })
      group.enrolledAssets += members.total
      history.groups.set(groupId, group)
    } else if (event.eventName === 'RunOpened') {
      const { runId, run, sources } = event.args
      history.runs.set(runId, {
        runId,
        run,
        sources,
        state: 'open',
        opened: at,
        steps: [],
        paidAssets: 0n,
        returnedAssets: 0n,
        debtAssets: 0n,
      })
    } else if (RUN_EVENTS.includes(event.eventName) && event.args && 'runId' in event.args) {
      advance(requireRun(history, event.args.runId), event, at)
    }
  }
  return history
}

function advance(record: RunRecord, event: RunEvent, at: EventPlace): void {
  switch (event.eventName) {
    case 'RunTaken':
      record.state = 'taken'
      record.taken = at
      break
    case 'LinesReturned':
      record.steps.push({ kind: 'return', lines: event.args.lines, at })
      break
    case 'RunAnswered':
      record.steps.push({ kind: 'verdict', verdict: event.args.verdict, aepId: event.args.aepId, at })
      break
    case 'RunAbandoned':
      if (record.state === 'open') record.state = 'cancelled'
      record.steps.push({ kind: 'abandon', at })
      break
    case 'RunChanged':
      record.paidAssets = event.args.paidAssets
      record.returnedAssets = event.args.returnedAssets
      record.debtAssets = event.args.debtAssets
  }
}

/** @throws NexusError `no-such-run` */
export function requireRun({ runs }: RunHistory, runId: Hex): RunRecord {
  const record = runs.get(runId)
  if (record) return record
  throw inputError('no-such-run', `the chain's events show no run ${runId}: check the ID and the network`, { runId })
}

export const findGroup = ({ groups }: RunHistory, { initiator, approver }: Officers, id: Hex) =>
  groups.get(recipientIdOf({ initiator, approver, id }))

/** Of any seller: a stranger can enrol a group for these officers too. */
export const listGroups = ({ groups }: RunHistory, officers: Officers): GroupRecord[] =>
  [...groups.values()].filter(group => isSameOfficers(group, officers))

/** The officers' cover groups. Lists and single accounts have no event. */
export const listOrigins = (history: RunHistory, officers: Officers): Origin[] =>
  listGroups(history, officers).map(({ id }) => ({ kind: 'cover', id }))

export const listRuns = ({ runs }: RunHistory, payer: Payer): RunRecord[] =>
  [...runs.values()].filter(({ run }) => isSamePayer(run, payer))

/** What a run's returns have received. */
export const creditedAssets = ({ returnedAssets, debtAssets }: RunRecord): bigint => returnedAssets - debtAssets
