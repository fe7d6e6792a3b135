import type { Address } from 'viem'
import type { Config } from '../config.ts'
import { short } from '../words/formats.ts'
import type { Words } from '../words/words.tsx'

/** @param seller the manager once the chain has its consent: anyone can name any manager */
export const sellerName = ({ names }: Config, seller: Address | null): string | undefined =>
  seller ? names[seller.toLowerCase()] : undefined

export function sellerText({ say }: Words, config: Config, seller: Address | null): string {
  if (!seller) return say('seller.none')
  const name = sellerName(config, seller)
  return name ? `${say('seller.known')} ${name}` : `${say('seller.unknown')} ${short(seller)}`
}
