/** The NVM's consent to a rail's proposal. */

import { railBookAbi } from '@nexus/chain/abi/RailBook'
import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { listRailFactories } from '@nexus/chain/generations'
import { inputError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, encodeFunctionData, type Hex } from 'viem'
import type { Call } from '../call.ts'
import { type GovernedNetwork, railsOf } from '../contracts.ts'
import type { DecodedCall } from '../decode.ts'
import type { Budget } from './actions/action.ts'
import { budgetSentence, sentenceText } from './actions/words.ts'
import { nameConsenter } from './consenter.ts'
import type { RailProposalDescription } from './describe.ts'
import { createdProposals } from './list.ts'
import { foundersText, openingText, type RailTerms } from './opening-text.ts'
import { operationIdOf } from './proposal.ts'
import { readContent } from './read.ts'
import { findRecovery } from './recovery.ts'

/** The call by which the NVM consents, or takes that back. @throws NexusError `no-consent-needed`, `not-queued`, `no-consent` */
export function planConsent(
  network: GovernedNetwork,
  { proposalId, rail, state, track, consented, operationId }: RailProposalDescription,
  { reasonHash, withdraw }: { reasonHash: Hex; withdraw: boolean },
): Call {
  const name = `proposal ${proposalId} of rail ${rail.id}`
  if (track === 'rail alone')
    throw inputError('no-consent-needed', `${name} needs no consent: its members decide it alone`)
  if (state !== 'queued')
    throw inputError(
      'not-queued',
      `${name} is ${state}: the ${nameConsenter(network.manifest)} can consent only after it is queued, until it is executed`,
    )
  if (consented !== withdraw)
    throw inputError(
      withdraw ? 'no-consent' : 'no-consent-needed',
      `the ${nameConsenter(network.manifest)} has ${withdraw ? 'not' : 'already'} consented to ${name}`,
    )
  return consentCall(network, withdraw ? 'withdrawConsent' : 'consent', [rail.timelock, operationId, reasonHash])
}

export function consentCall(
  { manifest }: GovernedNetwork,
  functionName: 'consent' | 'withdrawConsent',
  args: readonly [timelock: Address, operationId: Hex, reasonHash: Hex],
): Call {
  const data = encodeFunctionData({ abi: railBookAbi, functionName, args })
  return { to: railsOf(manifest).book, value: 0n, data }
}

/** Says in words what the calls of a decision do to rails. A consent names its proposal only by a hash, so that proposal's calls are added. */
export const addRailWords = (network: GovernedNetwork, calls: readonly DecodedCall[]): Promise<DecodedCall[]> =>
  Promise.all(
    calls.map(async call => {
      const [first, second] = call.args.map(({ value }) => value)
      switch (`${call.contract?.split(':')[0]}.${call.function?.split('(')[0]}`) {
        case 'RailFactory.openRail':
          return {
            ...call,
            words: `${openingText(first as RailTerms)}; it has no budget; ${await foundersText(network, first as RailTerms)}`,
          }
        case 'RailFactory.openRailWithBudget':
          return {
            ...call,
            words: `${openingText(first as RailTerms)}; ${sentenceText(await budgetSentence(network, second as Budget))}; ${await foundersText(network, first as RailTerms)}`,
          }
        case 'RailBook.consent':
          return withProposal(network, call, 'consent to', first as Address, second as Hex)
        case 'RailBook.withdrawConsent':
          return withProposal(network, call, 'withdraw the consent to', first as Address, second as Hex)
        default:
          return call.carries ? { ...call, carries: await addRailWords(network, call.carries) } : call
      }
    }),
  )

async function withProposal(
  network: GovernedNetwork,
  call: DecodedCall,
  verb: string,
  timelock: Address,
  operationId: Hex,
): Promise<DecodedCall> {
  const found = await findOperation(network, timelock, operationId)
  if (!found && (await findRecovery(network, timelock, operationId))) return call // sentences/table.ts explains it
  if (!found) return { ...call, warning: 'no rail has made a proposal with this operation' }
  const { rail, created } = found
  const { calls } = await readContent(network, rail, created)
  return { ...call, words: `${verb} proposal ${created.proposalId} of rail ${rail.id}`, consentsTo: calls }
}

/** The proposal that a consent names, or null if no rail has made it. */
export async function findOperation(network: GovernedNetwork, timelock: Address, operationId: Hex) {
  const [opened] = await readEvents(network.client, {
    address: listRailFactories(railsOf(network.manifest)),
    abi: railFactoryAbi,
    eventName: 'RailOpened',
    args: { timelock },
    fromBlock: BigInt(network.manifest.deployedAtBlock),
    strict: true,
  })
  const rail = opened && { ...opened.args, id: opened.args.railId }
  const proposals = rail ? await createdProposals(network, rail) : []
  const created = rail && proposals.find(one => operationIdOf(one, rail.governor) === operationId)
  return rail && created ? { rail, created } : null
}
