import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { distributionAbi } from '@nexus/chain/abi/Distribution'
import { distributionFactoryAbi } from '@nexus/chain/abi/DistributionFactory'
import type { Manifest } from '@nexus/chain/manifest'
import { inputError } from '@nexus/kit/errors'
import { type Address, erc20Abi } from 'viem'
import type { DistributionTerms } from '../../terms/distribution/list.ts'

/** @throws NexusError `no-distributions` */
export function factoryOf({ distributions }: Manifest): Address {
  if (distributions) return distributions
  throw inputError('no-distributions', 'the manifest names no factory of distributions: this suite has none')
}

/** As the contracts take them. */
export const structOf = ({ asset, root, depth, claimsEndAt }: DistributionTerms) => ({
  asset,
  root: BigInt(root),
  depth,
  claimsEndAt,
})

export interface DistributionAt {
  distribution: Address
  /** The address to name as holder when a policy is quoted. */
  holder: Address
  isOpen: boolean
}

export async function findDistribution(
  { client, manifest }: Readable,
  terms: DistributionTerms,
): Promise<DistributionAt> {
  const factory = { address: factoryOf(manifest), abi: distributionFactoryAbi, args: [structOf(terms)] } as const
  return withChainErrors(async () => {
    const [distribution, holder] = await Promise.all([
      client.readContract({ ...factory, functionName: 'addressOf' }),
      client.readContract({ ...factory, functionName: 'holderOf' }),
    ])
    const code = await client.getCode({ address: distribution })
    return { distribution, holder, isOpen: code !== undefined }
  })
}

/** Money of a distribution, in base units. */
export interface Money {
  /** Paid by policies, and not collected yet. */
  waiting: bigint
  /** Ever collected. */
  collected: bigint
  /** Collected, and still to be claimed or to go to the commons. */
  unclaimed: bigint
}

export async function moneyOf({ client }: Readable, terms: DistributionTerms, at: DistributionAt): Promise<Money> {
  const balanceOf = (account: Address) =>
    client.readContract({ address: terms.asset, abi: erc20Abi, functionName: 'balanceOf', args: [account] })
  return withChainErrors(async () => {
    const [waiting, unclaimed] = await Promise.all([balanceOf(at.holder), balanceOf(at.distribution)])
    const [collected] = at.isOpen
      ? await client.readContract({ address: at.distribution, abi: distributionAbi, functionName: 'collected' })
      : [0n]
    return { waiting, collected, unclaimed }
  })
}
