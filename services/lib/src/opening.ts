import { planOpening } from '@nexus/cover/onchain/pools/open'
import { type PoolDefinition, parsePool } from '@nexus/cover/onchain/pools/pool-file'
import { coverIdOf } from '@nexus/cover/onchain/pools/read'
import { readSeller } from '@nexus/cover/onchain/pools/seller'
import { simulateCall } from '@nexus/cover/onchain/send-calls'
import { createFeedCatalogue } from '@nexus/cover/terms/complete-feed'
import { planPoolBond } from '@nexus/governance/grievance/seller-bond'
import { type Client, isAddressEqual } from 'viem'
import { getCatalogue } from './catalogue.ts'
import { connectSender, type WriteParameters } from './write.ts'

/** `prepareOpenPool`, but it returns `tooLate` in place of throwing it: `nexus pool offer` was released without that refusal. */
export async function prepareOpening(client: Client, parameters: WriteParameters & { pool: PoolDefinition }) {
  const sender = await connectSender(client, parameters)
  const { network, account } = sender
  const catalogue = createFeedCatalogue(getCatalogue())
  const pool = await parsePool(network, parameters.pool, { catalogue, sender: account.address })
  const { poolId, isOpen, tooLate, calls: opening, offers } = await planOpening(network, pool)
  const bond = isOpen ? [] : await planPoolBond(network, pool, account.address)
  const calls = [...bond, ...opening]
  if (calls[0] && !calls[0].afterOthers) await simulateCall(sender, calls[0])
  const coverIds = offers.map((_, offer) => coverIdOf(poolId, offer))
  const { manager, startsAt, paysDuringDispute, shares } = pool.terms
  const seller = isOpen ? await readSeller(network, poolId) : isAddressEqual(manager, account.address) ? manager : null
  const opened = { poolId, coverIds, asset: pool.asset, startsAt, manager, seller, paysDuringDispute, shares, offers }
  return { calls, ...opened, tooLate, parsed: pool }
}
