import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { findDistribution } from '@nexus/cover/onchain/distribution/read'
import { createList, type DistributionList } from '@nexus/cover/terms/distribution/list'
import { accounts } from '@nexus/practice/local/accounts'
import { localRpc } from '@nexus/practice/local/rpc'
import type { Address, Hex } from 'viem'
import { suite } from '../../support/frozen/suite.ts'
import type { RecordedRun } from './recorded-run.ts'

export const PREMIUM = 12_000_000_000n
const DAY = 86_400

/** The steps of insurers, sponsors and villages on the chain of the tests. */
export function market({ rpcUrl, manifest }: RecordedRun) {
  const rpc = localRpc(rpcUrl)
  const { publishTerms, asset, pool } = suite(rpc, manifest)
  const now = async () => Number((await rpc.client.getBlock()).timestamp)
  const mint = (to: Address, assets: bigint) =>
    rpc.send(accounts.sponsor, { address: asset, abi: testStablecoinAbi, functionName: 'mint', args: [to, assets] })

  return {
    rpc,
    asset,
    pool,
    publishTerms,
    mint,
    balanceOf: (account: Address) =>
      rpc.client.readContract({ address: asset, abi: testStablecoinAbi, functionName: 'balanceOf', args: [account] }),

    /** Households with these weights, whose cover has paid `assets`. */
    async households(weights: readonly bigint[], assets: bigint): Promise<DistributionList> {
      const list = createList(
        asset,
        (await now()) + 365 * DAY,
        weights.map((weight, n) => ({
          account: accounts.people[n]?.address.toLowerCase() as Hex, // lower-casing keeps it hex
          weight,
          salt: `0x${'5a'.repeat(32)}`,
        })),
      )
      const { holder } = await findDistribution({ client: rpc.client, manifest }, list.terms)
      await mint(holder, assets) // tokens that anyone sends it are shared like a payout
      return list
    },
  }
}
