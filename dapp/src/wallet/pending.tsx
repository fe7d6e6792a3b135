import { useState } from 'react'
import type { Hex } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { useMoneyWords } from '../words/money/texts.ts'

export interface Pending {
  /** Null if the wallet was asked, and nobody knows whether it sent anything. */
  hash: Hex | null
  isLast: boolean
  /** Whether the chain or a Safe has it, so that it can still be executed. */
  isKnown: boolean
  isContract: boolean
  /** Then `hash` is the wallet's own ID. */
  isBatch: boolean
}

export function PendingStatus({ hash, isLast, isContract, isBatch }: Pending) {
  const { say } = useMoneyWords()
  const { explorerUrl } = useSuite().config
  if (!hash) return null
  const text = isContract ? say(isLast ? 'send.queued' : 'send.queued-step') : say(isLast ? 'send.sent' : 'send.stay')
  return (
    <p key={text}>
      {text}{' '}
      {explorerUrl && !isContract && !isBatch && (
        <a href={explorerUrl.replace('{tx}', hash)} rel="noreferrer">
          {say('send.explorer')}
        </a>
      )}
    </p>
  )
}

/** The way out of a wait. Starting again is not offered while the request is known to be alive. */
export function PendingHelp({ hash, isKnown, isContract, restart }: Pending & { restart(): void }) {
  const { say } = useMoneyWords()
  const [isRemoved, setRemoved] = useState(false)
  return (
    <details open={hash === null}>
      <summary>{say('send.nothing-happens')}</summary>
      {hash && isKnown ? (
        <p>{say(isContract ? 'send.reject' : 'send.speed-up')}</p>
      ) : (
        <div>
          <p>{say('send.unknown')}</p>
          {isContract && (
            <fieldset>
              <label>
                <input type="checkbox" checked={isRemoved} onChange={({ target }) => setRemoved(target.checked)} />
                {say('send.not-queued')}
              </label>
            </fieldset>
          )}
          <button type="button" disabled={isContract && !isRemoved} onClick={restart}>
            {say('send.start-again')}
          </button>
        </div>
      )}
    </details>
  )
}
