import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { readEvents } from '@nexus/runtime/events/read'
import type { Hex } from 'viem'
import { sharedLimitsOf } from '../shared-limits/read.ts'
import { coverPoolsOf } from './read.ts'

/** The transaction in which one of these covers last paid a holder, or credited the members of its group. Undefined if none has. */
export async function findNewestPayment(
  { client, manifest }: Readable,
  coverIds: readonly bigint[],
): Promise<Hex | undefined> {
  const range = { fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  const allotments = manifest.contracts?.['SharedLimits']
    ? await withChainErrors(() =>
        readEvents(client, {
          ...sharedLimitsOf(manifest),
          ...range,
          eventName: 'Allotted',
          args: { coverId: [...coverIds] },
        }),
      )
    : []
  if (allotments.length > 0) return allotments.at(-1)?.transactionHash
  const payments = await withChainErrors(() =>
    readEvents(client, {
      ...coverPoolsOf(manifest),
      eventName: 'Collected',
      args: { id: [...coverIds] },
      ...range,
    }),
  )
  return payments.findLast(({ args }) => args.assets > 0n)?.transactionHash
}
