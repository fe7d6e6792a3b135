/** A page on which a reader makes the practice pawaPay err, so that her month-end has something to find. */
import { html } from '@nexus/kit/markup'
import { htmlPage } from '@nexus/kit/page'
import type { Planted } from '../sandbox/pawapay-statements.ts'

/** @returns null if there is no deposit to lose */
export type Plant = (planted: Planted) => Promise<{ id: string; amount: string; currency: string } | null>

const TROUBLES = new Map<string, Planted>([
  ['Charge a fee', { type: 'fee', amount: '250' }],
  ['Pay a stranger', { type: 'payout', amount: '900' }],
  ['Lose a deposit', { type: 'missing-deposit' }],
])

/** @param form what the page's form has sent, or an empty text */
export async function renderTrouble(plant: Plant, form: string): Promise<string> {
  const trouble = TROUBLES.get(new URLSearchParams(form).get('trouble') ?? '')
  const done = trouble && (await plant(trouble))
  const status = done
    ? `Done: ${done.amount} ${done.currency}, transaction ${done.id}`
    : trouble
      ? 'There is no deposit yet.'
      : ''
  const buttons = [...TROUBLES.keys()].map(label => html`<button name="trouble" value="${label}">${label}</button> `)
  return htmlPage(
    { title: 'Practice pawaPay', style: 'body,button{font:16px/1.5 system-ui}body{margin:2rem}' },
    html`<h1>Practice pawaPay</h1><p>Each button changes your wallet and its statement, and tells your bridge nothing.</p>
<form method="post">${buttons}</form><p role="status">${status}</p>`,
  )
}
