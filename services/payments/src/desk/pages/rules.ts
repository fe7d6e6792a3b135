/** The programme's rules, and the exchange rates that rules and reports use. */

import { html } from '@nexus/kit/markup'
import { ROLES } from '../../store/approvers.ts'
import { bookDay } from '../../store/calendar.ts'
import { type Rate, statedRates, stateRate } from '../../store/rates.ts'
import { adoptRules, currentRules } from '../../transfers/rules/adopt.ts'
import { button } from '../forms.ts'
import type { Page } from '../layout.ts'
import { actions, type Content, card, day, folded, PAGE_ROWS, paginate, quiet, table, text, when } from '../parts.ts'
import type { Routes, Visit } from '../routes.ts'

export const rateForm = ({ forms }: Visit, action: string, onDay: string): Content =>
  forms.form(
    action,
    forms.field('rate', 'Rate', { hint: 'Such as 1 USD = 129.50 KES' }),
    forms.field('day', 'Day or month', { hint: 'Such as 2026-05-04 or 2026-05', value: onDay }),
    forms.field('source', 'Source of the rate'),
    actions(button('Save the rate')),
  )

export function saveRate({ store, user, at, sent, log }: Visit): void {
  store.atomically(() => {
    const stated = { rate: sent.text('rate'), day: sent.text('day'), source: sent.text('source'), by: user.name, at }
    const { base, rate, quote, day } = stateRate(store, stated)
    log('changed', `stated 1 ${base} = ${rate} ${quote} for ${day}`)
  })
}

function rulesCard({ store, user, forms }: Visit): Content {
  const rules = currentRules(store)
  return card('Rules', [
    rules
      ? [
          html`<ul class="rows">${rules.sentences.map(sentence => html`<li>${text(sentence)}</li>`)}</ul>`,
          quiet(
            html`Adopted by ${text(rules.adoptedBy)} on ${day(rules.adoptedAt)}. No import that breaks one can be approved.`,
          ),
          folded('The file', html`<pre>${rules.text}</pre><p><small>SHA-256 <code>${rules.hash}</code></small></p>`),
        ]
      : quiet('There are none. An administrator can adopt a file of rules.'),
    when(user.role === 'administrator', () =>
      forms.uploadForm(
        '/rules',
        forms.field('file', 'File of rules', { type: 'file' }),
        actions(button('Adopt these rules')),
      ),
    ),
  ])
}

function rulesPage(visit: Visit): Page {
  const { store, user, query, at } = visit
  const rates = statedRates(store).reverse()
  const { offset, links } = paginate('/rules', query, rates.length)
  const stated = table<Rate>(
    'Exchange rates',
    [
      { title: 'Rate', kind: 'lead', cell: ({ base, rate, quote }) => `1 ${base} = ${rate} ${quote}` },
      {
        title: 'Source',
        kind: 'wide',
        cell: ({ source, statedBy }) => html`${text(source)} <small>${text(statedBy)}</small>`,
      },
      { title: 'For', kind: 'side', cell: rate => rate.day },
    ],
    rates.slice(offset, offset + PAGE_ROWS),
  )
  const ratesCard = card('Exchange rates', [
    rates.length === 0 ? quiet('None yet.') : [stated, links],
    when(user.role === 'officer', () => rateForm(visit, '/rates', bookDay(store, Date.parse(at)))),
  ])
  return {
    title: 'Rules and rates',
    section: '/rules',
    content: html`<div class="columns">${rulesCard(visit)}${ratesCard}</div>`,
  }
}

export function addRules(routes: Routes): void {
  routes.get('/rules', ROLES, rulesPage)
  routes.post(
    '/rules',
    ['administrator'],
    ({ store, user, at, sent, log }) => {
      const { name, bytes } = sent.upload()
      store.atomically(() => {
        const { hash } = adoptRules(store, { bytes, file: name, by: user.name, at })
        log('changed', `adopted the rules ${hash.slice(0, 12)}`)
      })
      return { to: '/rules', done: 'These rules count from now on.' }
    },
    { again: rulesPage, isUpload: true },
  )
  routes.post(
    '/rates',
    ['officer'],
    visit => {
      saveRate(visit)
      return { to: '/rules', done: 'The rate is saved.' }
    },
    { again: rulesPage },
  )
}
