import { X } from 'lucide'
import { type ReactNode, useId, useLayoutEffect, useRef } from 'react'
import { createPortal } from 'react-dom'
import { Icon } from './icon.tsx'
import { type ProgressStep, Steps } from './steps.tsx'
import './review.css'

interface ReviewProps {
  title: string
  /** The text of the button that goes on, such as "Vote yes". */
  verb: string
  /** Stands first, and is read out. */
  warning?: string | null | undefined
  steps: readonly ProgressStep[]
  /** Takes the button's place once it was pressed. */
  status?: ReactNode
  /** What the wallet must show. */
  note: ReactNode
  /** Names the button that closes it. */
  closeLabel: string
  confirmed(): void
  closed(): void
  /** What will happen. */
  children: ReactNode
}

const focus = (element: HTMLElement | null) => element?.focus()

/**
 * The last look before a wallet is asked. It is open for as long as it is rendered.
 *
 * It stands in the body, because a modal dialog inside a folded or hidden form would block the page without being seen.
 */
export function Review(props: ReviewProps) {
  const { title, verb, warning, steps, status, note, closeLabel, confirmed, closed, children } = props
  const id = useId()
  const dialog = useRef<HTMLDialogElement>(null)
  useLayoutEffect(() => {
    const element = dialog.current
    element?.showModal()
    return () => element?.close()
  }, [])
  return createPortal(
    <dialog ref={dialog} className="review" aria-labelledby={id} onClose={closed}>
      <div className="review-head">
        {/* The heading gets the focus, so that a key that is still held down confirms nothing. */}
        <h2 id={id} tabIndex={-1} ref={heading => heading?.setAttribute('autofocus', '')}>
          {title}
        </h2>
        <button type="button" aria-label={closeLabel} onClick={closed}>
          <Icon of={X} />
        </button>
      </div>
      {warning && (
        <div role="alert" className="warning review-warning">
          {warning}
        </div>
      )}
      {children}
      <Steps steps={steps} />
      {status ? (
        <div role="status" tabIndex={-1} ref={focus}>
          {status}
        </div>
      ) : (
        <button type="button" className="main" onClick={confirmed}>
          {verb}
        </button>
      )}
      <div className="review-note">{note}</div>
    </dialog>,
    document.body,
  )
}
