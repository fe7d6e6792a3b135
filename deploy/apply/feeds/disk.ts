/** Estimates how much of a node's disk a feed takes. */
import { listPeriods, type RepeatRequest } from '@nexus/evidence/scope/repeats'
import { DAY } from '@nexus/kit/time'

/** For each value: an operator's compact pack with its receipts, and its rows in the database. `npm run bench` measures the sum. */
const PRIVATE_BYTES = 75_000
/** What receipts add to the published pack. */
const RECEIPT_BYTES = 30_000
/** Compression leaves about this share of an API's answer. */
const COMPRESSED_SHARE = 0.25

export interface PackSize {
  packBytes: number
  /** The part of the pack that the API has sent. */
  answerBytes: number
}

/** In megabytes, to two digits. @param operators how many the node runs. Their public folders share one copy */
export function estimateYearlyMegabytes(request: RepeatRequest, size: PackSize, operators: number): number {
  const from = Date.parse(request.firstDay) / 1_000
  const values = listPeriods(request, from, from + 364 * DAY).length
  const ofValue = size.packBytes + RECEIPT_BYTES + operators * (PRIVATE_BYTES + size.answerBytes * COMPRESSED_SHARE)
  return Number(((values * ofValue) / 1e6).toPrecision(2))
}
