/** Deployed contracts keep their rules. These checks name what those of earlier releases still allow. */
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import type { Readable } from '@nexus/cover/onchain/reading'
import { unlessRefused } from '@nexus/cover/onchain/unless-refused'
import { type Finding, good, warning } from '@nexus/runtime/finding'

const NEW_NETWORK =
  'make a new network with `nexus deploy` in another folder, sell new covers there, and run this one until its covers have ended'

const REGISTRY_WEAKNESSES = [
  'each copy of a lie needs its own dispute',
  'the open packs of a slashed committee still become final',
  'final evidence that is proved false still releases escrows and earns fees',
  'undisputed evidence gets no hearing',
  'a quorum can end a feed with the highest sequence',
  'a brief dispute can shorten a long challenge window',
]

const POOL_WEAKNESSES = [
  'an any-reading cover pays on a reading that was corrected, and keeps the premium of unmeasured windows',
  'very many packs can lock a cover',
  'after a late proof, the bonds may repay the pool in place of the holders',
  "buying and cancelling can burn a sponsor's budget",
  'an operator who has left keeps its share of premiums',
]

const answers = async (read: () => Promise<unknown>): Promise<boolean> => !('refusal' in (await unlessRefused(read)))

export async function checkRegistryRules({ client, manifest }: Readable): Promise<Finding> {
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  if (await answers(() => client.readContract({ ...registry, functionName: 'holdSeconds' })))
    return good('registry', 'one dispute holds all copies of a lie, and a proof voids the open packs of its committee')
  const weaknesses = manifest.disputeBond
    ? REGISTRY_WEAKNESSES
    : ['operators cannot dispute before the hand-over', ...REGISTRY_WEAKNESSES]
  return warning(
    'registry',
    `it is of an earlier release: ${weaknesses.join('; ')}`,
    `${NEW_NETWORK}. Until then, operators keep tokens for many dispute bonds, and pools sell no more than the operators' bonds cover`,
  )
}

export async function checkPoolRules({ client, manifest }: Readable): Promise<Finding> {
  const address = manifest.contracts?.['CoverPools']
  if (!address)
    return warning(
      'pools',
      'the network has only the earlier books of policies: with several packs, who settles first can decide a payout',
      NEW_NETWORK,
    )
  const pools = { address, abi: coverPoolsAbi } as const
  const products = {
    address: await client.readContract({ ...pools, functionName: 'products' }),
    abi: coverProductsAbi,
  } as const
  if (await answers(() => client.readContract({ ...products, functionName: 'rulesVersion' })))
    return good('pools', 'one reading counts for each window')
  const isFirstVersion = !(await answers(() => client.readContract({ ...pools, functionName: 'version' })))
  return warning(
    'pools',
    `they are of an earlier release: ${POOL_WEAKNESSES.join('; ')}`,
    isFirstVersion
      ? `add today's pools with \`nexus deploy pools calls.json manifest-2.json\`, or ${NEW_NETWORK}`
      : NEW_NETWORK,
  )
}
