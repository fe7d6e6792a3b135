/** The tables of an index over rails, which the operator's node reads from the chain by itself. */
import type { Hex } from '@nexus/kit/canonical'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { type Chain, headOf, readChain } from '@nexus/runtime/chain/chain'
import { permanentBlock } from '@nexus/runtime/chain/finality'
import { readTermsStore } from '../onchain/terms-store.ts'
import type { ObtainedInput, ReadMembers } from '../packs/fetch.ts'
import type { Sources } from '../packs/sources-config.ts'
import { describeEntry, findEvidenceAccess, trustsAttestations } from './access.ts'
import { EVIDENCE_LICENCE, type IndexPin, readIndexPin } from './pin.ts'
import { readIndex } from './read.ts'
import { type IndexReading, listAwaited, type MemberReading } from './rows.ts'
import { tableName, writeTable } from './table.ts'

/** A chain that a service follows, with the registry in which it anchors there. */
export interface FollowedChain {
  chain: Chain
  registry: Hex
  /** It names the network's terms store. */
  coverPools?: Hex | undefined
  fromBlock: number | bigint
}

/** How a service with a chain obtains the inputs of an index. It reads only its own network's registry and terms store. */
export const memberReader =
  (chains: readonly FollowedChain[], sources: Sources): ReadMembers =>
  async (feed, window, anchoredAt) => {
    const pin = readIndexPin(feed)
    if (!pin) throw inputError('bad-index', 'the feed is no index over rails')
    const home = chains.find(
      ({ chain, registry }) => chain.config.chainId === pin.chainId && registry.toLowerCase() === pin.registry,
    )
    if (!home)
      throw inputError(
        'no-access',
        `the index reads the registry ${pin.registry} on chain ${pin.chainId}, which this operator does not follow`,
      )
    if (!trustsAttestations(pin, findEvidenceAccess(sources)?.attestations))
      throw inputError(
        'no-access',
        `the index reads consent at an unknown attestation service. If that is a true EAS, add to "sources": ${describeEntry(pin)}`,
      )
    await requireOwnStore(home, pin)
    const asOf = anchoredAt ?? (await readFinalizedTime(home.chain))
    const reading = await readIndex(
      { client: home.chain.client, chainId: pin.chainId, fromBlock: BigInt(home.fromBlock) },
      { feed, window, asOf },
    )
    return reading.members.map(member => toInput(reading, member, anchoredAt === undefined))
  }

/** Whoever controls another store could make it fail, and so stop a payout. @throws NexusError `no-access` */
async function requireOwnStore({ chain, coverPools }: FollowedChain, { termsStore }: IndexPin): Promise<void> {
  if (!coverPools) throw inputError('no-access', "an index needs the network's terms store: set chain.coverPools")
  const own = await readChain(() => readTermsStore(chain, coverPools))
  if (own.toLowerCase() !== termsStore)
    throw inputError('no-access', `the index reads the terms store ${termsStore}, and this network's is ${own}`)
}

/** @throws NexusError `chain-unavailable`, retryable */
async function readFinalizedTime(chain: Chain): Promise<number> {
  const head = await headOf(chain)
  const blockNumber = await permanentBlock(chain, head)
  if (blockNumber < 0n) throw tryAgainError('chain-unavailable', 'no block is known to be final, so no index is read')
  if (blockNumber === head.number) return head.timestamp
  // On some chains, the next block can have the same time.
  return Number((await readChain(() => chain.client.getBlock({ blockNumber }))).timestamp) - 1
}

/** @param isToSign a pack that a newer block has voided then makes the index wait, because its anchor would come later still */
function toInput({ pin, asOf }: IndexReading, member: MemberReading, isToSign: boolean): ObtainedInput {
  const { variable, feedId, rows, voidTimes } = member
  const isVoided = isToSign && rows.some(row => row.kind === 'counts' && row.pack.voidedAt !== null)
  return {
    name: tableName(variable),
    bytes: writeTable(member),
    url: `eip155:${pin.chainId}:${pin.registry}/${feedId}`,
    licence: EVIDENCE_LICENCE,
    // The chain's time ends the wait for a missing member. No machine's clock does.
    retrievedAt: new Date(asOf * 1_000).toISOString(),
    waitingFor: [
      ...listAwaited({ members: [member] }),
      ...(isVoided ? [`a block that is not final yet voids evidence of the member ${variable}`] : []),
    ],
    voidTimes,
  }
}
