import { stepName, type WrittenStep } from '@nexus/cover/sheet/schema'
import { Field } from '../../ui/form.tsx'
import { useStudioWords } from '../words.ts'

/** Isolated, so that it runs from left to right in Arabic too. */
const EXAMPLES = '\u2066sum(rain) · max(runs(rain < 2.5)) · count(tmax > 35)\u2069'

type Index = string | WrittenStep[]

/** The index of a phase: one expression, or named steps. */
export function IndexFields({ index, changed }: { index: Index; changed(index: Index): void }) {
  const { say } = useStudioWords()
  const title = (n: number) => say('index.step', { number: n + 1 })
  if (typeof index === 'string')
    return (
      <>
        <Field
          label={say('phase.index')}
          hint={say('phase.index.hint', { examples: EXAMPLES })}
          rows={2}
          isCode
          value={index}
          changed={changed}
        />
        <button type="button" onClick={() => changed(splitIntoSteps(index, title))}>
          {say('index.steps')}
        </button>
      </>
    )
  return (
    <>
      {[...index.entries()].map(([n, step]) => {
        const edit = (changes: Partial<WrittenStep>) => changed(index.with(n, { ...step, ...changes }))
        const next = { name: title(index.length), formula: stepName(step) }
        return (
          <fieldset key={n} className="index-step">
            <legend>{title(n)}</legend>
            <div className="fields">
              <Field label={say('index.name')} maxLength={40} value={step.name} changed={name => edit({ name })} />
              <Field
                label={say('index.unit')}
                maxLength={24}
                value={step.unit ?? ''}
                changed={unit => edit({ unit })}
              />
            </div>
            <Field
              label={say('index.formula')}
              rows={2}
              isCode
              value={step.formula}
              changed={formula => edit({ formula })}
            />
            <Field label={say('index.says')} maxLength={300} value={step.says ?? ''} changed={says => edit({ says })} />
            <div className="actions">
              <button type="button" onClick={() => changed(index.toSpliced(n + 1, 0, next))}>
                {say('index.add')}
              </button>
              {index.length > 1 && (
                <button type="button" onClick={() => changed(index.toSpliced(n, 1))}>
                  {say('index.remove')}
                </button>
              )}
            </div>
          </fieldset>
        )
      })}
    </>
  )
}

const splitIntoSteps = (expression: string, title: (n: number) => string): WrittenStep[] =>
  expression
    .replace(/;\s*$/, '')
    .split(';')
    .map((part, n) => {
      const [, name = title(n), formula = part] = /^\s*([\p{L}\w]+) *=(?!=)(.*)$/su.exec(part) ?? []
      return { name, formula: formula.trim() }
    })
