/** Tells the verdicts on payments from other evidence. Their feeds have no published description: each is derived from a provider's account. */
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { feedOf } from '@nexus/payments/formats/orders/order'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, type Hex, parseAbi } from 'viem'
import type { Suite } from '../chain/open.ts'

/** Single orders are many, but their provider has made a deposit for its bonds. */
const depositsAbi = parseAbi(['event Deposited(address indexed asset, address indexed provider, uint256 assets)'])

export async function isVerdictFeed({ client, manifest, chain }: Suite, feedId: Hex): Promise<boolean> {
  const { chainId, payoutRuns, fiatOrders } = manifest
  const range = { fromBlock: chain.firstBlock, strict: true } as const
  const hasFeed = (contract: Address, events: readonly { args: { provider: Address } }[]) =>
    [...new Set(events.map(({ args }) => args.provider))].some(one => feedOf(chainId, contract, one) === feedId)
  if (payoutRuns) {
    const runs = await readEvents(client, { ...range, address: payoutRuns, abi: payoutRunsAbi, eventName: 'RunOpened' })
    if (hasFeed(payoutRuns, runs)) return true
  }
  if (!fiatOrders) return false
  return hasFeed(fiatOrders, await readEvents(client, { ...range, address: fiatOrders, abi: depositsAbi }))
}
