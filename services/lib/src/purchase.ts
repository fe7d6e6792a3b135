import { planPurchase } from '@nexus/cover/onchain/pools/buy'
import { resolveCoverId } from '@nexus/cover/onchain/pools/ids'
import type { Sender } from '@nexus/cover/onchain/send-calls'
import { readList } from '@nexus/cover/terms/distribution/list'
import { inputError } from '@nexus/kit/errors'
import type { Client } from 'viem'
import { parseRecipient } from './account.ts'
import type { BuyCoverParameters } from './actions/buy-cover.ts'
import { connectSender } from './write.ts'

/** `prepareBuyCover` without the measurement, which waits for the operators' stores. */
export const preparePurchase = async (client: Client, parameters: BuyCoverParameters) =>
  planCoverPurchase(await connectSender(client, parameters), parameters)

export async function planCoverPurchase(sender: Sender, parameters: BuyCoverParameters) {
  const { sumInsuredAssets, holder, households, beyondBonds = false } = parameters
  if (holder !== undefined && households !== undefined)
    throw inputError('usage', 'a cover is bought for a `holder` or for `households`: give one of them')
  const coverId = await resolveCoverId(sender.network, parameters)
  const insured =
    households === undefined ? parseRecipient(holder ?? sender.account.address, 'holder') : readList(households).terms
  return {
    coverId,
    sumInsuredAssets,
    ...(await planPurchase(sender, { coverId, sumInsuredAssets, insured, beyondBonds })),
  }
}
