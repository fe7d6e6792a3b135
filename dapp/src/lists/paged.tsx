import { createMatcher } from '@nexus/lib/directory/page'
import { type KeyboardEvent, type ReactNode, useRef } from 'react'
import { Listing, SearchField } from './listing.tsx'
import { PAGE_SIZE, useHistoryState } from './use-listing.ts'

interface PagedProps<Row> {
  /** The browser's history keeps the page and the search under this name. */
  name: string
  rows: readonly Row[]
  /** What a search finds a row by: its words, and its addresses or IDs. Without it, there is no search. */
  findBy?(row: Row): readonly [text: string, ...ids: string[]]
  searchLabel?: string
  /** A list of more rows than this gets its frame and search. By default, one that needs pages. */
  plainUpTo?: number
  children(rows: readonly Row[]): ReactNode
}

/** The list can stand in a form, which Enter in its search must not send. */
function keepEnter(event: KeyboardEvent): void {
  if (event.key === 'Enter') event.preventDefault()
}

/** A list that the page has read in full. A long one gets pages and a search, and a short one stays as it is. */
export function Paged<Row>({ name, rows, findBy, searchLabel, plainUpTo = PAGE_SIZE, children }: PagedProps<Row>) {
  const [view, setView] = useHistoryState(name, { search: '', offset: 0 })
  // A list that shrinks keeps its frame, so that a dialog in one of its rows stays open.
  const isLong = useRef(false)
  isLong.current ||= rows.length > plainUpTo
  if (!isLong.current) return children(rows)

  const { search } = view
  const matches = createMatcher(search)
  const found = rows.filter(row => {
    if (!matches || !findBy) return true
    const [text, ...ids] = findBy(row)
    return matches(text, ids)
  })
  const lastOffset = Math.max(Math.ceil(found.length / PAGE_SIZE) - 1, 0) * PAGE_SIZE
  const offset = Math.min(view.offset, lastOffset)
  const end = offset + PAGE_SIZE
  const page = {
    rows: found.slice(offset, end),
    total: found.length,
    nextOffset: end < found.length ? end : null,
    unreadable: [],
  }
  const turnTo = (next: number) => setView({ search, offset: next })
  return (
    <div className="stack paged">
      {findBy && (
        // biome-ignore lint/a11y/noStaticElementInteractions: it only hears the keys of the field inside
        <div onKeyDown={keepEnter}>
          <SearchField label={searchLabel} search={search} changed={next => setView({ search: next, offset: 0 })} />
        </div>
      )}
      <Listing route="" list={{ page, pending: null, isBusy: false, search, offset, turnTo }}>
        {children}
      </Listing>
    </div>
  )
}
