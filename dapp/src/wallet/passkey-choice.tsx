import { lazy, Suspense } from 'react'
import type { Suite } from '../chain/open.ts'
import type { PasskeyButtonProps } from '../passkeys/button.tsx'

const Button = lazy(async () => ({ default: (await import('../passkeys/button.tsx')).PasskeyButton }))

/** Whether this deployment has passkey accounts, and this browser passkeys. */
export const hasPasskeys = ({ config }: Suite): boolean => config.passkeys !== null && 'PublicKeyCredential' in window

/** The passkey account as one more wallet. Its code is loaded only where it is offered. */
export const PasskeyChoice = (props: PasskeyButtonProps) => (
  <Suspense>
    <Button {...props} />
  </Suspense>
)
