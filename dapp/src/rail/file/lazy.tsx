/** No page waits for what it says of a rail's file. */
import { type ComponentProps, lazy, Suspense } from 'react'

const Note = lazy(async () => ({ default: (await import('./signal-note.tsx')).SignalNote }))
const Adopted = lazy(async () => ({ default: (await import('./card.tsx')).AdoptedFile }))
const Proposed = lazy(async () => ({ default: (await import('./card.tsx')).ProposedFile }))

export const SignalNote = (props: ComponentProps<typeof Note>) => (
  <Suspense fallback={null}>
    <Note {...props} />
  </Suspense>
)

export const AdoptedFile = (props: ComponentProps<typeof Adopted>) => (
  <Suspense fallback={null}>
    <Adopted {...props} />
  </Suspense>
)

export const ProposedFile = (props: ComponentProps<typeof Proposed>) => (
  <Suspense fallback={null}>
    <Proposed {...props} />
  </Suspense>
)
