import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { type AnchorState, anchorStateOf, isUpheldButHeld } from '@nexus/chain/states'
import { readEvents } from '@nexus/runtime/events/read'
import type { Hex } from 'viem'

export interface ListedDispute {
  aepId: Hex
  state: AnchorState
  /** It waits for a ruling. A pack that was upheld stays `disputed` while it is held. */
  isOpen: boolean
  openedTx: Hex
}

/** Finds every dispute about evidence, oldest first. The state of each costs a request, so `read` gives it on demand. */
export async function findDisputes({ client, manifest }: Readable) {
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  const opened = await readEvents(client, {
    ...registry,
    eventName: 'AepDisputed',
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  })
  return opened.map(({ args: { aepId }, transactionHash: openedTx }) => ({
    aepId,
    openedTx,
    async read(): Promise<ListedDispute> {
      const [{ flags }, stateNumber] = await withChainErrors(() =>
        client.readContract({ ...registry, functionName: 'anchorOf', args: [aepId] }),
      )
      const state = anchorStateOf(stateNumber)
      return { aepId, state, isOpen: state === 'disputed' && !isUpheldButHeld(state, flags), openedTx }
    },
  }))
}

/** Every dispute about evidence, oldest first. */
export const listDisputes = async (network: Readable): Promise<ListedDispute[]> =>
  Promise.all((await findDisputes(network)).map(({ read }) => read()))
