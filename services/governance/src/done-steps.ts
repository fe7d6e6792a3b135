/** Finds the transaction that has queued or executed something. A keeper is often faster than a person. */
import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address, Hex } from 'viem'
import { type GovernedNetwork, governanceOf } from './contracts.ts'

export async function findExecution({ client, manifest }: GovernedNetwork, id: Hex): Promise<Hex | undefined> {
  const [event] = await readEvents(client, {
    address: governanceOf(manifest).nvm,
    abi: nexusValidationModuleAbi,
    eventName: 'DecisionExecuted',
    args: { id },
    fromBlock: BigInt(manifest.deployedAtBlock),
    toBlock: (await client.getBlock()).number,
    strict: true,
  })
  return event?.transactionHash
}

export async function findRailStep(
  { client, manifest }: GovernedNetwork,
  governor: Address,
  proposalId: bigint,
  step: 'queue' | 'execute',
): Promise<Hex | undefined> {
  const events = await readEvents(client, {
    address: governor,
    abi: railGovernorAbi,
    eventName: step === 'queue' ? 'ProposalQueued' : 'ProposalExecuted',
    fromBlock: BigInt(manifest.deployedAtBlock),
    toBlock: (await client.getBlock()).number,
    strict: true,
  })
  return events.find(({ args }) => args.proposalId === proposalId)?.transactionHash
}
