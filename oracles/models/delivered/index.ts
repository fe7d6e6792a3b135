import { scale } from '../../shared/decimal.ts'
import { readParams } from '../../shared/params.ts'
import type { Dataset, IndexResult, Params, Window } from '../../types.ts'
import { DECIMALS, indexOfTotal, PLACES } from '../results/total.ts'

export const id = 'delivered'
export const version = '1.0.0'
export const decimals = DECIMALS

/** The energy or water that was delivered in the window, rounded down. */
export function run(dataset: Dataset, params: Params, window: Window): IndexResult {
  const unit = readParams(params, ['unit']).text('unit')
  return indexOfTotal(dataset, window, unit, total => total / scale('1', PLACES - DECIMALS))
}
