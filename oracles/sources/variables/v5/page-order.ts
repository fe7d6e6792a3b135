/** When the first pages of an answer can stand for all. Operators stop fetching by the rules that the reader checks. */
import { spanOf } from '../../../models/series/periods.ts'
import type { Dataset, Params } from '../../../types.ts'

/** Its observations are in order of time. */
type Rows = Pick<Dataset, 'observations'>

/** Whether a row that was left out leaves a gap. Among events, and where no row means 0, it does not. */
export const showsGaps = ({ step, absent }: Params): boolean =>
  step !== 'events' && step !== 'irregular' && `${absent ?? ''}` === ''

/** When the oldest and the newest row of each page begin. Null unless there are two pages with rows, and the rows get older from page to page. */
export function listDescending(pages: readonly Rows[]): { oldest: number; newest: number }[] | null {
  const spans = pages.flatMap(({ observations }) => {
    const [oldest, newest] = [observations[0], observations.at(-1)]
    return oldest && newest ? [{ oldest: spanOf(oldest.time).from, newest: spanOf(newest.time).from }] : []
  })
  const isInOrder = spans.every(({ newest }, n) => newest <= (spans[n - 1]?.oldest ?? newest))
  return isInOrder && (spans.at(-1)?.oldest ?? 0) < (spans[0]?.oldest ?? 0) ? spans : null
}
