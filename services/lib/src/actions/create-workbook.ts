import type { CoverData } from '@nexus/cover/backtest/from-data'
import { openStudy } from '@nexus/cover/backtest/open-study'
import { runBacktest } from '@nexus/cover/backtest/run'
import { withSalePrice } from '@nexus/cover/pricing/price'
import { designWorkbook } from '@nexus/cover/workbook/design'
import { getCatalogue } from '../catalogue.ts'
import { requireParameters } from '../usage.ts'
import type { BacktestCoverErrorCode } from './backtest-cover.ts'

export interface CreateWorkbookParameters extends CoverData {
  /** The place to show, if the design or its history has several. */
  place?: string | undefined
}

/** The bytes of an Excel file (.xlsx). */
export type CreateWorkbookReturnType = Uint8Array

export type CreateWorkbookErrorCode =
  Exclude<BacktestCoverErrorCode, 'several-places'> | 'no-result' | 'workbook-too-large'

/**
 * Writes a cover's back-test as an Excel workbook with live formulas. It has the data, each step, each year's payout and the burning cost.
 * @throws NexusError with a {@link CreateWorkbookErrorCode}
 * @example
 * await writeFile('long-rains.xlsx', await createWorkbook({ design, history: await readFile('kisumu.csv') }))
 */
export async function createWorkbook(parameters: CreateWorkbookParameters): Promise<CreateWorkbookReturnType> {
  requireParameters(parameters, '{ design, history }')
  const study = withSalePrice(await openStudy(getCatalogue(), parameters))
  return designWorkbook(study, await runBacktest(study), parameters.place)
}
