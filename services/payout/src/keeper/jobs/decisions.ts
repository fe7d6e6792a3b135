import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import type { Hex } from '@nexus/kit/canonical'
import { type ContractFunctionReturnType, decodeFunctionData, encodeFunctionData } from 'viem'
import { eventsOf, type Job, sourceOf } from '../tasks/job.ts'
import { planPassed } from './passed.ts'
import { lower } from './tokens.ts'

type Decision = ContractFunctionReturnType<typeof nexusValidationModuleAbi, 'view', 'decisionOf'>

const KIND = 'decision'
const [PASSED, READY] = [2, 3]
/** Seats can vote until the execution, and some classes have no delay. A keeper must not cut off the ballots of one sitting. */
const SITTING_SECONDS = 600

const events = eventsOf(
  nexusValidationModuleAbi,
  'DecisionOpened',
  'BallotCast',
  'BallotsWithdrawn',
  'DecisionExecuted',
)

/** Executes the decisions that the NVM has passed. */
export function createDecisionsJob(address: Hex): Job {
  const nvm = { address, abi: nexusValidationModuleAbi } as const
  const source = sourceOf('decisions', address, events, log => {
    const { id } = log.args
    if (log.eventName !== 'DecisionOpened') return [{ kind: KIND, id }]
    const args = [id, log.args.proposal.calls, log.args.contextHash] as const
    return [{ kind: KIND, id, value: encodeFunctionData({ ...nvm, functionName: 'execute', args }) }]
  })
  return {
    kind: KIND,
    sources: [source],
    async plan(id, view) {
      const [data] = view.values(KIND, id)
      if (!data) return {} // a reorg took it back
      const { state, readyAt } = await view.read<Decision>({ ...nvm, functionName: 'decisionOf', args: [id] })
      if (state !== PASSED && state !== READY) return {}
      return planPassed(view, readyAt + SITTING_SECONDS, {
        key: `execute-decision:${id}`,
        call: { ...nvm, ...decodeFunctionData({ ...nvm, data: lower(data) }) },
        what: `execute decision ${id}`,
        command: `nexus nvm execute --decision ${id}`,
      })
    },
  }
}
