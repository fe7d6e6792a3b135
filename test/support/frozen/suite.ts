import { policyBookAbi } from '@nexus/chain/abi/PolicyBook'
import { riskPoolAbi } from '@nexus/chain/abi/RiskPool'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { requirePolicyBook } from '@nexus/chain/frozen'
import type { Manifest } from '@nexus/chain/manifest'
import { policyIdOf, type Quote, quoteTypedData } from '@nexus/cover/legacy/policy/quote'
import { bindableTerms, termsHash, termsStruct } from '@nexus/cover/terms/terms'
import { DAY } from '@nexus/kit/time'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import type { LocalRpc } from '@nexus/practice/local/rpc'
import type { Cover } from '@nexus/practice/local/scenario'
import { suite as currentSuite } from '@nexus/practice/local/suite'
import type { Hex } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { POOL } from './deployment.ts'

export { ASSET, termsOf } from '@nexus/practice/local/suite'
export { COVER_POOL, POOL, SEASON_POOL } from './deployment.ts'

/** As `suite`, on a chain that was deployed with `deployReleased`: what people do with policies too, each with their own key. */
export function suite(rpc: LocalRpc, manifest: Manifest) {
  const { send, client } = rpc
  const current = currentSuite(rpc, manifest)
  const pool = manifest.pools[POOL]
  if (!pool) throw new Error('the manifest has no pool for policies')
  const book = { address: requirePolicyBook(manifest), abi: policyBookAbi }
  const token = { address: current.asset, abi: testStablecoinAbi }
  const capital = { address: pool, abi: riskPoolAbi } as const
  let nonce = 0n

  /** @returns the hash of the terms */
  async function publishTerms(cover: Cover): Promise<Hex> {
    const terms = bindableTerms(await current.publish(cover))
    const store = { address: manifest.termsStore, abi: termsStoreAbi } as const
    await send(accounts.underwriter, { ...store, functionName: 'publishTerms', args: [termsStruct(terms)] })
    return termsHash(terms)
  }

  return {
    ...current,
    publishTerms,
    pool,
    async deposit(depositor: Account, assets: bigint): Promise<void> {
      await send(depositor, { ...token, functionName: 'mint', args: [depositor.address, assets] })
      await send(depositor, { ...token, functionName: 'approve', args: [pool, assets] })
      await send(depositor, { ...capital, functionName: 'deposit', args: [assets, depositor.address] })
    },
    /** Publishes the terms, signs a quote, and has the sponsor bind it for the holder. */
    async bind(cover: Cover, holder: Account): Promise<bigint> {
      const published = await publishTerms(cover)
      const { timestamp } = await client.getBlock()
      const quote: Quote = {
        termsHash: published,
        holder: holder.address,
        premium: cover.premiumAssets,
        pool,
        nonce: ++nonce,
        expiry: Number(timestamp) + DAY,
      }
      const { underwriter, sponsor } = accounts
      const signature = await privateKeyToAccount(underwriter.privateKey).signTypedData(
        quoteTypedData(manifest.chainId, requirePolicyBook(manifest), quote),
      )
      await send(sponsor, { ...token, functionName: 'mint', args: [sponsor.address, quote.premium] })
      await send(sponsor, { ...token, functionName: 'approve', args: [pool, quote.premium] })
      await send(sponsor, { ...book, functionName: 'bind', args: [quote, underwriter.address, signature] })
      return policyIdOf(pool, quote.nonce)
    },
    async requestRedeem(depositor: Account, shares: bigint): Promise<void> {
      const { address } = depositor
      await send(depositor, { ...capital, functionName: 'requestRedeem', args: [shares, address, address] })
    },
    async redeemAll(depositor: Account): Promise<void> {
      const { address } = depositor
      const shares = await client.readContract({ ...capital, functionName: 'maxRedeem', args: [address] })
      await send(depositor, { ...capital, functionName: 'redeem', args: [shares, address, address] })
    },
    sharesOf: (depositor: Account) =>
      client.readContract({ ...capital, functionName: 'balanceOf', args: [depositor.address] }),
  }
}
export type Suite = ReturnType<typeof suite>
