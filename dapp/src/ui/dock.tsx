import type { ReactNode } from 'react'
import './parts.css'

interface DockProps {
  title: ReactNode
  detail?: ReactNode
  /** The text of the button. */
  action: string
  /** The `id` of the card that holds the action. */
  target: string
}

/** On a phone, keeps the page's main action under the thumb. Its button leads to the card that holds the action. */
export function Dock({ title, detail, action, target }: DockProps) {
  function go() {
    const card = document.getElementById(target)
    // Once a choice is made, the next step is the card's main button.
    const next = card?.querySelector('input:checked') && card.querySelector<HTMLElement>('.main:enabled:not(dialog *)')
    if (next) return next.focus()
    card?.scrollIntoView()
    card
      ?.querySelector<HTMLElement>('input:enabled, textarea:enabled, button:enabled, a')
      ?.focus({ preventScroll: true })
  }
  return (
    <div className="dock">
      <span>
        <strong>{title}</strong> {detail && <small>{detail}</small>}
      </span>
      <button type="button" className="main" onClick={go}>
        {action}
      </button>
    </div>
  )
}
