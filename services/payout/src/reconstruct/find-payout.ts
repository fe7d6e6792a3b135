import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { inputError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events'
import { type Address, type Hex, toHex } from 'viem'
import { type ChainReader, isBefore } from './reader.ts'

export interface PayoutQuery {
  /** The `CoverPools` contract. */
  address: Address
  coverId: bigint
  holder?: Address | undefined
}

/**
 * Finds the last transaction that paid a holder of a cover. Without a holder, it finds the last one that settled the cover for all.
 * @throws NexusError `not-settled`, `not-collected`
 */
export async function findPayout(chain: ChainReader, { address, coverId, holder }: PayoutQuery): Promise<Hex> {
  const query = { address, abi: coverPoolsAbi, fromBlock: chain.firstBlock, strict: true } as const
  const events = await chain.ask('events of the cover', async () =>
    holder
      ? readEvents(chain.client, { ...query, eventName: 'Collected', args: { id: coverId, account: holder } })
      : [
          ...(await readEvents(chain.client, { ...query, eventName: 'ReadingCounted', args: { coverId } })),
          ...(await readEvents(chain.client, { ...query, eventName: 'CoverClosed', args: { coverId } })),
        ],
  )
  const last = [...events].sort((a, b) => (isBefore(a, b) ? -1 : 1)).at(-1)
  if (last) return last.transactionHash
  const id = toHex(coverId, { size: 32 })
  throw holder
    ? inputError('not-collected', `cover ${id} has paid nothing to ${holder} yet`, { coverId: id, holder })
    : inputError('not-settled', `cover ${id} is not settled yet, or does not exist`, { coverId: id })
}
