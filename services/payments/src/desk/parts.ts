/** The pieces that pages are made of. All text that goes in is escaped. */

import type { Markup } from '@nexus/kit/markup'
import { html, nothing } from '@nexus/kit/markup'

export type Content = string | number | Markup | readonly Content[]

/** Shows something only under a condition. */
export const when = (condition: unknown, content: () => Content): Content => (condition ? content() : nothing)

/** Text that a user wrote, which can be in any script and direction. */
export const text = (written: string): Markup => html`<bdi>${written}</bdi>`

export const count = (n: number, one: string, many = `${one}s`): string =>
  `${n.toLocaleString('en')} ${n === 1 ? one : many}`
export const people = (n: number): string => count(n, 'person', 'people')
/** Names such as pawaPay stay as they are. */
export const capital = (words: string): string =>
  words.replace(/^\p{Ll}(?!\p{Ll}*\p{Lu})/u, first => first.toUpperCase())
export const day = (at: string | null): string => (at ?? '').slice(0, 10)
export const moment = (at: string): string => `${day(at)} ${at.slice(11, 16)} UTC`

export type Tone = 'plain' | 'good' | 'warm' | 'bad'
export const badge = (label: string, tone: Tone = 'plain'): Markup => html`<span class="badge ${tone}">${label}</span>`

export const card = (title: Content, content: Content, tone: Tone = 'plain'): Markup =>
  html`<section class="card ${tone}"><h2>${title}</h2>${content}</section>`

export const note = (content: Content): Markup => html`<p role="note">${content}</p>`
export const quiet = (content: Content): Markup => html`<p class="quiet">${content}</p>`
export const actions = (...content: Content[]): Markup => html`<div class="actions">${content}</div>`
export const link = (href: string, label: Content): Markup => html`<a href="${href}">${label}</a>`
export const linkButton = (href: string, label: string, isMain = false): Markup =>
  html`<a class="button${isMain ? ' main' : ''}" href="${href}">${label}</a>`
export const folded = (summary: string, content: Content): Markup =>
  html`<details><summary>${summary}</summary>${content}</details>`

type Fact = readonly [name: Content, value: Content]
const definitions = (kind: string, all: readonly (Fact | false)[]): Markup =>
  html`<dl class="${kind}">${all.map(one => (one ? html`<div><dt>${one[0]}</dt><dd>${one[1]}</dd></div>` : nothing))}</dl>`
/** Names with their values, one a line. */
export const facts = (...all: (Fact | false)[]): Markup => definitions('amounts', all)
/** The few numbers that matter most on a page. */
export const figures = (...all: (Fact | false)[]): Markup => definitions('figures', all)

export interface Column<T> {
  title: string
  cell: (row: T) => Content
  /** On a phone, `lead` and `side` share a row's first line. `labelled` repeats the title, and `wide` has a line to itself. */
  kind?: 'lead' | 'side' | 'labelled' | 'wide'
}

export const table = <T>(label: string, columns: readonly Column<T>[], rows: readonly T[]): Markup =>
  html`<table aria-label="${label}"><thead><tr>${columns.map(({ title, kind = '' }) => html`<th scope="col" class="${kind}">${title}</th>`)}</tr></thead>
<tbody>${rows.map(row => html`<tr>${columns.map(({ title, cell, kind = '' }) => html`<td class="${kind}" data-title="${title}">${cell(row)}</td>`)}</tr>\n`)}</tbody></table>`

export const PAGE_ROWS = 25

/** Sends the form around it to another address. In place of a link, it loses nothing that was typed. */
export const submitTo = (href: string, label: string, isCurrent = false): Markup =>
  html`<button formaction="${href}"${isCurrent ? html` aria-current="page"` : nothing}>${label}</button>`

/** Which rows of a long table a request asks for, and the links to the others. A second table on a page needs a `parameter` of its own. */
export function paginate(
  path: string,
  query: URLSearchParams,
  rows: number,
  control: (href: string, label: string) => Markup = linkButton,
  parameter = 'page',
) {
  const last = Math.max(1, Math.ceil(rows / PAGE_ROWS))
  const page = Math.min(last, Math.max(1, Math.floor(Number(query.get(parameter))) || 1))
  const offset = (page - 1) * PAGE_ROWS
  const to = (other: number, label: string) => {
    const changed = new URLSearchParams(query)
    changed.set(parameter, `${other}`)
    return other < 1 || other > last ? nothing : control(`${path}?${changed}`, label)
  }
  const shown = `${(offset + 1).toLocaleString('en')}–${Math.min(rows, offset + PAGE_ROWS).toLocaleString('en')} of ${rows.toLocaleString('en')}`
  const links =
    last === 1
      ? nothing
      : html`<nav class="pager" aria-label="Pages"><span>${shown}</span>${to(page - 1, 'Previous')}${to(page + 1, 'Next')}</nav>`
  return { offset, links }
}

export interface Tab {
  href: string
  label: string
  isCurrent: boolean
}
/** Tabs inside a form, which they send. */
export const formTabs = (label: string, all: readonly Tab[]): Markup =>
  html`<nav class="tabs" aria-label="${label}">${all.map(one => submitTo(one.href, one.label, one.isCurrent))}</nav>`

export const tabs = (label: string, all: readonly Tab[]): Markup =>
  html`<nav class="tabs" aria-label="${label}">${all.map(one => html`<a href="${one.href}"${one.isCurrent ? html` aria-current="page"` : nothing}>${one.label}</a>`)}</nav>`
