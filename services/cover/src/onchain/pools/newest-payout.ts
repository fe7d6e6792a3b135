import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { readEvents } from '@nexus/runtime/events/read'
import type { Hex } from 'viem'
import { coverPoolsOf } from './read.ts'

/** The transaction in which one of these covers last paid a holder. Undefined if none has. */
export async function findNewestPayment(
  { client, manifest }: Readable,
  coverIds: readonly bigint[],
): Promise<Hex | undefined> {
  const payments = await withChainErrors(() =>
    readEvents(client, {
      ...coverPoolsOf(manifest),
      eventName: 'Collected',
      args: { id: [...coverIds] },
      fromBlock: BigInt(manifest.deployedAtBlock),
      strict: true,
    }),
  )
  return payments.findLast(({ args }) => args.assets > 0n)?.transactionHash
}
