import { callLines, type DecodedCall } from '@nexus/governance/decode'
import type { CallEffects, Change } from '@nexus/governance/effects/effect'
import { statementsOf } from '@nexus/governance/effects/text'
import type { Transfer } from '@nexus/governance/money'
import { FileText } from 'lucide'
import { lazy, type ReactNode, Suspense } from 'react'
import { CallRows } from '../rail/sentences/sentences.tsx'
import { titleOf, titlesOf } from '../rail/titles.ts'
import { useRailWords } from '../rail/words.ts'
import { Loading } from '../ui/loading.tsx'
import { Row, Rows } from '../ui/row.tsx'
import { EffectNotes, EffectRows, EffectWarnings, TableRows } from './effects.tsx'
import type { End } from './ending.tsx'
import type { Power } from './power-warnings.tsx'
import { Subjects } from './subjects.tsx'
import './decision.css'

interface ChangesProps {
  calls: readonly DecodedCall[]
  money: readonly Transfer[]
  effects: CallEffects
  /** Left out while it can still be carried out. */
  end?: End | undefined
  /** More rows. */
  children?: ReactNode
}

/** The warnings first. Then a row for each call, and for each account that gains or loses. */
export function Changes({ calls, money, effects, end, children }: ChangesProps) {
  const words = useRailWords()
  const title = titleOf(words, calls)
  const withoutWords = calls.filter(({ sentence }) => !sentence)
  const others = titlesOf(words, withoutWords).filter(sentence => sentence !== title)
  // The total of a table names its payer, so a row for each payee says the rest.
  const isListedAsMoney = effects.table !== undefined && money.length === calls.length
  return (
    <div className={end && end !== 'executed' ? 'effects undone' : 'effects'}>
      <EffectWarnings effects={effects} />
      {!end && <Warnings effects={effects} />}
      <Rows>
        {others.map(sentence => (
          <Row key={sentence} icon={FileText} title={sentence} />
        ))}
        <TableRows effects={effects} end={end} />
        <CallRows calls={isListedAsMoney ? calls.filter(({ warning }) => warning) : calls} />
        <EffectRows effects={effects} money={money} />
        {children}
      </Rows>
      <Subjects calls={calls} />
      {!end && <Recalled calls={calls} />}
      <EffectNotes effects={effects} />
    </div>
  )
}

/** It loads apart, because few decisions recall a component. */
const ExposureOf = lazy(() => import('./nvm/exposure.tsx').then(one => ({ default: one.ExposureOf })))

/** Shows what rests on each component that the calls suspend or delist. */
function Recalled({ calls }: Pick<ChangesProps, 'calls'>) {
  const ids = calls
    .filter(call => /^ComponentRegistry\.(suspend|confirm|delist)/.test(`${call.contract}.${call.function}`))
    .map(({ args }) => `${args[0]?.value}`)
  return [...new Set(ids)].map(id => (
    <Suspense key={id} fallback={<Loading />}>
      <ExposureOf id={id} />
    </Suspense>
  ))
}

/** Apart, because few decisions give somebody a power. */
const PowerWarnings = lazy(() => import('./power-warnings.tsx').then(one => ({ default: one.PowerWarnings })))

function powerIn(change: Change): Power[] {
  if (change.kind === 'role') return [{ kind: 'role', to: change.account.address, role: change.role }]
  if (change.kind === 'open-function') return [{ kind: 'everyone', to: change.contract.address, role: '' }]
  if (change.kind === 'seat') return [{ kind: 'seat', to: change.account.address, role: '' }]
  return change.kind === 'control' ? [{ kind: 'everything', to: change.account.address, role: '' }] : []
}

/** A warning of each power that the calls give to somebody. */
function Warnings({ effects }: { effects: CallEffects }) {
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
  /** For the contracts' own errors, which the warnings put into plain words. */
  effects?: CallEffects
}

/** For who wants to know exactly. */
export function Exact({ calls, cited, effects }: ExactProps) {
  const errors = (effects ? statementsOf(effects).warnings : []).flatMap(warning =>
    warning.kind === 'reverts' ? warning.reason : warning.kind === 'constitution' ? warning.condition : [],
  )
  const { say } = useRailWords()
  return (
    <details>
      <summary>{say('decision.calls')}</summary>
      <pre>{callLines(calls).join('\n')}</pre>
      {errors.length > 0 && <pre>{errors.join('\n')}</pre>}
      {cited.map(({ aepId, state }) => (
        <p key={aepId}>
          {say('decision.cites')} <code>{aepId}</code> ({state})
        </p>
      ))}
    </details>
  )
}
