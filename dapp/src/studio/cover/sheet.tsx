import { ruleText } from '@nexus/cover/design/schema'
import { indexText, MAX_PHASES, type TermSheet } from '@nexus/cover/sheet/schema'
import { useState } from 'react'
import { Field } from '../../ui/form.tsx'
import { Card } from '../../ui/layout.tsx'
import { ofPlace } from '../engine/draft.ts'
import { DayField } from '../parts/fields.tsx'
import { Failure } from '../parts/task.tsx'
import { useStudioWords } from '../words.ts'
import { SeasonChart } from './chart.tsx'
import { YearsTable } from './figures.tsx'
import { IndexFields } from './index-steps.tsx'
import { type StepProps, withSheet } from './state.ts'
import { Needs } from './template.tsx'
import type { Price } from './use-price.ts'

/** The phases of a term sheet, each with its index and payout as text. */
export function SheetCard({ sheet, price, ...props }: StepProps & { sheet: TermSheet; price: Price }) {
  const { say } = useStudioWords()
  const { phases } = sheet
  const { priced, error } = price
  const drafts = props.state.phases
  const [shown, setShown] = useState(0)
  const [phase, draft, place] = [phases[shown], drafts[shown], priced?.place]
  if (!phase || !draft) return null
  function setPhases(changed: TermSheet['phases'], kept = drafts, next = shown): void {
    props.change(withSheet({ ...sheet, phases: changed }, kept))
    setShown(next)
  }
  const edit = (changes: Partial<typeof phase>) => setPhases(phases.with(shown, { ...phase, ...changes }))
  const add = () =>
    setPhases(
      phases.toSpliced(shown + 1, 0, { ...phase, name: undefined }),
      drafts.toSpliced(shown + 1, 0, draft),
      shown + 1,
    )
  const tabs = (
    <div className="tabs">
      {phases.length > 1 &&
        [...phases.keys()].map(n => (
          <button key={n} type="button" aria-pressed={n === shown} onClick={() => setShown(n)}>
            {phases[n]?.name?.trim() || say('phase.number', { number: n + 1 })}
          </button>
        ))}
      {phases.length < MAX_PHASES && (
        <button type="button" onClick={add}>
          {say('phase.add')}
        </button>
      )}
    </div>
  )
  return (
    <Card title={say('chart.title')} side={tabs} className="sheet">
      <Needs {...props} />
      {priced && <SeasonChart backtest={priced.backtest} phase={shown} />}
      <div className="fields">
        <DayField
          label={say('phase.from')}
          value={draft.from}
          changed={day => edit({ season: `${day}..${draft.to}` })}
        />
        <DayField label={say('phase.to')} value={draft.to} changed={day => edit({ season: `${draft.from}..${day}` })} />
        <Field
          label={say('phase.name')}
          maxLength={60}
          value={phase.name ?? ''}
          changed={name => edit({ name: name || undefined })}
        />
        <Field
          label={say('phase.peril')}
          maxLength={40}
          placeholder={sheet.peril}
          value={phase.peril ?? ''}
          changed={peril => edit({ peril: peril.trimStart() || undefined })}
        />
      </div>
      <IndexFields index={phase.index} changed={index => edit({ index })} />
      {(sheet.utcOffset !== undefined || /\bhours?\s*\(/.test(indexText(phase.index))) && (
        <Field
          label={say('index.utcOffset')}
          isCode
          placeholder="+03:00"
          value={sheet.utcOffset ?? ''}
          changed={offset => props.change(withSheet({ ...sheet, utcOffset: offset || undefined }, drafts))}
        />
      )}
      <Field
        label={say('phase.pays', { limit: sheet.limit })}
        isCode
        value={ruleText(phase.pays)}
        changed={pays => edit({ pays })}
      />
      {place !== undefined && (
        <Field
          label={say('places.pays', { name: place })}
          isCode
          placeholder={ruleText(phase.pays)}
          value={ofPlace(draft.placePays, place) ?? ''}
          changed={pays =>
            setPhases(phases, drafts.with(shown, { ...draft, placePays: { ...draft.placePays, [place]: pays } }))
          }
        />
      )}
      <Failure error={error} />
      {phases.length > 1 && (
        <button type="button" onClick={() => setPhases(phases.toSpliced(shown, 1), drafts.toSpliced(shown, 1), 0)}>
          {say('phase.remove')}
        </button>
      )}
      <details>
        <summary>{say('chart.table')}</summary>
        <div translate="no">{priced && !error && <YearsTable {...priced} />}</div>
      </details>
    </Card>
  )
}
