import type { ReactNode } from 'react'

export interface ProgressStep {
  title: ReactNode
  time?: string | undefined
  detail?: ReactNode
  state: 'done' | 'current' | 'upcoming' | 'failed'
}

interface StepsProps {
  /** Falsy steps are left out. */
  steps: readonly (ProgressStep | false | null | undefined)[]
  /** One below the other, for a history with details. */
  isVertical?: boolean
}

/** Where a process stands: up to five short steps side by side, under a page's title. */
export const Steps = ({ steps, isVertical = false }: StepsProps) => (
  <ol className={isVertical ? 'timeline' : 'stepper'}>
    {steps.map(
      (step, index) =>
        step && (
          <li
            // biome-ignore lint/suspicious/noArrayIndexKey: steps can repeat, and keep their order
            key={index}
            data-state={step.state}
            aria-current={step.state === 'current' ? 'step' : undefined}
          >
            <strong>{step.title}</strong>
            {step.time && <small> {step.time}</small>}
            {step.detail && <div>{step.detail}</div>}
          </li>
        ),
    )}
  </ol>
)
