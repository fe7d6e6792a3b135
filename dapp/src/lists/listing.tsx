import type { DirectoryPage } from '@nexus/lib/directory/types'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { Field } from '../ui/form.tsx'
import { Empty } from '../ui/layout.tsx'
import * as formats from '../words/formats.ts'
import { PAGE_SIZE } from './use-listing.ts'
import { useListWords } from './words.ts'
import './lists.css'

const TYPING_PAUSE_MS = 300

interface SearchProps {
  /** Without it, the label asks for a place or a name. */
  label?: string | undefined
  search: string
  changed(search: string): void
}

export function SearchField({ label, search, changed }: SearchProps) {
  const { say } = useListWords()
  const [text, setText] = useState(search)
  useEffect(() => {
    if (text.trim() === search) return
    const timer = setTimeout(() => changed(text.trim()), TYPING_PAUSE_MS)
    return () => clearTimeout(timer)
  }, [text, search, changed])
  return <Field label={label ?? say('list.search')} type="search" value={text} changed={setText} />
}

interface ListingProps<Row> {
  /** From `useListing`. */
  list: {
    page: Pick<DirectoryPage<Row>, 'rows' | 'total' | 'nextOffset' | 'unreadable'> | undefined
    pending: ReactNode
    isBusy: boolean
    search: string
    offset: number
    turnTo(offset: number): void
  }
  /** The first segment of a row's link. */
  route: string
  /** Stands in the place of an empty list. */
  none?: string | false
  children(rows: Row[]): ReactNode
}

/** A page of rows, with their number and the way to the others. */
export function Listing<Row>({ list, route, none, children }: ListingProps<Row>) {
  const { say, locale } = useListWords()
  const top = useRef<HTMLDivElement>(null)
  const { page, offset } = list
  if (!page) return list.pending
  const { rows, total, nextOffset } = page
  const empty = list.search ? say('list.no-match') : none
  const count = (value: number) => formats.number(locale, `${Math.min(value, total)}`)
  const range = say('list.range', { from: count(offset + 1), to: count(offset + PAGE_SIZE), total: count(total) })
  function turnTo(next: number): void {
    list.turnTo(next)
    top.current?.focus({ preventScroll: true })
    top.current?.scrollIntoView()
  }
  return (
    <div className="stack listing" aria-busy={list.isBusy} tabIndex={-1} ref={top}>
      {total === 0 && empty && <Empty>{empty}</Empty>}
      {rows.length > 0 && children(rows)}
      {page.unreadable.map(({ id }) => (
        <Unreadable key={id} route={route} id={id} />
      ))}
      {(offset > 0 || nextOffset !== null) && (
        <div className="pager">
          <button type="button" disabled={offset === 0} onClick={() => turnTo(Math.max(offset - PAGE_SIZE, 0))}>
            {say('list.previous')}
          </button>
          <span key={range}>{range}</span>
          <button type="button" disabled={nextOffset === null} onClick={() => turnTo(nextOffset ?? 0)}>
            {say('list.next')}
          </button>
        </div>
      )}
    </div>
  )
}

export function Unreadable({ route, id }: { route: string; id: string }) {
  const { say } = useListWords()
  return (
    <p role="note">
      {say('list.unreadable')} <a href={`#/${route}/${id}`}>{formats.short(id)}</a>
    </p>
  )
}
