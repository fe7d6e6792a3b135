/** Sells covers of `CoverBook`, and deposits into the frozen pools, by the calls that earlier releases sent. */
import { coverBookAbi } from '@nexus/chain/abi/CoverBook'
import { coverStoreAbi } from '@nexus/chain/abi/CoverStore'
import { juniorSharesAbi } from '@nexus/chain/abi/JuniorShares'
import { seasonPoolAbi } from '@nexus/chain/abi/SeasonPool'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import type { Manifest } from '@nexus/chain/manifest'
import { type CoverQuote, coverQuoteTypedData } from '@nexus/cover/legacy/cover/quote'
import { coversOf } from '@nexus/cover/legacy/cover/read'
import { policyIdOf } from '@nexus/cover/legacy/policy/quote'
import { planFeedAndFormula } from '@nexus/cover/onchain/publish'
import { NO_LIMIT } from '@nexus/cover/terms/covers/formula'
import { type CoverTerms, coverHash, coverStruct } from '@nexus/cover/terms/covers/terms'
import { bindableTerms, type TermsDocument, termsHash, termsStruct } from '@nexus/cover/terms/terms'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import type { LocalRpc } from '@nexus/practice/local/rpc'
import { type Address, erc20Abi, type Hex } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'

interface Chain {
  rpc: LocalRpc
  manifest: Manifest
}

const { underwriter } = accounts

async function approve({ rpc }: Chain, who: Account, pool: Address, assets: bigint): Promise<void> {
  const asset = await rpc.client.readContract({ address: pool, abi: juniorSharesAbi, functionName: 'asset' })
  await rpc.send(who, { address: asset, abi: erc20Abi, functionName: 'approve', args: [pool, assets] })
}

/** @param shares a `RiskPool`, or a layer of a `SeasonPool` */
export async function depositInto(chain: Chain, who: Account, shares: Address, assets: bigint): Promise<void> {
  await approve(chain, who, shares, assets)
  const args = [assets, who.address]
  await chain.rpc.send(who, { address: shares, abi: juniorSharesAbi, functionName: 'deposit', args })
}

/** Publishes the terms of a policy, or of a part of a cover, with their feed and formula. @returns their hash */
export async function publishPart({ rpc, manifest }: Chain, document: TermsDocument): Promise<Hex> {
  for (const call of await planFeedAndFormula({ client: rpc.client, manifest }, document))
    await rpc.send(underwriter, call)
  const terms = bindableTerms(document)
  const store = { address: manifest.termsStore, abi: termsStoreAbi }
  await rpc.send(underwriter, { ...store, functionName: 'publishTerms', args: [termsStruct(terms)] })
  return termsHash(terms)
}

/** Publishes a cover whose parts add up. @returns its hash, and the template that a `SeasonPool` must allow */
export async function publishCover({ rpc, manifest }: Chain, parts: Hex[], limits: Partial<CoverTerms> = {}) {
  const terms: CoverTerms = {
    parts,
    combination: 'sum',
    occurrenceAssets: NO_LIMIT,
    annualAssets: NO_LIMIT,
    limitAssets: NO_LIMIT,
    reinstatementBps: 0,
    refundBps: 0,
    refundSeconds: 0,
    ...limits,
  }
  const store = { address: coversOf(manifest).store, abi: coverStoreAbi } as const
  const hash = coverHash(terms)
  await rpc.send(underwriter, { ...store, functionName: 'publishCover', args: [coverStruct(terms)] })
  const [index] = await rpc.client.readContract({ ...store, functionName: 'bindingOf', args: [hash] })
  const [template] = await rpc.client.readContract({ ...store, functionName: 'termsAt', args: [index] })
  return { coverHash: hash, template }
}

let nonce = BigInt(Date.now())

/** The underwriter signs a quote, and the payer binds it. @returns the cover's ID */
export async function bindCover(chain: Chain, payer: Account, sale: Omit<CoverQuote, 'nonce' | 'expiry'>) {
  const { rpc, manifest } = chain
  const { book } = coversOf(manifest)
  const { timestamp } = await rpc.client.getBlock()
  const quote = { ...sale, nonce: ++nonce, expiry: Number(timestamp) + 86_400 }
  const signature = await privateKeyToAccount(underwriter.privateKey).signTypedData(
    coverQuoteTypedData(manifest.chainId, book, quote),
  )
  await approve(chain, payer, quote.pool, quote.premium)
  const abi = [...coverBookAbi, ...seasonPoolAbi] // with the refusals of the pool
  await rpc.send(payer, { address: book, abi, functionName: 'bind', args: [quote, underwriter.address, signature] })
  return policyIdOf(quote.pool, quote.nonce)
}
