/** The reader's own names for accounts. They stay in this browser, and never go on chain. */
import { useSyncExternalStore } from 'react'
import { useSuite } from '../chain/suite.tsx'
import { storage } from './storage.ts'

/** By address, in lower case. */
export type Names = Readonly<Record<string, string>>

const keyOf = (chainId: number) => `nexus.addresses.${chainId}`
const listeners = new Set<() => void>()
let parsed: { text: string | null; names: Names } = { text: null, names: {} }

function parseNames(text: string | null): Names {
  try {
    const entries = Object.entries(JSON.parse(text ?? '{}'))
    return Object.fromEntries(entries.filter((entry): entry is [string, string] => typeof entry[1] === 'string'))
  } catch {
    return {} // a damaged book must not take the pages down
  }
}

function readNames(chainId: number): Names {
  const text = storage.get(keyOf(chainId))
  if (text !== parsed.text) parsed = { text, names: parseNames(text) }
  return parsed.names
}

/** Adds or replaces names. An empty one removes its entry. */
export function saveNames(chainId: number, changes: Names): void {
  const entries = Object.entries({ ...readNames(chainId), ...changes }).filter(([, name]) => name !== '')
  storage.set(keyOf(chainId), JSON.stringify(Object.fromEntries(entries)))
  for (const changed of listeners) changed()
}

function subscribe(changed: () => void) {
  listeners.add(changed)
  window.addEventListener('storage', changed) // of other windows
  return () => {
    listeners.delete(changed)
    window.removeEventListener('storage', changed)
  }
}

export function useAddressBook(): Names {
  const { chainId } = useSuite().manifest
  return useSyncExternalStore(subscribe, () => readNames(chainId))
}

/** Gives the name to show: the site's, if there is one, and then the reader's own, marked by a pencil. */
export function useNaming(): (address: string, known: string | undefined) => string | undefined {
  const names = useAddressBook()
  return (address, known) => {
    const own = names[address.toLowerCase()]
    return own ? `${known ?? ''} ✎\u00a0${own}`.trim() : known
  }
}
