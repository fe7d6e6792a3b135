import { type CoverData, createStudy } from '@nexus/cover/backtest/from-data'
import { offerDesign } from '@nexus/cover/design/offers'
import { payoutOf } from '@nexus/cover/onchain/pools/shares'
import { parseTerms } from '@nexus/cover/terms/terms'
import { payoutWorkbook } from '@nexus/cover/workbook/payout'
import { openPack } from '@nexus/evidence/aep/open-pack'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { WAD } from '@nexus/kit/bigint'
import { payoutAt } from '@nexus/kit/formula'
import { sealPack } from '../../../../services/lib/src/testing/seal-pack.ts'

/** Sells a design for 1,000 tokens, seals March 2019 up to a day as operators do, and exports that payout. */
export async function settledWorkbook(data: CoverData, until: string): Promise<Uint8Array> {
  const { offers } = await offerDesign(createStudy(loadCatalogue(), data), { year: 2030 })
  const { feed, formula } = parseTerms(offers[0]?.terms)
  if (!feed) throw new Error('the offer has no feed')
  const window = { from: Date.parse('2019-03-01') / 1_000, to: Date.parse(until) / 1_000 }
  const retrievedAt = Date.parse('2024-01-01') / 1_000
  const { report, zip } = await sealPack({
    feed,
    window,
    sequence: 1,
    data: data.history ?? '',
    configVersion: 1,
    retrievedAt,
  })
  const { aepRoot: aepId, value } = report
  const sumInsuredAssets = 1_000_000_000n
  const cover = {
    coverId: '0x02',
    asset: { symbol: 'nxUSD', decimals: 6 },
    sumInsuredAssets,
    payoutAssets: payoutOf(sumInsuredAssets, payoutAt(formula, value).payoutWad),
    combine: null,
    partCount: 1,
    payments: [],
    readings: [{ aepId, anchor: report, feed, formula, pack: openPack('test', zip, aepId), part: 0, shareWad: WAD }],
  }
  return payoutWorkbook({ hash: '0x01', chainId: 1, covers: [cover] })
}
