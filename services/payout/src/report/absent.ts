/** A report omits the systems that its network leaves out. Only zeros are omitted, so that a false list of systems hides nothing. */
import type { System } from '@nexus/chain/systems'
import type { Figure } from './figures.ts'
import type { Row } from './tables.ts'

interface Sheets {
  figures: Figure[]
  rails?: Row[] | undefined
  accounts?: Row[] | undefined
}

const accountColumns: Partial<Record<System, readonly string[]>> = {
  rounds: ['rounds'],
  covers: [
    'capital',
    'subsidy',
    'fees',
    'ceded premium',
    'gross',
    'ceded',
    'net',
    'dividend',
    'days from event to money',
  ],
}

const systemOf = ({ table }: Figure): System =>
  ['disputes', 'complaints', 'bonds'].includes(table) ? 'oracle' : 'covers'

export function omitAbsent<Report extends Sheets>(report: Report, absent: readonly System[]): Report {
  if (absent.length === 0) return report
  const { figures, rails, accounts } = report
  const columns = absent.flatMap(system => accountColumns[system] ?? [])
  const trim = (row: Row) =>
    Object.fromEntries(Object.entries(row).filter(([name, value]) => !columns.includes(name) || (value ?? '0') !== '0'))
  return {
    ...report,
    figures: figures.filter(figure => figure.value !== '0' || !absent.includes(systemOf(figure))),
    // Rails are compared by their covers. One without any has no unit.
    ...(rails && absent.includes('covers') && { rails: rails.filter(({ unit }) => unit !== null) }),
    ...(accounts && { accounts: accounts.map(trim) }),
  }
}
