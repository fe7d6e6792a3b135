import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { type Readable, reading } from '@nexus/cover/onchain/reading'
import { readEvents } from '@nexus/runtime/events'
import { type Address, erc20Abi, type Hex } from 'viem'
import { type Market, nonceAbi } from './begin.ts'
import { enforcerAt, manager } from './enforcers.ts'
import type { Purchase } from './rights.ts'

/** Only a mandate with this nonce is in force. It is 0 where the delegation framework is not deployed yet. */
export const readMandateNonce = ({ client }: Readable, purse: Address): Promise<bigint> =>
  reading(async () => {
    const address = enforcerAt.NonceEnforcer
    if ((await client.getCode({ address })) === undefined) return 0n
    return client.readContract({ address, abi: nonceAbi, functionName: 'currentNonce', args: [manager, purse] })
  })

/** The premium of a purchase, and what the pools may still take from the purse. */
export async function readPremiumAndAllowance(
  { client }: Readable,
  { asset, pools }: Market,
  purse: Address,
  { cover, coverAssets }: Purchase,
): Promise<{ premium: bigint; allowance: bigint }> {
  const [premium, allowance] = await reading(() =>
    Promise.all([
      client.readContract({
        address: pools,
        abi: coverPoolsAbi,
        functionName: 'premiumOf',
        args: [BigInt(cover), coverAssets],
      }),
      client.readContract({ address: asset, abi: erc20Abi, functionName: 'allowance', args: [purse, pools] }),
    ]),
  )
  return { premium, allowance }
}

/** The sum that left a purse in some transactions, in base units. */
export async function readSpending(
  { client }: Readable,
  asset: Address,
  purse: Address,
  transactions: readonly { tx: Hex; blockNumber: bigint }[],
): Promise<bigint> {
  const transfers = transactions.map(async ({ tx, blockNumber }) => {
    const inBlock = await readEvents(client, {
      address: asset,
      abi: erc20Abi,
      eventName: 'Transfer',
      args: { from: purse },
      strict: true,
      fromBlock: blockNumber,
      toBlock: blockNumber,
    } as const)
    return inBlock.filter(({ transactionHash }) => transactionHash === tx)
  })
  return (await Promise.all(transfers)).flat().reduce((sum, { args }) => sum + args.value, 0n)
}
