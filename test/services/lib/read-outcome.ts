/** The contract's own answer on a cover's full history. */
import type { Readable } from '@nexus/actions/reading'
import { askOutcome, type Outcome, readFullHistory, readQuery } from '@nexus/cover/onchain/pools/packs'
import { readCoverParts } from '@nexus/cover/onchain/pools/parts'
import { coverAt } from '@nexus/cover/onchain/pools/read'
import type { Hex } from 'viem'

/** What all evidence so far makes due. Version 2 only. @throws NexusError `no-such-cover`, `history-incomplete` */
export async function readOutcome(network: Readable, coverId: Hex): Promise<Outcome> {
  const { offer } = await coverAt(network, coverId)
  const [parts, query] = await Promise.all([readCoverParts(network, offer), readQuery(network, coverId)])
  return askOutcome(network, parts.products, query, await readFullHistory(network, parts))
}
