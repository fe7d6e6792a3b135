import { readBalance } from '@nexus/actions/asset'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, erc20Abi, type Hex } from 'viem'
import { type Market, nonceAbi, type PurseBalance } from './begin.ts'
import { enforcerAt, manager } from './enforcers.ts'
import type { Purchase } from './rights.ts'
import { purchasesSinceClosing } from './used.ts'

/** Only a mandate with this nonce is in force. It is 0 where the delegation framework is not deployed yet. */
export const readMandateNonce = ({ client }: Readable, purse: Address): Promise<bigint> =>
  withChainErrors(async () => {
    const address = enforcerAt.NonceEnforcer
    if ((await client.getCode({ address })) === undefined) return 0n
    return client.readContract({ address, abi: nonceAbi, functionName: 'currentNonce', args: [manager, purse] })
  })

/** The premium of a purchase, what the pools may still take from the purse, and its balance in the same block. */
export async function readPremiumAndAllowance(
  { client }: Readable,
  { asset, pools }: Market,
  purse: Address,
  { cover, coverAssets }: Purchase,
): Promise<{ premium: bigint; allowance: bigint; held: PurseBalance }> {
  const { number: blockNumber } = await withChainErrors(() => client.getBlock())
  const token = { address: asset, abi: erc20Abi, blockNumber } as const
  const [premium, allowance, balance] = await withChainErrors(() =>
    Promise.all([
      client.readContract({
        address: pools,
        abi: coverPoolsAbi,
        functionName: 'premiumOf',
        args: [BigInt(cover), coverAssets],
      }),
      client.readContract({ ...token, functionName: 'allowance', args: [purse, pools] }),
      client.readContract({ ...token, functionName: 'balanceOf', args: [purse] }),
    ]),
  )
  return { premium, allowance, held: { purse, balance } }
}

/** What the agent has spent of its total, and the purse's balance before that was read. INV-AGENT-2 */
export async function readSpentTotal(
  network: Readable,
  asset: Address,
  { purse, owner, agent }: { purse: Address; owner: Address; agent: Address },
): Promise<{ spent: bigint; held: PurseBalance }> {
  const balance = await readBalance(network, asset, purse)
  const purchases = await withChainErrors(() => purchasesSinceClosing(network, purse, owner, agent))
  return {
    spent: await withChainErrors(() => readSpending(network, asset, purse, purchases)),
    held: { purse, balance },
  }
}

/** The sum that left a purse in some transactions, in base units. */
export async function readSpending(
  { client }: Readable,
  asset: Address,
  purse: Address,
  transactions: readonly { tx: Hex; blockNumber: bigint }[],
): Promise<bigint> {
  const blocks = new Map(transactions.map(({ tx, blockNumber }) => [tx, blockNumber])) // one transaction can buy twice
  const transfers = [...blocks].map(async ([tx, blockNumber]) => {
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
