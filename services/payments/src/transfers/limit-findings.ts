import type { Store } from '@nexus/runtime/database/sqlite'
import type { Finding } from '../formats/finding.ts'
import type { Template } from '../formats/template.ts'
import { templateProvider } from './connections/provider-kind.ts'

/** Null if the import was not checked. */
export function limitFindings(store: Store, number: number): Finding[] | null {
  const found = store.get<{ findings: string }>('SELECT findings FROM limit_checks WHERE import = ?', number)
  return found ? (JSON.parse(found.findings) as Finding[]) : null // written below
}

export function keepLimitFindings(store: Store, number: number, findings: readonly Finding[]): void {
  store.run(
    'INSERT INTO limit_checks (import, findings) VALUES (?, ?) ON CONFLICT (import) DO UPDATE SET findings = excluded.findings',
    number,
    JSON.stringify(findings),
  )
}

/** Whether the provider of an import states limits, and was not asked for them. */
export function needsLimitCheck(store: Store, number: number): boolean {
  const found = store.get<{ template: string }>('SELECT template FROM imports WHERE number = ?', number)
  if (!found || limitFindings(store, number) !== null) return false
  return templateProvider(JSON.parse(found.template) as Template)?.checkLimits !== undefined // written by `importPeople`
}
