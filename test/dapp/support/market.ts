import { coverStoreAbi } from '@nexus/chain/abi/CoverStore'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { requirePolicyBook } from '@nexus/chain/frozen'
import { type CoverQuote, coverQuoteTypedData } from '@nexus/cover/legacy/cover/quote'
import { quoteDocument as coverQuoteDocument } from '@nexus/cover/legacy/cover/quote-file'
import { type Quote, quoteTypedData } from '@nexus/cover/legacy/policy/quote'
import { quoteDocument } from '@nexus/cover/legacy/policy/quote-file'
import { findDistribution } from '@nexus/cover/onchain/distribution/read'
import { NO_LIMIT } from '@nexus/cover/terms/covers/formula'
import { type CoverTerms, coverHash, coverStruct } from '@nexus/cover/terms/covers/terms'
import { createList, type DistributionList } from '@nexus/cover/terms/distribution/list'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { localRpc } from '@nexus/practice/local/rpc'
import { type Cover, scenario } from '@nexus/practice/local/scenario'
import type { Address, Hex } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { SEASON_POOL } from '../../support/frozen/deployment.ts'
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

  /** Rain in the year after next. */
  async function publishRain(): Promise<Hex> {
    const { dry } = scenario(loadCatalogue()).covers
    const year = new Date((await now()) * 1000).getUTCFullYear() + 2
    return publishTerms({ ...dry, from: `${year}-01-01`, to: `${year + 1}-01-01` })
  }

  return {
    rpc,
    asset,
    pool,
    mint,
    balanceOf: (account: Address) =>
      rpc.client.readContract({ address: asset, abi: testStablecoinAbi, functionName: 'balanceOf', args: [account] }),

    /** The file that `nexus policy quote` prints. */
    async quote(holder: Account, change: Partial<Quote> = {}): Promise<string> {
      const quote: Quote = {
        ...{ termsHash: await publishRain(), holder: holder.address, premium: PREMIUM, pool },
        ...{ nonce: BigInt(Date.now()), expiry: (await now()) + 30 * DAY, ...change },
      }
      const { underwriter } = accounts
      const signature = await privateKeyToAccount(underwriter.privateKey).signTypedData(
        quoteTypedData(manifest.chainId, requirePolicyBook(manifest), quote),
      )
      const signed = {
        chainId: manifest.chainId,
        book: requirePolicyBook(manifest),
        quote,
        underwriter: underwriter.address,
      }
      return JSON.stringify(quoteDocument({ ...signed, signature }), null, 2)
    },

    /**
     * The file that `nexus cover quote` prints, from the pool with seasons. Who cancels in time gets 80 % back.
     * @param part what it covers; else the same rain
     */
    async coverQuote(holder: Account, part?: Cover): Promise<string> {
      const { store, book } = manifest.covers ?? { store: '0x', book: '0x' }
      const terms: CoverTerms = {
        ...{ parts: [part ? await publishTerms(part) : await publishRain()], combination: 'sum' },
        ...{ occurrenceAssets: NO_LIMIT, annualAssets: NO_LIMIT, limitAssets: NO_LIMIT },
        ...{ reinstatementBps: 0, refundBps: 8_000, refundSeconds: 14 * DAY },
      }
      const { underwriter } = accounts
      const args = [coverStruct(terms)]
      await rpc.send(underwriter, { address: store, abi: coverStoreAbi, functionName: 'publishCover', args })
      const quote: CoverQuote = {
        ...{ coverHash: coverHash(terms), holder: holder.address, premium: PREMIUM },
        ...{ pool: manifest.pools[SEASON_POOL] ?? '0x', nonce: BigInt(Date.now()), expiry: (await now()) + 300 * DAY },
      }
      const signature = await privateKeyToAccount(underwriter.privateKey).signTypedData(
        coverQuoteTypedData(manifest.chainId, book, quote),
      )
      const { address } = underwriter
      return JSON.stringify(
        coverQuoteDocument({ chainId: manifest.chainId, book, quote, underwriter: address, signature }),
      )
    },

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
