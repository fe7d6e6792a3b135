import { useSyncExternalStore } from 'react'
import type { Address } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { useKept } from '../passkeys/kept.ts'
import { storage } from '../ui/storage.ts'
import type { Wallet } from './send.ts'

/** A copy of wagmi's state, which the header can read without loading wagmi. */
interface WalletState {
  /** Null until wagmi is loaded. */
  wallets: readonly Wallet[] | null
  connection: { wallet: Wallet; account: Address; chainId: number } | null
  /** The ID of the wallet that the reader signed in with, or `PASSKEY`. Paying once does not sign in: phones are shared. */
  signedInWith: string | null
}

export const PASSKEY = 'passkey'
const STORAGE_KEY = 'nexus.signed-in'

export const isFramed = (): boolean => typeof window !== 'undefined' && window.parent !== window

let state: WalletState | undefined
const listeners = new Set<() => void>()

export function getWalletState(): WalletState {
  state ??= { wallets: null, connection: null, signedInWith: isFramed() ? 'safe' : storage.get(STORAGE_KEY) }
  return state
}

export function setWalletState(change: Partial<WalletState>): void {
  state = { ...getWalletState(), ...change }
  for (const listener of listeners) listener()
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

export const useWalletState = (): WalletState => useSyncExternalStore(subscribe, getWalletState)

/** @param id null signs out */
export function signInWith(id: string | null): void {
  if (id === null) storage.remove(STORAGE_KEY)
  else storage.set(STORAGE_KEY, id)
  setWalletState({ signedInWith: id })
}

/** The account that the reader signed in with, on every page. It follows the wallet's account. */
export function useOwnAccount(): Address | null {
  const { connection, signedInWith } = useWalletState()
  const passkeyAccount = useKept(useSuite())?.account ?? null
  if (!signedInWith) return null
  return signedInWith === PASSKEY ? passkeyAccount : (connection?.account ?? null)
}
