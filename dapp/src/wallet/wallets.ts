import { useEffect } from 'react'
import { useSuite } from '../chain/suite.tsx'
import { useWalletState } from './account.ts'
import { loadWallets } from './load.ts'
import { hasPasskeys } from './passkey-choice.tsx'
import type { Wallet } from './send.ts'

export type { Wallet }

/** All wallets of this browser, or null while they load. */
export function useAllWallets(): readonly Wallet[] | null {
  const suite = useSuite()
  useEffect(() => loadWallets(suite), [suite])
  return useWalletState().wallets
}

/** The wallet that the reader signed in with, or else all of this browser; none while they load. */
export function useWallets(): readonly Wallet[] {
  const wallets = useAllWallets() ?? []
  const { signedInWith } = useWalletState()
  const chosen = wallets.filter(({ info }) => info.uuid === signedInWith)
  return chosen.length > 0 ? chosen : wallets
}

/** Whether this browser has a wallet, or can have a passkey account. */
export function useCanSend(): boolean {
  const suite = useSuite()
  return useWallets().length > 0 || hasPasskeys(suite)
}
