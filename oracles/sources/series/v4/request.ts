import type { Window } from '../../../types.ts'
import type { SourceRequest, SourceRequestInput } from '../../request.ts'
import { request as requestSeries, askedSpan as spanOfSeries } from '../v3/request.ts'

export { readsParts } from '../v3/request.ts'

export const request = (input: SourceRequestInput): SourceRequest => requestSeries(widen(input))

export const askedSpan = (input: SourceRequestInput): Window => spanOfSeries(widen(input))

/** Makes the request reach far enough beyond the window to show that its values are complete. */
function widen(input: SourceRequestInput): SourceRequestInput {
  const { params, options, window, nowSeconds } = input
  const widened = { ...input }
  // A variable or feature can be as sparse as a monthly series: satellites give vegetation every 16 days, and none under clouds.
  const isSparse = Boolean(options['variables'] || params['coefficients'])
  if (isSparse) widened.params = { ...params, by: 'month' }
  // A test chain runs ahead of the machine's clock. Ending such a request with today would cut off all days after the window.
  const isAhead = nowSeconds !== undefined && window.from > nowSeconds
  if (isAhead && (isSparse || Number(options['finalAfterDays']) > 0)) widened.nowSeconds = Infinity
  return widened
}
