/** Covers, readings and payouts as Parquet tables. They name no account. */
import type { Asset } from '@nexus/actions/asset'
import { unitOfFeed } from '@nexus/evidence/packs/units'
import { blockTimes } from '@nexus/runtime/chain/reader'
import { factsOfEarlier } from '../legacy/report.ts'
import type { Chain, CoverFact, MoneyFact } from '../report/facts.ts'
import { factsOfOffers } from '../report/offers.ts'
import { type Columns, INDEX_DECIMALS, writeParquetTable } from './parquet-table.ts'
import { type ExportedReport, findBlocksBefore, listReadings } from './readings.ts'

export interface ParquetExport {
  /** The last block that was read. */
  blockNumber: bigint
  tables: Record<'covers' | 'readings' | 'payouts' | 'payout_readings', { rowCount: number; bytes: Uint8Array }>
}

const tokenColumns: Columns<{ asset: Asset }> = {
  token: ['text', row => row.asset.symbol],
  token_decimals: ['integer', row => row.asset.decimals],
}

const coverColumns: Columns<CoverFact & { premiumAssets: bigint }> = {
  cover_id: ['text', row => row.id],
  pool_id: ['text', row => row.pool],
  name: ['text', row => row.name],
  place: ['text', row => row.placeName],
  dataset: ['text', row => row.place],
  peril: ['text', row => row.peril],
  starts_at: ['time', row => row.from],
  ends_at: ['time', row => row.to],
  holders: ['integer', row => row.holders],
  sum_insured_assets: ['assets', row => row.sumInsuredAssets],
  premium_assets: ['assets', row => row.premiumAssets],
  at_risk_assets: ['assets', row => row.atRiskAssets],
  ...tokenColumns,
}

const readingColumns: Columns<ExportedReport> = {
  aep_id: ['text', row => row.aepId],
  feed_id: ['text', row => row.feedId],
  model: ['text', row => row.feed?.model],
  dataset: ['text', row => row.feed?.source.dataset],
  starts_at: ['time', row => row.from],
  ends_at: ['time', row => row.to],
  value: ['index', ({ feed, value }) => feed && value * 10n ** BigInt(INDEX_DECIMALS - feed.decimals)],
  unit: ['text', ({ feed }) => feed && unitOfFeed(feed)],
  scaled_value: ['integer', row => row.value],
  sequence: ['integer', row => row.sequence],
  eql: ['integer', row => row.eql],
  state: ['text', row => row.state],
  is_provisional: ['boolean', row => row.isProvisional],
  is_proved_false: ['boolean', row => row.provedFalseAt !== null],
  tx_hash: ['text', row => row.tx],
}

const payoutColumns: Columns<MoneyFact & { dueAt: number; id: number }> = {
  cover_id: ['text', row => row.cover],
  pool_id: ['text', row => row.pool],
  aep_id: ['text', row => row.aepId],
  kind: ['text', row => (row.kind === 'payout due' ? 'payout' : row.kind)],
  due_at: ['time', row => row.dueAt],
  assets: ['assets', row => row.assets],
  ...tokenColumns,
  tx_hash: ['text', row => row.tx],
  payout_id: ['integer', row => row.id],
}

const payoutReadingColumns: Columns<{ id: number; aepId: string }> = {
  payout_id: ['integer', row => row.id],
  aep_id: ['text', row => row.aepId],
}

/** @param to a UTC date or time, exclusive */
export async function createParquetExport(chain: Chain, to: string | undefined): Promise<ParquetExport> {
  const blocks = await findBlocksBefore(chain, to)
  const facts = [await factsOfOffers(chain, blocks), await factsOfEarlier(chain, blocks)]
  const money = facts.flatMap(one => one.money)
  const premiums = Map.groupBy(
    money.filter(({ kind }) => kind === 'premium'),
    ({ pool, cover }) => `${pool} ${cover}`,
  )
  const covers = facts
    .flatMap(one => one.covers)
    .map(cover => ({
      ...cover,
      premiumAssets: (premiums.get(`${cover.pool} ${cover.id}`) ?? []).reduce((sum, { assets }) => sum + assets, 0n),
    }))
  const blockTime = blockTimes(chain)
  const payouts = await Promise.all(
    money
      .filter(({ kind }) => kind === 'payout due' || kind === 'compensation')
      .map(async (payout, n) => ({ ...payout, id: n + 1, dueAt: await blockTime(payout.block) })),
  )
  const payoutReadings = payouts.flatMap(({ id, aepId: last, aepIds = last ? [last] : [] }) =>
    [...new Set(aepIds)].map(aepId => ({ id, aepId })),
  )
  const metadata = {
    'nexus.chain_id': `${chain.manifest.chainId}`,
    'nexus.block_number': `${blocks.last.number}`,
    'nexus.block_hash': blocks.last.hash,
  }
  const write = async <Row>(rows: readonly Row[], columns: Columns<Row>) => ({
    rowCount: rows.length,
    bytes: await writeParquetTable(rows, columns, metadata),
  })
  return {
    blockNumber: blocks.last.number,
    tables: {
      covers: await write(covers, coverColumns),
      readings: await write(await listReadings(chain, blocks), readingColumns),
      payouts: await write(payouts, payoutColumns),
      payout_readings: await write(payoutReadings, payoutReadingColumns),
    },
  }
}
