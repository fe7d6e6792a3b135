import type { ReactNode } from 'react'

export interface TimelineStep {
  title: string
  time?: string | undefined
  detail?: ReactNode
  state: 'done' | 'current' | 'upcoming' | 'failed'
}

/** Events in order. Falsy steps are left out. */
export const Timeline = ({ steps }: { steps: readonly (TimelineStep | false | null | undefined)[] }) => (
  <ol className="timeline">
    {steps.map(
      (step, index) =>
        step && (
          <li
            // biome-ignore lint/suspicious/noArrayIndexKey: steps can repeat, and keep their order
            key={index}
            data-state={step.state}
            aria-current={step.state === 'current' ? 'step' : undefined}
          >
            <strong>{step.title}</strong> {step.time && <small>{step.time}</small>}
            {step.detail && <div>{step.detail}</div>}
          </li>
        ),
    )}
  </ol>
)
