import type { SourceRequest, SourceRequestInput } from '../../request.ts'
import { request as requestSeries } from '../../series/request.ts'

export const readsParts = true

/** The window is already the time that the plan needs of this source, which can include today. */
export const request = (input: SourceRequestInput): SourceRequest => requestSeries({ ...input, exact: true })
