import { scale } from '../../shared/decimal.ts'
import { readParams } from '../../shared/params.ts'
import type { Dataset, IndexResult, Params, Window } from '../../types.ts'
import { DECIMALS, indexOfTotal, PLACES } from '../results/total.ts'

export const id = 'uptime'
export const version = '1.0.0'
export const decimals = DECIMALS

/** The share of the window in which something ran, in per cent. It is rounded down, so 95.999 does not reach 96. */
export function run(dataset: Dataset, params: Params, window: Window): IndexResult {
  readParams(params, [])
  const whole = scale(`${window.to - window.from}`, PLACES)
  return indexOfTotal(dataset, window, 's', seconds => (seconds * scale('100', DECIMALS)) / whole)
}
