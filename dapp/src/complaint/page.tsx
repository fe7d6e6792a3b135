import { BondPage } from './bond-page.tsx'
import { Follow } from './follow.tsx'
import { NewComplaint } from './new.tsx'
import { RegisterPage } from './register-page.tsx'

export function ComplaintPage({ id, query }: { id: string; query: string }) {
  if (id === 'arbiters') return <RegisterPage />
  if (id === 'bond') return <BondPage />
  return id === 'new' ? <NewComplaint query={query} /> : <Follow id={id} query={query} />
}
