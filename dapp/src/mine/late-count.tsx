import { lazy, Suspense } from 'react'
import { useWalletState } from '../wallet/account.ts'

const DutyCount = lazy(() =>
  import('./count.tsx').then(
    module => ({ default: module.DutyCount }),
    () => ({ default: () => <span /> }), // Mine itself says what failed
  ),
)

/** Its code loads only for a reader who has signed in, and never for a payout, which must open on the slowest phone. */
export function LateDutyCount() {
  const isShown = useWalletState().signedInWith && !/^#\/(payout|r)\//.test(window.location.hash)
  return <Suspense>{isShown && <DutyCount />}</Suspense>
}
