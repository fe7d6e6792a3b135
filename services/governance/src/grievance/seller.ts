import { coverBookAbi } from '@nexus/chain/abi/CoverBook'
import { policyBookAbi } from '@nexus/chain/abi/PolicyBook'
import { poolIdOf, tokenIdText } from '@nexus/cover/onchain/pools/read'
import { readSeller } from '@nexus/cover/onchain/pools/read-seller'
import { managerOf } from '@nexus/cover/onchain/pools/sold'
import { refusal } from '@nexus/kit/refusal'
import { byInput } from '@nexus/kit/remedies'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, decodeFunctionData, type Hex } from 'viem'

/**
 * The manager of the pool that sold a cover. Of earlier versions: the underwriter whose quote a policy or cover was bought with, which
 * is in the transaction that bought it.
 * @throws NexusError `no-seller` if the policy does not exist or was bought through another contract
 */
export async function sellerOf({ client, manifest }: SmallChainReader, policyId: bigint): Promise<Address> {
  const manager = await managerOf({ client, manifest }, policyId)
  if (manager) return requireConsent({ client, manifest }, policyId, manager)
  const range = { fromBlock: BigInt(manifest.deployedAtBlock), args: { policyId }, strict: true } as const
  const [policies, covers] = await Promise.all([
    manifest.policyBook
      ? readEvents(client, { ...range, address: manifest.policyBook, abi: policyBookAbi, eventName: 'PolicyBound' })
      : [],
    manifest.covers
      ? readEvents(client, {
          ...{ ...range, address: manifest.covers.book, abi: coverBookAbi, eventName: 'CoverBound' },
        } as const)
      : [],
  ])
  const [bound] = [...policies, ...covers]
  const input = bound && (await client.getTransaction({ hash: bound.transactionHash })).input
  const seller = input && underwriterIn(input)
  if (seller) return seller
  throw refusal(
    'no-seller',
    bound
      ? `cannot tell who sold policy ${policyId}, because it was bought through another contract`
      : `there is no policy ${policyId}: check its number`,
    { policyId: `${policyId}` },
    bound ? [byInput('name the seller with', 'respondent', ' ADDRESS')] : [],
  )
}

/** Anyone can name any account as a pool's manager. */
async function requireConsent(network: SmallChainReader, coverId: bigint, manager: Address): Promise<Address> {
  const seller = await readSeller(network, poolIdOf(tokenIdText(coverId)))
  if (seller) return seller
  throw refusal(
    'no-seller',
    `the pool of cover ${tokenIdText(coverId)} has no seller, because its manager ${manager} has not consented`,
    { policyId: `${coverId}` },
    [byInput('name who sold it with', 'respondent', ' ADDRESS')],
  )
}

/** Both books are called in the same way. */
function underwriterIn(data: Hex): Address | undefined {
  for (const abi of [policyBookAbi, coverBookAbi])
    try {
      const { functionName, args } = decodeFunctionData({ abi, data })
      if (functionName === 'bind') return args[1]
    } catch {
      // another function
    }
  return undefined
}
