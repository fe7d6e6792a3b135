import { lazy, Suspense } from 'react'
import type { Suite } from '../chain/open.ts'
import type { PasskeyButtonProps } from '../passkeys/button.tsx'
import { isFramed } from './account.ts'

const Button = lazy(async () => ({ default: (await import('../passkeys/button.tsx')).PasskeyButton }))

/** Whether this deployment has passkey accounts, and this browser passkeys. A frame has only its Safe. */
export const hasPasskeys = ({ config }: Suite): boolean =>
  config.passkeys !== null && 'PublicKeyCredential' in window && !isFramed()

/** The passkey account as one more wallet. Its code is loaded only where it is offered. */
export const PasskeyChoice = (props: PasskeyButtonProps) => (
  <Suspense>
    <Button {...props} />
  </Suspense>
)
