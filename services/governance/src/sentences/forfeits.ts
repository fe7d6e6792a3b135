/** Says who gets what the projects of a round forfeit. */

import { hasFunction } from '@nexus/actions/has-function'
import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import { FORFEITS_TO_FUNDERS } from '@nexus/chain/states'
import type { Address } from 'viem'
import type { GovernedNetwork } from '../contracts.ts'
import { callSentences } from './texts.ts'

/** @param capBps of the terms in a call that opens a round */
export const forfeitsText = (capBps: number): string =>
  callSentences[capBps & FORFEITS_TO_FUNDERS ? 'forfeits.funders' : 'forfeits.commons']

export async function readForfeitsText(network: GovernedNetwork, round: Address): Promise<string> {
  const address = network.manifest.funding?.factory
  const toFunders =
    address &&
    (await hasFunction(network, address, 'forfeitsGoToFunders(address)')) &&
    (await network.client.readContract({
      address,
      abi: roundFactoryAbi,
      functionName: 'forfeitsGoToFunders',
      args: [round],
    }))
  return forfeitsText(toFunders ? FORFEITS_TO_FUNDERS : 0)
}
