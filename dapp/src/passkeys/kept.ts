import { useSyncExternalStore } from 'react'
import type { Address } from 'viem'
import type { Suite } from '../chain/open.ts'
import { storage } from '../ui/storage.ts'
import type { Passkey } from '../wallet/passkey.ts'

/** The reader's passkey and its account. Nothing in it is secret, and the passkey itself can tell it again. */
export interface Kept extends Passkey {
  account: Address
}

const nameOf = ({ config, manifest }: Suite) =>
  `nexus.passkey.${manifest.genesis.slice(2, 10)}.${config.passkeys?.contract.toLowerCase()}`

const listeners = new Set<() => void>()

function subscribe(changed: () => void): () => void {
  listeners.add(changed)
  window.addEventListener('storage', changed)
  return () => {
    listeners.delete(changed)
    window.removeEventListener('storage', changed)
  }
}

/** @param kept null: the browser forgets the account, and the passkey stays on the device */
export function keep(suite: Suite, kept: Kept | null): void {
  if (kept) storage.set(nameOf(suite), JSON.stringify(kept))
  else storage.remove(nameOf(suite))
  for (const changed of listeners) changed()
}

export function useKept(suite: Suite): Kept | null {
  const stored = useSyncExternalStore(subscribe, () => storage.get(nameOf(suite)))
  return stored === null ? null : (JSON.parse(stored) as Kept) // only this module writes it
}
