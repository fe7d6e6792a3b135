import type { Manifest } from '@nexus/chain/manifest'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, isAddressEqual, type PublicClient } from 'viem'
import { managerAbi } from './delegation.ts'
import { manager } from './enforcers.ts'
import { answerIn, isClosing } from './rights.ts'

interface Chain {
  client: Pick<PublicClient, 'getContractEvents'>
  manifest: Pick<Manifest, 'deployedAtBlock'>
}

/** All that was done with a purse. */
async function usesOf({ client, manifest }: Chain, purse: Address) {
  const events = await readEvents(client, {
    ...{ address: manager, abi: managerAbi, eventName: 'RedeemedDelegation', strict: true },
    args: { rootDelegator: purse },
    fromBlock: BigInt(manifest.deployedAtBlock),
  } as const)
  return events.map(({ args: { redeemer, delegation }, transactionHash: tx, blockNumber }) => ({
    ...{ redeemer, delegation, tx, blockNumber },
  }))
}

/** Purchases that the agent made, with the hash of the episode that each transaction carries. */
export const purchasesWith = async (chain: Chain, purse: Address, agent: Address) =>
  (await usesOf(chain, purse))
    .filter(({ delegation }) => isAddressEqual(delegation.delegate, agent))
    .map(({ delegation, tx, blockNumber }) => ({ tx, blockNumber, episode: delegation.caveats[0]?.args ?? '0x' }))

/** The agent's purchases since its owner last ended a mandate. A stop or a new signature ends none. */
export async function purchasesSinceClosing(chain: Chain, purse: Address, owner: Address, agent: Address) {
  const uses = await usesOf(chain, purse)
  const closing = uses.findLastIndex(
    ({ redeemer, delegation }) => isAddressEqual(redeemer, owner) && isClosing(delegation),
  )
  return uses.slice(closing + 1).filter(({ delegation }) => isAddressEqual(delegation.delegate, agent))
}

/** The owner's answers to drafts, by their hash: given on a phone or by a command. */
export async function answersWith(chain: Chain, purse: Address, owner: Address) {
  const own = (await usesOf(chain, purse)).filter(({ redeemer }) => isAddressEqual(redeemer, owner))
  return new Map(
    own.flatMap(({ delegation, tx, blockNumber }) => {
      const found = answerIn(delegation)
      return found ? [[found.draft as string, { isYes: found.isYes, tx, blockNumber }] as const] : []
    }),
  )
}
