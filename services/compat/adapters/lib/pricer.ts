import { createStudy, type FileContent } from '@nexus/cover/backtest/from-data'
import { decodeIfParquet } from '@nexus/cover/backtest/history/parquet'
import { createMemo } from '@nexus/cover/backtest/memo'
import { requireSinglePlace } from '@nexus/cover/backtest/run'
import type { WrittenDesign } from '@nexus/cover/design/schema'
import { describePrice, type PriceCoverReturnType } from '../../../lib/src/actions/price-cover.ts'
import { getCatalogue } from '../../../lib/src/catalogue.ts'

/** `priceCover` for many designs on one history. It parses the file once, and computes an index again only if its season changes. */
export function createPricer(history: FileContent) {
  const memo = createMemo()
  return async (design: WrittenDesign, losses?: FileContent): Promise<PriceCoverReturnType> => {
    const data = losses === undefined ? { design, history } : { design, history, losses }
    const study = createStudy(getCatalogue(), data, memo)
    const bytes = await memo(['decoded'], () => decodeIfParquet(study.file, study.bytes))
    return describePrice(await requireSinglePlace({ ...study, bytes }))
  }
}
