import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import type { AnchorState } from '@nexus/chain/states'
import { stateOf } from '@nexus/cover/onchain/evidence'
import type { Readable } from '@nexus/cover/onchain/reading'
import { readEvents } from '@nexus/runtime/events'
import type { Hex } from 'viem'

export interface ListedDispute {
  aepId: Hex
  /** The dispute is open while this is `disputed`. */
  state: AnchorState
  openedTx: Hex
}

/** Every dispute about evidence, oldest first. */
export async function listDisputes(network: Readable): Promise<ListedDispute[]> {
  const { client, manifest } = network
  const opened = await readEvents(client, {
    address: manifest.registry,
    abi: evidenceRegistryAbi,
    eventName: 'AepDisputed',
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  })
  return Promise.all(
    opened.map(async ({ args: { aepId }, transactionHash }) => ({
      aepId,
      state: await stateOf(network, aepId),
      openedTx: transactionHash,
    })),
  )
}
