import type { ReactNode } from 'react'
import { Loading } from '../ui/loading.tsx'
import type { Read } from '../ui/read.ts'
import { useRailWords } from './words.ts'

interface RowProps<T> {
  href: string
  name: ReactNode
  read: Read<T>
  children(data: T): ReactNode
}

/** An item of a list with its link, and then its facts or that they cannot be read. */
export function Row<T>({ href, name, read: { data, error }, children }: RowProps<T>) {
  const { say } = useRailWords()
  return (
    <li>
      <a href={href} className="next">
        {name}
      </a>
      {data ? children(data) : error ? <p role="alert">{say('rail.unread')}</p> : <Loading />}
    </li>
  )
}
