/** Reads from the chain what a regional rail's file leaves open about its members. The published file has all of it. */
import type { Sender } from '@nexus/actions/send-calls'
import { describeMemberFeed } from '@nexus/cover/playbooks/member-feed'
import { publishesFeed } from '@nexus/cover/playbooks/published-feed'
import { playbooksSchema } from '@nexus/cover/playbooks/schema'
import { readFeed } from '@nexus/evidence/onchain/feed'
import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { readAttestationService } from '@nexus/funding/chain/eas'
import type { Rail } from '@nexus/governance/contracts'
import { ADOPTION, findMotion, readFileProposals, readPublishedFile } from '@nexus/governance/rail/file/proposals'
import type { RailFile } from '@nexus/governance/rail/file/schema'
import { findRail } from '@nexus/governance/rail/read'
import { inputError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Address, PublicClient } from 'viem'

type Network = Sender['network']

const lower = (address: Address) => address.toLowerCase() as Address // still an address

/** The network's EAS, and the registry of its schemas. @throws NexusError `bad-attestations` */
export async function requireEas({ client, manifest }: Network, schema?: Address) {
  const address = manifest.funding?.attestations
  const service = address && (await readAttestationService(client as PublicClient, address, schema)) // it only reads
  if (address && service?.kind === 'eas') return { address, ...service }
  throw inputError(
    'bad-attestations',
    `members join an index with the Ethereum Attestation Service (EAS), which this network lacks. Its admin ${manifest.funding ? 'runs: nexus deploy attestations' : 'adds "rounds" to "systems" in the network file, and runs: nexus deploy apply'}`,
  )
}

/** Any file that the rail has ever adopted counts, so a member's later edit cannot stop the region's plan. */
async function isFeedOf(network: Network, catalogue: Catalogue, rail: Rail, feed: FeedSpec): Promise<boolean> {
  for (const proposal of (await readFileProposals(network, rail)).toReversed()) {
    if (proposal.state !== 'executed' || !proposal.fileHash || !findMotion(proposal, ADOPTION)) continue
    const book = playbooksSchema.safeParse(await readPublishedFile(network, proposal.fileHash)).data
    if (book && publishesFeed({ catalogue, register: network.manifest.devices }, book, feed)) return true
  }
  return false
}

/** @throws NexusError `bad-playbook`, `no-such-rail`, `bad-attestations` */
export async function pinMembers(
  network: Network,
  catalogue: Catalogue,
  signals: RailFile['signals'],
): Promise<RailFile['signals']> {
  if (!Object.values(signals).some(({ evidence }) => evidence)) return signals
  const { chainId, registry, termsStore } = network.manifest
  const { address: attestations } = await requireEas(network)
  const contracts = { registry: lower(registry), termsStore: lower(termsStore), attestations: lower(attestations) }
  const entries = Object.entries(signals).map(async ([name, written]) => {
    const { evidence } = written
    if (!evidence) return [name, written] as const
    const [rail, feed] = await Promise.all([findRail(network, `${evidence.rail}`), readFeed(network, evidence.feed)])
    const { signal, delayDays } = describeMemberFeed(catalogue, name, written, feed)
    if (feed && !(await isFeedOf(network, catalogue, rail, feed)))
      throw inputError(
        'bad-playbook',
        `signals.${name}: no file that rail ${evidence.rail} has adopted publishes the feed ${evidence.feed}. Copy "rail" and "feed" from the member's feeds/NAME.json, once its vote on the file is executed`,
      )
    const pinned = { chainId, ...contracts, timelock: lower(rail.timelock), delayDays }
    return [name, { ...signal, evidence: { ...evidence, pinned } }] as const
  })
  return Object.fromEntries(await Promise.all(entries))
}
