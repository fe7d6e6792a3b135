/** What an outbox and its mirror are made from, and the addresses that follow from it. */
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import type { Manifest, MirrorRecord } from '@nexus/chain/manifest'
import { ownArtifact, placed } from '@nexus/runtime/chain/create2'
import { encodeAbiParameters, keccak256, parseAbiParameters, zeroAddress } from 'viem'
import type { DeployedNetwork } from '../network/network.ts'

type Ends = Pick<MirrorRecord, 'chainId' | 'homeMailbox' | 'mailbox' | 'homeDomain' | 'domain' | 'securityModule'>

/** Returns a committee's operators, and the hash by which an outbox and a mirror know it. */
export async function readCommittee({ client, manifest }: DeployedNetwork, version: number) {
  const [operators, quorum] = await client.readContract({
    address: manifest.registry,
    abi: evidenceRegistryAbi,
    functionName: 'configuration',
    args: [version],
  })
  return {
    operators,
    hash: keccak256(encodeAbiParameters(parseAbiParameters('address[], uint8'), [operators, quorum])),
  }
}

/** The feeds are sorted, so that their order in a file moves no address. */
export const createRoute = (
  { chainId, registry }: Manifest,
  ends: Ends,
  firstCommittee: `0x${string}`,
  feedIds: readonly `0x${string}`[],
) => ({
  home: { chainId: BigInt(chainId), domain: ends.homeDomain, mailbox: ends.homeMailbox },
  destination: { chainId: BigInt(ends.chainId), domain: ends.domain, mailbox: ends.mailbox },
  registry,
  securityModule: ends.securityModule ?? zeroAddress,
  firstCommittee,
  feeds: feedIds.toSorted(),
})
export type Route = ReturnType<typeof createRoute>

export function locatePair(route: Route) {
  const outbox = placed(ownArtifact('EvidenceOutbox'), [route])
  return { outbox, mirror: placed(ownArtifact('EvidenceMirror'), [route, outbox.address]) }
}
