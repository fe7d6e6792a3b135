/** Deployed contracts keep their rules. These checks name what those of earlier releases still allow. */
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { brakeText, readBrake } from '@nexus/cover/onchain/brake'
import type { Readable } from '@nexus/cover/onchain/reading'
import { unlessRefused } from '@nexus/cover/onchain/unless-refused'
import { findBrake, isBrakeEnabled } from '@nexus/governance/brake'
import type { Network } from '@nexus/governance/contracts'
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

const NO_BRAKE = 'nobody can stop deposits and sales if a contract is found faulty'
const WHOLE_COUPON = "a seller who calls a season off still gets a facility's senior coupon, from its junior capital"

const POOL_WEAKNESSES = [
  NO_BRAKE,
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

async function checkBrakes(network: Network): Promise<Finding> {
  const [pools, facilities] = await Promise.all([findBrake(network, 'pools'), findBrake(network, 'facilities')])
  const hasEarlierFacilities = !facilities && network.manifest.contracts?.['Facilities'] !== undefined
  const weaknesses = [...(pools ? [] : [NO_BRAKE]), ...(hasEarlierFacilities ? [WHOLE_COUPON] : [])]
  for (const [scope, brake] of [
    ['pools', pools],
    ['facilities', facilities],
  ] as const)
    if (brake && !(await isBrakeEnabled(network, scope, brake.address)))
      return warning(
        'pools',
        `the brake of the ${scope} lacks its roles or classes, so two seats cannot use it`,
        `run \`nexus nvm brake --enable${scope === 'pools' ? '' : ' --facilities'} --reason TEXT\``,
      )
  if (weaknesses.length > 0)
    return warning(
      'pools',
      `they are of an earlier release: ${weaknesses.join('; ')}`,
      `${NEW_NETWORK}. Until then, each manager can stop its own pool with \`nexus pool end\`, and junior investors choose only facilities whose sellers they trust`,
    )
  const brake = await readBrake(network, 'facilities')
  if (brake) return warning('pools', brakeText(brake), '`nexus pool show` says why')
  return good('pools', 'one reading counts for each window')
}

export async function checkPoolRules({ client, manifest }: Network): Promise<Finding> {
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
    return checkBrakes({ client, manifest })
  const isFirstVersion = !(await answers(() => client.readContract({ ...pools, functionName: 'version' })))
  return warning(
    'pools',
    `they are of an earlier release: ${POOL_WEAKNESSES.join('; ')}`,
    isFirstVersion
      ? `add today's pools with \`nexus deploy pools calls.json manifest-2.json\`, or ${NEW_NETWORK}`
      : NEW_NETWORK,
  )
}
