import { callLines, type DecodedCall } from '@nexus/governance/decode'
import type { CallEffects, Change } from '@nexus/governance/effects/effect'
import type { Transfer } from '@nexus/governance/money'
import { lazy, Suspense } from 'react'
import { titlesOf } from '../rail/titles.ts'
import { useRailWords } from '../rail/words.ts'
import { Loading } from '../ui/loading.tsx'
import * as formats from '../words/formats.ts'
import { EffectList } from './effects.tsx'
import type { Power } from './power-warnings.tsx'

interface ChangesProps {
  calls: readonly DecodedCall[]
  money: readonly Transfer[]
  effects: CallEffects
}

/** What calls do, in a sentence each, the money that they move, and their simulated effects. */
export function Changes({ calls, money, effects }: ChangesProps) {
  const words = useRailWords()
  const { say, locale } = words
  const [title = say('act.nothing')] = titlesOf(words, calls)
  const withoutWords = calls.filter(({ sentence }) => !sentence)
  const others = titlesOf(words, withoutWords).filter(sentence => sentence !== title)
  return (
    <>
      <h1>{title}</h1>
      {others.map(sentence => (
        <p key={sentence}>{sentence}</p>
      ))}
      {calls.some(hasWords) && (
        <Suspense fallback={<Loading />}>
          <Sentences calls={calls} />
        </Suspense>
      )}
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

const hasWords = ({ sentence, warning, consentsTo, carries = [] }: DecodedCall): boolean =>
  Boolean(sentence ?? warning ?? consentsTo) || carries.some(hasWords)

/** Apart, because it reads pools and rounds for their names. */
const Sentences = lazy(() => import('../rail/sentences/sentences.tsx').then(one => ({ default: one.Sentences })))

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
  const { say } = useRailWords()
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
