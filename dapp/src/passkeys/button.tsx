import { type ReactNode, useState } from 'react'
import { useSuite } from '../chain/suite.tsx'
import type { Wallet } from '../wallet/send.ts'
import { type Kept, useKept } from './kept.ts'
import { Start } from './start.tsx'
import { isOwner, isRecovering, useAccount } from './state.ts'
import { usePasskeyWords } from './words.ts'

export interface PasskeyButtonProps {
  /** `own`: on the page of the account. `show`: only the account is asked for. */
  purpose: 'send' | 'own' | 'show'
  label?: string | undefined
  isMain?: boolean
  isPinned?: boolean | undefined
  beside?: ReactNode
  disabled?: boolean
  chosen(wallet: Wallet): void
}

/** Chooses the reader's passkey account. Who has none makes one here, and goes on. */
export function PasskeyButton(props: PasskeyButtonProps) {
  const { purpose, label, isMain = false, isPinned, beside, disabled = false, chosen } = props
  const { say } = usePasskeyWords()
  const suite = useSuite()
  const kept = useKept(suite)
  const [isStarting, setStarting] = useState(false)
  const choose = async (one: Kept) => chosen((await import('./wallet.ts')).walletOf(suite, one, say))
  if (!kept && isStarting) return <Start started={choose} />
  return (
    <>
      <div className={isPinned ? 'actions pinned' : 'actions'}>
        {beside}
        <button
          type="button"
          className={isMain ? 'main' : ''}
          disabled={disabled}
          onClick={() => (kept ? choose(kept) : setStarting(true))}
        >
          {label ?? say(purpose === 'show' ? 'key.show' : 'key.continue')}
        </button>
        {kept && purpose === 'send' && <a href="#/me">{say('me.title')}</a>}
      </div>
      {kept && purpose !== 'own' && <RecoveryWarning kept={kept} />}
    </>
  )
}

/** An owner can stop a recovery only after noticing it, so every page with the button tells of it. */
function RecoveryWarning({ kept }: { kept: Kept }) {
  const { say } = usePasskeyWords()
  const { data } = useAccount(kept.account)
  if (!data || !isOwner(kept, data) || !isRecovering(data)) return null
  return (
    <p role="alert">
      {say('stop.title')}. <a href="#/me">{say('stop.look')}</a>
    </p>
  )
}
