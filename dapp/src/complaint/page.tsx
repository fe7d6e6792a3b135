import { Follow } from './follow.tsx'
import { NewComplaint } from './new.tsx'

export const ComplaintPage = ({ id, query }: { id: string; query: string }) =>
  id === 'new' ? <NewComplaint query={query} /> : <Follow id={id} query={query} />
