import { request as requestFile } from '../csv/request.ts'
import { request as requestGhcn } from '../ghcn-daily/request.ts'
import type { SourceRequest, SourceRequestInput } from '../request.ts'
import { request as requestSeries } from '../series/v4/request.ts'
import { request as requestStations } from '../stations/request.ts'

export { askedSpan, readsParts } from '../series/v4/request.ts'

/** For one part of a feed, with the options of that part. */
export function request({ options: { reader, part: _, ...options }, ...rest }: SourceRequestInput): SourceRequest {
  if (reader === 'stations') return requestStations()
  return (`${reader}`.endsWith('csv') ? requestFile : reader === 'ghcn-daily' ? requestGhcn : requestSeries)({
    ...rest,
    options,
  })
}
