import type { FileContent } from '@nexus/cover/backtest/from-data'
import { createMemo } from '@nexus/cover/backtest/memo'
import { openStudy } from '@nexus/cover/backtest/open-study'
import { requireSinglePlace } from '@nexus/cover/backtest/run'
import type { WrittenDesign } from '@nexus/cover/design/schema'
import { describePrice, type PriceCoverReturnType } from './actions/price-cover.ts'
import { getCatalogue } from './catalogue.ts'

/** `priceCover` for many designs on one history. It parses the file once, and computes an index again only if its season changes. */
export function createPricer(history: FileContent) {
  const memo = createMemo()
  return async (design: WrittenDesign, losses?: FileContent): Promise<PriceCoverReturnType> => {
    const data = losses === undefined ? { design, history } : { design, history, losses }
    return describePrice(await requireSinglePlace(await openStudy(getCatalogue(), data, memo)))
  }
}
