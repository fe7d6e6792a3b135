import { railBookAbi } from '@nexus/chain/abi/RailBook'
import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import type { Hex } from '@nexus/kit/canonical'
import {
  type ContractFunctionReturnType,
  decodeAbiParameters,
  encodeAbiParameters,
  keccak256,
  parseAbiParameters,
  stringToHex,
} from 'viem'
import { type EventLog, eventsOf, type Job, type Plan, sourceOf, startedBy, type View } from '../tasks/job.ts'
import type { Tasks } from '../tasks/tables.ts'
import { planPassed } from './passed.ts'
import { lower } from './tokens.ts'

type Recovery = ContractFunctionReturnType<typeof railBookAbi, 'view', 'recoveryOf'>

/** A rail's task is named by its governor, and a proposal's by the governor and its ID. */
const [RAIL, PROPOSAL] = ['rail', 'proposal']
const [ACTIVE, SUCCEEDED, QUEUED] = [1, 4, 5]
const RECOVERY_RUNNING = 2
const GOVERNORS = 'governors'
/** The governor stores only a hash of these. */
const content = parseAbiParameters('address[], uint256[], bytes[], bytes32')

const governorEvents = eventsOf(
  railGovernorAbi,
  'ProposalCreated',
  'VoteCast',
  'VoteCastWithParams',
  'ProposalQueued',
  'ProposalExecuted',
  'ProposalCanceled',
)

/** Queues and executes the proposals that rails have passed, and completes the recoveries of their quorums. */
export function createRailJobs(factory: Hex, book: Hex, tasks: Pick<Tasks, 'ids' | 'values'>): Job[] {
  const governors = sourceOf(GOVERNORS, factory, governorEvents, log => {
    const id = `${lower(log.address)} ${log.args.proposalId}`
    if (log.eventName !== 'ProposalCreated') return [{ kind: PROPOSAL, id }]
    const { targets, values, calldatas, description } = log.args
    const value = encodeAbiParameters(content, [targets, values, calldatas, keccak256(stringToHex(description))])
    return [{ kind: PROPOSAL, id, value }]
  })
  const opened = {
    ...sourceOf('rail-factory', factory, eventsOf(railFactoryAbi, 'RailOpened'), ({ args }) => [
      { kind: RAIL, id: lower(args.governor), value: lower(args.timelock) },
    ]),
    // Its only event is RailOpened.
    announces: (log: EventLog) => ({
      source: governors.name,
      address: lower((log.args as { governor: Hex }).governor),
    }),
  }
  // Only the NVM can cause these, so strangers cannot wake all proposals of a rail.
  const consents = sourceOf('rail-book', book, eventsOf(railBookAbi, 'ConsentGiven', 'RecoveryStarted'), log => {
    if (log.eventName === 'RecoveryStarted')
      return [{ kind: RAIL, id: lower(log.args.governor), value: log.args.recoveryId }]
    const governor = tasks.ids(RAIL).find(id => tasks.values(RAIL, id)[0] === lower(log.args.timelock))
    return tasks.ids(PROPOSAL).flatMap(id => (id.startsWith(`${governor} `) ? [{ kind: PROPOSAL, id }] : []))
  })
  const addresses = () => tasks.ids(RAIL).map(lower)
  return [
    {
      kind: RAIL,
      sources: startedBy(opened, () => addresses().length > 0, [consents]),
      plan: (id, view) => planRecovery(book, id, view),
    },
    { kind: PROPOSAL, sources: [{ ...governors, addresses }], plan: planProposal },
  ]
}

async function planProposal(id: string, view: View): Promise<Plan> {
  const [encoded] = view.values(PROPOSAL, id)
  if (!encoded) return {} // a reorg took it back
  const [address = '', proposalId = ''] = id.split(' ')
  const governor = { address: lower(address), abi: railGovernorAbi } as const
  const about = { ...governor, args: [BigInt(proposalId)] }
  // The state asks the rail's vote token, which can be anybody's contract.
  const [answer] = await view.simulate<number>([{ ...about, functionName: 'state' }])
  if (!answer?.ok) throw new Error('the governor does not give its state')
  const state = answer.result
  const timeOf = async (functionName: string) => Number(await view.read<bigint>({ ...about, functionName }))
  if (state <= ACTIVE) return { lookAt: (await timeOf('proposalDeadline')) + 1 }
  if (state !== SUCCEEDED && state !== QUEUED) return {}
  const functionName = state === SUCCEEDED ? 'queue' : 'execute'
  return planPassed(view, await timeOf('proposalEta'), {
    key: `${functionName}-proposal:${address}:${proposalId}`,
    call: { ...governor, functionName, args: decodeAbiParameters(content, lower(encoded)) },
    what: `${functionName} proposal ${proposalId} of the rail ${address}`,
    command: `nexus rail ${functionName} ${proposalId} --rail ${address}`,
    budget: 'rails',
  })
}

async function planRecovery(address: Hex, governor: string, view: View): Promise<Plan> {
  const [, ...started] = view.values(RAIL, governor)
  const recoveryId = started.at(-1)
  if (!recoveryId) return {}
  const book = { address, abi: railBookAbi } as const
  const { state, deadline } = await view.read<Recovery>({ ...book, functionName: 'recoveryOf', args: [recoveryId] })
  if (state !== RECOVERY_RUNNING) return {}
  return planPassed(view, deadline, {
    key: `complete-recovery:${recoveryId}`,
    call: { ...book, functionName: 'completeRecovery', args: [governor] },
    what: `complete the recovery of the rail ${governor}`,
    command: `nexus rail recover complete --rail ${governor}`,
  })
}
