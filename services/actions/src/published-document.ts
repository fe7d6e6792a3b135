import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, type Hex, hexToBytes } from 'viem'
import { type Readable, withChainErrors } from './reading.ts'

/** The bytes with this hash; null if nobody has published them, or not by `toBlock`. */
export async function readPublishedDocument(
  { client, manifest }: { client: Readable['client']; manifest: Pick<Readable['manifest'], 'deployedAtBlock'> },
  products: Address,
  documentHash: Hex,
  range: { toBlock?: bigint } = {},
): Promise<Uint8Array | null> {
  const [published] = await withChainErrors(() =>
    readEvents(client, {
      address: products,
      abi: coverProductsAbi,
      eventName: 'DocumentPublished',
      args: { documentHash },
      fromBlock: BigInt(manifest.deployedAtBlock),
      ...range,
      strict: true,
    }),
  )
  return published ? hexToBytes(published.args.document) : null
}
