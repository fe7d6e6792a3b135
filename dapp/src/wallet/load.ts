import type { Suite } from '../chain/open.ts'
import { setWalletState } from './account.ts'

let isStarted = false

/** Loads wagmi on first use. If that fails, the page goes on without wallets, and the next form tries again. */
export function loadWallets(suite: Suite): void {
  if (isStarted) return
  isStarted = true
  import('./wagmi.ts')
    .then(({ startWagmi }) => startWagmi(suite))
    .catch(error => {
      console.error('the wallets could not be loaded', error)
      isStarted = false
      setWalletState({ wallets: [] })
    })
}
