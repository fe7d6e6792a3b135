/** The workbook of a settled payout: from the data in its evidence packs to the amount. It runs in browsers too. */

import type { Unit } from '@nexus/actions/asset'
import type { FetchedPack } from '@nexus/evidence/aep/open-pack'
import { inputError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { type Formula, payoutAt } from '@nexus/kit/formula'
import type { Combine } from '../onchain/pools/basket.ts'
import { COMBINE, roundAmount, shownDecimals } from './amount.ts'
import { decimalFormat, formula, NOTE, type WorkbookTables, withUnit } from './book.ts'
import { PERCENT, WAD_DECIMALS } from './curve.ts'
import { readPack } from './from-pack.ts'
import { writePhase } from './phase.ts'
import { timeText, toNumber } from './reading.ts'
import { addFigure, addGuide, addLine, openBook } from './summary.ts'
import { addTerm } from './terms.ts'
import { writeXlsx } from './xlsx.ts'

export interface SettledReading {
  aepId: string
  anchor: { value: bigint; from: number }
  feed: FeedSpec
  pack: FetchedPack
  formula: Formula
  /** The part of the cover that it decides, from 0, and that part's share of the sum insured. */
  part: number
  shareWad: bigint
  /** The seller's, of that part. */
  name?: string
}

/** A cover as the chain states it, for all its holders together. */
export interface StatedCover {
  coverId: string
  asset: Unit
  sumInsuredAssets: bigint
  payoutAssets: bigint
  /** Default: up, as pools round. */
  rounding?: Formula['rounding']
  /** Null for a single product. */
  combine: Combine | null
  /** With those that have no reading. */
  partCount: number
  /** For each part with evidence, the reading that pays most. */
  readings: readonly SettledReading[]
  payments: readonly { to: string; assets: bigint }[]
}

export interface SettledPayout {
  hash: string
  chainId: number
  covers: readonly StatedCover[]
}

const SHARE = { decimals: 9, format: PERCENT }

/** @returns the formula of its share of the sum insured */
async function writeReading(book: WorkbookTables, number: number, settled: SettledReading): Promise<string> {
  const { aepId, anchor, feed, pack, formula: rule, part, shareWad } = settled
  const title = `${number}: ${settled.name || `part ${part + 1}`}`
  const reading = await readPack(pack, feed)
  addTerm(book, { of: title, name: 'Evidence pack' }, aepId)
  addTerm(book, { of: title, name: 'Model and dataset' }, `${feed.model} ${feed.modelVersion}, ${feed.source.dataset}`)
  for (const { name, sha256 } of pack.inputs) addTerm(book, { of: title, name: `SHA-256 of inputs/${name}` }, sha256)
  const weight = addTerm(
    book,
    { of: title, name: 'Limit, as a share of the sum insured' },
    toNumber(shareWad, WAD_DECIMALS),
  )
  const { unit } = reading.rule
  const seasons = [{ ...reading, label: timeText(anchor.from) }]
  const { table, written, indexes, decimals } = writePhase(book, { number, title, unit, formula: rule, seasons })
  const [{ share = null, note = '' } = {}] = written
  const anchored = toNumber(anchor.value, rule.xDecimals)
  table.column({ title: 'Anchored index', format: decimalFormat(rule.xDecimals) }).set(0, anchored)
  table.column(NOTE).set(0, note)

  if (reading.measured !== null)
    addFigure(book, {
      name: withUnit(`${title}: measured index`, reading.rule.table?.unit ?? unit),
      computed: formula(indexes.at(0)),
      ours: toNumber(reading.measured, decimals),
      decimals,
    })
  addFigure(book, { name: withUnit(`${title}: anchored index`, unit), ours: anchored, decimals: rule.xDecimals })
  const ours = toNumber(payoutAt(rule, anchor.value).payoutWad, WAD_DECIMALS)
  const paid = addFigure(book, {
    name: `${title}: share of its limit`,
    computed: formula(share ?? 'NA()'),
    ours,
    ...SHARE,
  })
  if (note) addLine(book, `${title}. ${note}`)
  return `${weight}*${paid}`
}

function writeAmount(book: WorkbookTables, cover: StatedCover, shares: readonly string[]): void {
  const { coverId, asset, sumInsuredAssets, payoutAssets, combine, partCount, rounding = 'up' } = cover
  const limit = { currency: asset.symbol, decimals: asset.decimals, assets: sumInsuredAssets }
  const money = (name: string, assets: bigint) => ({
    name: withUnit(name, asset.symbol),
    ours: toNumber(assets, asset.decimals),
    // The last of a token's six decimals can round either way.
    decimals: Math.min(shownDecimals(asset), 4),
  })
  const term = { of: `Cover ${coverId}`, name: 'Sum insured', unit: asset.symbol }
  const insured = addTerm(book, term, toNumber(sumInsuredAssets, asset.decimals))
  // A part without a reading pays nothing.
  const all = shares.length < partCount ? [...shares, '0'] : shares
  const computed = formula(`MIN(1,${COMBINE[combine ?? 'sum']}(${all.join()}))`)
  const share = addFigure(book, { name: 'Share of the sum insured', computed, ...SHARE })
  addFigure(book, {
    ...money('Payout to all holders', payoutAssets),
    computed: formula(roundAmount(`${insured}*${share}`, limit, rounding)),
  })
  for (const { to, assets } of cover.payments) addFigure(book, money(`Paid to ${to} in this transaction`, assets))
}

/** @returns an Excel file. @throws NexusError `no-evidence`, `unknown-code`, `code-not-loaded`, `workbook-too-large` */
export async function payoutWorkbook({ hash, chainId, covers }: SettledPayout): Promise<Uint8Array> {
  if (covers.every(({ readings }) => readings.length === 0))
    throw inputError('no-evidence', `no evidence counted for ${hash}, so a workbook has nothing to compute`)
  const book = openBook('Payout', `Transaction ${hash} on chain ${chainId}`)
  let number = 0
  for (const cover of covers) {
    addLine(book, `Cover ${cover.coverId}`)
    const shares: string[] = []
    for (const reading of cover.readings) shares.push(await writeReading(book, ++number, reading))
    writeAmount(book, cover, shares)
  }
  addGuide(book, [
    'The formulas pay on the measured index, and the chain on the anchored one. Where the payout is level, one index of that stretch is anchored for all, so the two can differ and pay the same.',
    'Each holder gets the same share of their own sum insured. A payment can also include returned premium, and leaves out what was collected before.',
    'The data come from the folder "inputs" of each evidence pack, which is a zip file. This workbook checks the arithmetic, and no signature.',
  ])
  return writeXlsx(book)
}
