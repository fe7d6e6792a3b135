import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import type { Windows } from '@nexus/cover/onchain/pools/basket'
import { productIdOf, productOf, windowedProductIdOf } from '@nexus/cover/onchain/pools/product'
import type { TermsDocument } from '@nexus/cover/terms/terms'
import { toHex } from '@nexus/kit/canonical'
import { feedSpecBytes } from '@nexus/kit/feed'
import { encodeFormula } from '@nexus/kit/formula'
import { accounts } from '@nexus/practice/local/accounts'
import { type Abi, type Hex, zeroHash } from 'viem'
import type { World } from './fixture.ts'

const { underwriter } = accounts

/**
 * Publishes the product of these terms.
 * @param insteadId the product that counts if this one gets no evidence
 * @param windows of an any-reading product
 * @returns its offer, at a premium of 5 %
 */
export async function offerOf(
  { rpc, termsStore, deployed }: World,
  document: TermsDocument,
  insteadId: Hex = zeroHash,
  windows?: Windows,
) {
  const product = { ...productOf(document), insteadId }
  const publish = (address: Hex, abi: Abi, functionName: string, ...args: unknown[]) =>
    rpc.send(underwriter, { address, abi, functionName, args })
  const { header, words } = encodeFormula(document.formula)
  if (document.feed) await publish(termsStore, termsStoreAbi, 'publishFeed', toHex(feedSpecBytes(document.feed)))
  await publish(termsStore, termsStoreAbi, 'publishFormula', header, words)
  const products = deployed['Local#CoverProducts'] ?? '0x'
  if (windows) await publish(products, coverProductsAbi, 'publishWithWindows', product, windows)
  else await publish(products, coverProductsAbi, 'publish', product)
  const { from, to, waitingSeconds } = document.terms
  const price = { premiumPpm: 50_000, cancelFeeBps: 1_000, maxBps: 10_000 }
  return {
    productId: windows ? windowedProductIdOf(product, windows) : productIdOf(product),
    from,
    to,
    waitingSeconds,
    ...price,
  }
}
