import { callLines, type DecodedCall } from '@nexus/governance/decode'
import type { CallEffects, Change } from '@nexus/governance/effects/effect'
import type { Transfer } from '@nexus/governance/money'
import { lazy, Suspense } from 'react'
import { Loading } from '../ui/loading.tsx'
import * as formats from '../words/formats.ts'
import { useWords } from '../words/words.tsx'
import { EffectList } from './effects.tsx'
import type { Power } from './power-warnings.tsx'
import { summaryOf } from './summary.ts'

interface ChangesProps {
  calls: readonly DecodedCall[]
  money: readonly Transfer[]
  effects: CallEffects
}

/** What calls do, in a sentence each, the money that they move, and their simulated effects. */
export function Changes({ calls, money, effects }: ChangesProps) {
  const words = useWords()
  const { say, locale } = words
  const [title = say('act.nothing'), ...others] = summaryOf(words, calls)
  return (
    <>
      <h1>{title}</h1>
      {others.map(sentence => (
        <p key={sentence}>{sentence}</p>
      ))}
      <Warnings effects={effects} />
      {money.map(({ to, assets, token, isAllowance }) => (
        <p key={`${to}${assets}`} className="money">
          <strong>{formats.amount(locale, assets, token)}</strong>{' '}
          {say(isAllowance ? 'decision.allowance' : 'decision.to')} <code>{to}</code>
        </p>
      ))}
      <EffectList effects={effects} />
    </>
  )
}

/** Apart, because few decisions give somebody a power. */
const PowerWarnings = lazy(() => import('./power-warnings.tsx').then(one => ({ default: one.PowerWarnings })))

function powerIn(change: Change): Power[] {
  if (change.kind === 'role') return [{ kind: 'role', to: change.account.address, role: change.role }]
  if (change.kind === 'seat') return [{ kind: 'seat', to: change.account.address, role: '' }]
  return change.kind === 'control' ? [{ kind: 'everything', to: change.account.address, role: '' }] : []
}

/** A warning of each power that the calls give to somebody. */
export function Warnings({ effects }: { effects: CallEffects }) {
  const powers = effects.changes.flatMap(powerIn)
  if (powers.length === 0) return null
  return (
    <Suspense fallback={<Loading />}>
      <PowerWarnings powers={powers} />
    </Suspense>
  )
}

interface ExactProps {
  calls: readonly DecodedCall[]
  cited: readonly { aepId: string; state: string }[]
}

/** For who wants to know exactly. */
export function Exact({ calls, cited }: ExactProps) {
  const { say } = useWords()
  return (
    <details>
      <summary>{say('decision.calls')}</summary>
      <pre>{callLines(calls).join('\n')}</pre>
      {cited.map(({ aepId, state }) => (
        <p key={aepId}>
          {say('decision.cites')} <code>{aepId}</code> ({state})
        </p>
      ))}
    </details>
  )
}
