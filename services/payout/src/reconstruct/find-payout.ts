import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverStatuses } from '@nexus/cover/onchain/pools/settle'
import { inputError, type NexusError, tryAgainError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events/read'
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
 * @throws NexusError `no-such-cover`, `not-settled`; with a holder also `not-holder`, `no-payout`, `not-collected`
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
  throw await chain.ask('state of the cover', () => explainAbsence(chain, { address, coverId, holder }))
}

/** Says why no transaction was found, and so whether waiting helps. */
async function explainAbsence({ client }: ChainReader, { address, coverId, holder }: PayoutQuery): Promise<NexusError> {
  const pools = { address, abi: coverPoolsAbi } as const
  const id = toHex(coverId, { size: 32 })
  const details = { coverId: id, ...(holder && { holder }) }
  const cover = await client.readContract({ ...pools, functionName: 'coverOf', args: [coverId] })
  if (cover.offer.to === 0) return inputError('no-such-cover', `no cover has the ID ${id}`, details)
  const status = coverStatuses[cover.status]
  if (!holder)
    return status === 'open' && !cover.hasReading
      ? inputError('not-settled', `cover ${id} is not settled yet`, details)
      : tryAgainError(
          'chain-unavailable',
          `cover ${id} is settled, but the endpoint gives no event of that: retry, or use another endpoint`,
          details,
        )

  const [heldAssets, collectableAssets] = await Promise.all([
    client.readContract({ ...pools, functionName: 'balanceOf', args: [holder, coverId] }),
    client.readContract({ ...pools, functionName: 'collectable', args: [coverId, holder] }),
  ])
  const instead = 'Leave out `holder` to check the settlement'
  if (collectableAssets > 0n)
    return inputError(
      'not-collected',
      `cover ${id} owes ${collectableAssets} base units to ${holder}, who has not collected them yet. ${instead}`,
      { ...details, collectableAssets },
    )
  if (heldAssets === 0n)
    return inputError('not-holder', `${holder} holds no part of cover ${id}, and was paid nothing by it`, details)
  if (status === 'open')
    return inputError('not-settled', `cover ${id} is still open, and owes ${holder} nothing so far`, details)
  const why =
    status === 'paid' && cover.payoutWad === 0n
      ? 'its result pays 0 % of the sum insured'
      : 'the account got its part after the settlement, its share rounds to 0, or the endpoint has lost the event of its payment'
  return inputError('no-payout', `cover ${id} is closed, and owes nothing to ${holder}: ${why}. ${instead}`, details)
}
