import { ruleText } from '@nexus/cover/design/schema'
import type { TermSheet } from '@nexus/cover/sheet/schema'
import { Field } from '../../ui/form.tsx'
import { Card } from '../../ui/layout.tsx'
import { DayField } from '../parts/fields.tsx'
import { Failure } from '../parts/task.tsx'
import { useStudioWords } from '../words.ts'
import { YearsTable } from './figures.tsx'
import { type StepProps, withSheet } from './state.ts'
import { Needs } from './template.tsx'
import type { Price } from './use-price.ts'

/** The phases of a term sheet, each with its index and payout as text. */
export function SheetCard({ sheet, price, ...props }: StepProps & { sheet: TermSheet; price: Price }) {
  const { say } = useStudioWords()
  const { phases } = sheet
  const { priced, error } = price
  const setPhases = (changed: TermSheet['phases']) => props.change(withSheet({ ...sheet, phases: changed }))
  function fields(phase: TermSheet['phases'][number], n: number) {
    const edit = (changes: Partial<typeof phase>) => setPhases(phases.with(n, { ...phase, ...changes }))
    const { from = '', to = '' } = props.state.phases[n] ?? {}
    return (
      <section key={`${n} of ${phases.length}`} className="stack">
        <h3>{say('phase.number', { number: n + 1 })}</h3>
        <div className="fields">
          <Field
            label={say('phase.name')}
            maxLength={60}
            value={phase.name ?? ''}
            changed={name => edit({ name: name || undefined })}
          />
          <DayField label={say('phase.from')} value={from} changed={day => edit({ season: `${day}..${to}` })} />
          <DayField label={say('phase.to')} value={to} changed={day => edit({ season: `${from}..${day}` })} />
        </div>
        <Field
          label={say('phase.index')}
          hint={(!error && priced?.backtest.phases[n]?.index?.title) || ''}
          rows={2}
          isCode
          value={phase.index}
          changed={index => edit({ index })}
        />
        <Field
          label={say('phase.pays', { limit: sheet.limit })}
          isCode
          value={ruleText(phase.pays)}
          changed={pays => edit({ pays })}
        />
        <div className="tabs">
          <button type="button" onClick={() => setPhases(phases.toSpliced(n + 1, 0, { ...phase, name: undefined }))}>
            {say('phase.add')}
          </button>
          {phases.length > 1 && (
            <button type="button" onClick={() => setPhases(phases.toSpliced(n, 1))}>
              {say('phase.remove')}
            </button>
          )}
        </div>
      </section>
    )
  }
  return (
    <Card title={say('chart.title')}>
      <Needs {...props} />
      {phases.map(fields)}
      <Failure error={error} />
      <div translate="no">{priced && !error && <YearsTable {...priced} />}</div>
    </Card>
  )
}
