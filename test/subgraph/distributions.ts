import { distributionAbi } from '@nexus/chain/abi/Distribution'
import { distributionFactoryAbi } from '@nexus/chain/abi/DistributionFactory'
import type { Manifest } from '@nexus/chain/manifest'
import { claimOf, createList } from '@nexus/cover/terms/distribution/list'
import type { Hex } from '@nexus/kit/canonical'
import { accounts } from '@nexus/practice/local/accounts'
import type { LocalRpc } from '@nexus/practice/local/rpc'
import { parseAbi } from 'viem'
import type { Story } from './story.ts'

/** A list of three households. Two are paid, and tokens that reach the distribution by mistake go to the commons. */
export async function playDistribution({ client, send }: LocalRpc, manifest: Manifest, { clock }: Story) {
  const claimsEndAt = (await clock.nowSeconds()) + 10 * 86_400
  if (!manifest.distributions) throw new Error('the local chain has no distributions')
  const { sponsor, people } = accounts
  const entries = people.slice(0, 3).map(({ address }, i) => ({
    ...{ account: address, weight: BigInt(i + 1), salt: `0x${'5a'.repeat(32)}` as Hex },
  }))
  const list = createList(Object.values(manifest.assets)[0] as Hex, claimsEndAt, entries)
  const terms = { ...list.terms, root: BigInt(list.terms.root) }
  const factory = { address: manifest.distributions, abi: distributionFactoryAbi } as const
  const address = await client.readContract({ ...factory, functionName: 'addressOf', args: [terms] })
  const distribution = { address, abi: distributionAbi } as const
  await send(sponsor, { ...factory, functionName: 'open', args: [terms] })
  const abi = parseAbi(['function mint(address to, uint256 assets)'])
  const mint = (to: Hex, assets: bigint) =>
    send(sponsor, { address: terms.asset, abi, functionName: 'mint', args: [to, assets] })
  await mint(await client.readContract({ ...distribution, functionName: 'holder' }), 300_000_000n)
  await send(sponsor, { ...distribution, functionName: 'collect', args: [] })
  const claim = claimOf(list, 0, 2)
  await send(sponsor, { ...distribution, functionName: 'claim', args: [0n, claim.entries, claim.proof.map(BigInt)] })
  await mint(address, 7n)
  await clock.moveTo(claimsEndAt)
  await send(sponsor, { ...distribution, functionName: 'sendRest', args: [terms.asset] })
}
