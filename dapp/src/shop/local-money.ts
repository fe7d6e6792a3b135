import type { Asset } from '@nexus/actions/asset'
import { scaleDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { type Hex, isAddressEqual } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import * as formats from '../words/formats.ts'
import { useWords } from '../words/words.tsx'
import { useShop } from './use-shop.ts'

export interface LocalMoney {
  currency: string
  /** Units of the currency for one token. */
  rate: string
  /** Tokens in the currency, such as "6475". Rounded half up: to whole units from 100, and to hundredths below. */
  decimal(assets: bigint): string
  /** "≈ 6,475 KES (50 nxUSD)" */
  text(assets: bigint): string
}

/** The readers' currency, at the rate of the cover's shop, or else of this site. Null if there is neither. */
export function useLocalMoney(asset: Asset, coverId?: Hex): LocalMoney | null {
  const { locale } = useWords()
  const { config, manifest } = useSuite()
  // By address: a stranger's token can have any symbol.
  const [token = ''] = Object.entries(manifest.assets).find(([, at]) => isAddressEqual(at, asset.address)) ?? []
  const { shop } = useShop(coverId)
  const currency = shop?.currency ?? config.localCurrency?.currency
  const rate = shop?.rate ?? config.localCurrency?.rates[token]
  if (!currency || !rate) return null
  const decimal = (assets: bigint) => {
    const exact = assets * scaleDecimal(rate, 18)
    const one = 10n ** BigInt(asset.decimals + 18)
    const decimals = exact >= 100n * one ? 0 : 2
    return unscaleDecimal((exact * 10n ** BigInt(decimals) + one / 2n) / one, decimals)
  }
  const text = (assets: bigint) =>
    `≈\u00a0${formats.money(locale, decimal(assets), currency)} (${formats.about(locale, assets, asset)})`
  return { currency, rate, decimal, text }
}
