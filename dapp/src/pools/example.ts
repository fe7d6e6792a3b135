import type { OfferSummary } from '@nexus/lib/directory/types'
import { useLocalMoney } from '../shop/local-money.ts'
import * as formats from '../words/formats.ts'
import { useWords } from '../words/words.tsx'

const EXAMPLE_TOKENS = 100n

/** A sum insured for examples, and amounts in the local currency if the site has one. */
export function useExample({ pool: { asset }, coverId }: OfferSummary) {
  const { locale } = useWords()
  const local = useLocalMoney(asset, coverId)
  return {
    insuredAssets: EXAMPLE_TOKENS * 10n ** BigInt(asset.decimals),
    money: (assets: bigint) =>
      local
        ? `≈\u00a0${formats.money(locale, local.decimal(assets), local.currency)}`
        : formats.about(locale, assets, asset),
  }
}
