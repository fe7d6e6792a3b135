import { nexusValidationModuleAbi as abi } from '@nexus/chain/abi/NexusValidationModule'
import { readEvents } from '@nexus/runtime/events/read'
import type { Suite } from '../chain/open.ts'

/** Open, passed and ready, in the contract's `DecisionState`. */
const OPEN_STATES = [1, 2, 3]

/** The directory would read each decision whole. This asks only for the state of those that no event has ended. */
export async function countDecisions({ client, chain, manifest }: Suite): Promise<{ open: number; past: number }> {
  if (!manifest.governance) throw new Error('the manifest has no NVM')
  const nvm = { address: manifest.governance.nvm, abi } as const
  const idsOf = async (eventName: 'DecisionOpened' | 'DecisionExecuted' | 'DecisionKilled') =>
    (await readEvents(client, { ...nvm, eventName, fromBlock: chain.firstBlock, strict: true })).map(
      ({ args }) => args.id,
    )
  const [all, executed, killed] = await Promise.all([
    idsOf('DecisionOpened'),
    idsOf('DecisionExecuted'),
    idsOf('DecisionKilled'),
  ])
  const ended = new Set([...executed, ...killed])
  const states = await Promise.all(
    all.filter(id => !ended.has(id)).map(id => client.readContract({ ...nvm, functionName: 'stateOf', args: [id] })),
  )
  const open = states.filter(state => OPEN_STATES.includes(state)).length
  return { open, past: all.length - open }
}
