import { useRef } from 'react'
import { useSuite } from '../../chain/suite.tsx'
import { Page } from '../../ui/layout.tsx'
import { Loading } from '../../ui/loading.tsx'
import type { HistoryFile } from '../engine/draft.ts'
import { Discard } from '../parts/discard.tsx'
import { Publish } from '../publish.tsx'
import { useSaved } from '../saved.ts'
import { useStudioWords } from '../words.ts'
import { DataStep } from './data.tsx'
import { DesignStep } from './design.tsx'
import { SaleStep } from './sale.tsx'
import { type CoverState, newCover, STEPS, type StepProps } from './state.ts'
import { usePrice } from './use-price.ts'

export function CoverStudio() {
  const { say } = useStudioWords()
  const [asset = ''] = Object.keys(useSuite().manifest.assets)
  const [state, setState] = useSaved('cover', newCover(asset))
  const [history, setHistory] = useSaved<HistoryFile | null>('history', null)
  const steps = useRef<HTMLOListElement>(null)
  if (state === undefined || history === undefined) return <Loading />
  function change(changes: Partial<CoverState>): void {
    setState(before => ({ ...before, checked: null, ...changes }))
    if (changes.step) steps.current?.focus()
  }
  function discard(): void {
    setHistory(() => null)
    change(newCover(asset))
  }
  return (
    <Page
      className="studio"
      eyebrow={<a href="#/studio">{say('studio.title')}</a>}
      title={say('task.cover')}
      actions={history && <Discard confirmed={discard} />}
    >
      <ol className="steps" ref={steps} tabIndex={-1}>
        {STEPS.map((step, n) => (
          <li key={step} aria-current={step === state.step ? 'step' : undefined}>
            {n < STEPS.indexOf(state.step) ? (
              <button type="button" onClick={() => change({ step })}>
                {say(`step.${step}`)}
              </button>
            ) : (
              say(`step.${step}`)
            )}
          </li>
        ))}
      </ol>
      <Step state={state} history={history} change={change} open={file => setHistory(() => file)} />
    </Page>
  )
}

function Step({ open, ...props }: StepProps & { open(history: HistoryFile | null): void }) {
  const { state, history, change } = props
  const price = usePrice(state, history)
  if (state.checked) return <Publish checked={state.checked} back={() => change({ step: 'publish' })} />
  if (state.step === 'data' || history === null) return <DataStep {...props} open={open} />
  return state.step === 'design' ? <DesignStep {...props} price={price} /> : <SaleStep {...props} />
}
