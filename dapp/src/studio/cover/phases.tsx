import { useState } from 'react'
import { Field } from '../../ui/form.tsx'
import { Card } from '../../ui/layout.tsx'
import { type PhaseDraft, type Rule, typedRule } from '../engine/draft.ts'
import { DayField, NumberField } from '../parts/fields.tsx'
import { Failure } from '../parts/task.tsx'
import { useStudioWords } from '../words.ts'
import { SeasonChart } from './chart.tsx'
import { YearsTable } from './figures.tsx'
import { nextPhase, type StepProps } from './state.ts'
import { Needs } from './template.tsx'
import type { Price } from './use-price.ts'

/** As many as a design can have. */
const MAX_PHASES = 4

export function PhasesCard({ price, ...props }: StepProps & { price: Price }) {
  const { say } = useStudioWords()
  const { state, change } = props
  const { phases } = state
  const { priced, error } = price
  const [shown, setShown] = useState(0)
  const [hasTable, setHasTable] = useState(false)
  const phase = phases[shown]
  if (phase === undefined) return null
  const place = priced?.place
  const rule = typedRule(phase, place) ?? priced?.rules[shown]
  const edit = (changes: Partial<PhaseDraft>) => change({ phases: phases.with(shown, { ...phase, ...changes }) })
  const setRule = (moved: Rule) =>
    edit(place === undefined ? { rule: moved } : { placeRules: { ...phase.placeRules, [place]: moved } })
  /** Other places keep what was typed for them. */
  function suggest(): void {
    const shared = (priced?.places ?? []).flatMap(({ name }) => (phase?.rule ? [[name, phase.rule] as const] : []))
    const kept = [...shared, ...Object.entries(phase?.placeRules ?? {})].filter(
      ([name]) => place !== undefined && name !== place,
    )
    edit({ rule: null, placeRules: Object.fromEntries(kept) })
  }
  function setPhases(changed: readonly PhaseDraft[]): void {
    change({ phases: changed })
    setShown(changed.length - 1)
  }
  const tabs = (
    <div className="tabs">
      {phases.length > 1 &&
        [...phases.keys()].map(n => (
          <button key={n} type="button" aria-pressed={n === shown} onClick={() => setShown(n)}>
            {phases[n]?.name.trim() || say('phase.number', { number: n + 1 })}
          </button>
        ))}
      {phases.length < MAX_PHASES && (
        <button type="button" onClick={() => setPhases([...phases, nextPhase(phases.at(-1) ?? phase)])}>
          {say('phase.add')}
        </button>
      )}
    </div>
  )
  return (
    <Card title={say('chart.title')} side={tabs}>
      <Needs {...props} />
      {priced && rule && (
        <SeasonChart
          backtest={priced.backtest}
          phase={shown}
          ramp={{ rule, side: state.template.side, changed: setRule }}
        />
      )}
      {!priced && !error && (
        <p role="status" className="working">
          {say('studio.working')}
        </p>
      )}
      <div className="fields" key={shown}>
        <DayField label={say('phase.from')} value={phase.from} changed={from => edit({ from })} />
        <DayField label={say('phase.to')} value={phase.to} changed={to => edit({ to })} />
        {rule &&
          (['trigger', 'exit'] as const).map(handle => (
            <NumberField
              key={handle}
              label={`${say(`rule.${handle}`)} (${handle === 'trigger' ? 0 : 100}\u00a0%)`}
              unit={priced?.backtest.index.unit ?? ''}
              decimals={priced?.backtest.index.decimals ?? 9}
              min={Number.NEGATIVE_INFINITY}
              value={rule[handle]}
              changed={value => setRule({ ...rule, [handle]: value })}
            />
          ))}
        {(phases.length > 1 || phase.limit !== '') && (
          <>
            <Field label={say('phase.name')} maxLength={60} value={phase.name} changed={name => edit({ name })} />
            <NumberField
              label={say('phase.limit')}
              unit={state.asset}
              isOptional
              placeholder={state.limit}
              value={phase.limit}
              changed={limit => edit({ limit })}
            />
          </>
        )}
      </div>
      <Failure error={error} />
      <div className="tabs">
        <button type="button" onClick={suggest}>
          {say('rule.suggest')}
        </button>
        {rule && priced && priced.places.length > 1 && (
          <button type="button" onClick={() => edit({ rule, placeRules: {} })}>
            {say('places.same')}
          </button>
        )}
        {phases.length > 1 && (
          <button type="button" onClick={() => setPhases(phases.toSpliced(shown, 1))}>
            {say('phase.remove')}
          </button>
        )}
        <button type="button" aria-expanded={hasTable} onClick={() => setHasTable(!hasTable)}>
          {say('chart.table')}
        </button>
      </div>
      {hasTable && priced && !error && (
        <div translate="no">
          <YearsTable {...priced} />
        </div>
      )}
    </Card>
  )
}
