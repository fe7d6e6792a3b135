import { useEffect, useState } from 'react'
import { useSuite } from '../chain/suite.tsx'
import { hasPasskeys } from './passkey-choice.tsx'
import type { Wallet } from './send.ts'

export type { Wallet }

/** The wallets of this browser; none until they answer. */
export function useWallets(): readonly Wallet[] {
  const [wallets, setWallets] = useState<readonly Wallet[]>([])
  useEffect(() => {
    const add = (event: Event) => {
      const { detail } = event as CustomEvent<Wallet>
      setWallets(known => (known.some(({ info }) => info.uuid === detail.info.uuid) ? known : [...known, detail]))
    }
    window.addEventListener('eip6963:announceProvider', add)
    window.dispatchEvent(new Event('eip6963:requestProvider'))
    return () => window.removeEventListener('eip6963:announceProvider', add)
  }, [])
  return wallets
}

/** Whether this browser has a wallet, or can have a passkey account. */
export function useCanSend(): boolean {
  const suite = useSuite()
  return useWallets().length > 0 || hasPasskeys(suite)
}
