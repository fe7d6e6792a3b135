import type { Release } from '../releases.ts'

/** The upgrade steps of CHANGELOG.md for the commands that a record has. */
const RENAMED = [
  ['cover check ', 'cover verify '],
  ['distribution list ', 'distribution create '],
  ['pool offer ', 'pool create --allow-unmeasured '],
  ['pool withdraw ', 'pool collect '],
  ['commons fund 1 ', 'commons fund "1 base unit" '],
  ['grievance bonds post 1 ', 'complaint bonds post "1 base unit" '],
  ['grievance ', 'complaint '],
  ['fiat deposit 1 ', 'fiat deposit "1 base unit" '],
] as const

/** Rewrites a recorded command as its user types it today. @returns null if it made something new in a frozen contract */
export function upgradeLine({ name }: Release, line: string): string | null {
  const opensFirstPool = name === 'v3' && line.startsWith('pool offer ')
  if (opensFirstPool || line.startsWith('policy terms ')) return null
  const [former, today] = RENAMED.find(([former]) => line.startsWith(former)) ?? ['', '']
  return today + line.slice(former.length)
}
