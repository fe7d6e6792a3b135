/** A page with the texts that the world's phones have got. */
import { existsSync, readFileSync } from 'node:fs'
import { html, type Markup, nothing } from '@nexus/kit/markup'
import { htmlPage } from '@nexus/kit/page'

/** A line of `phones.jsonl`. The world of an earlier release wrote no time. */
interface Text {
  to: string
  text: string
  at?: string
}

const PAGE_SIZE = 100
/** A sentence's last sign is no part of the address before it. */
const ADDRESS = /(https?:\/\/[^\s<>"]*[^\s<>".,;:!?)])/

const STYLE = `
main { padding-top: var(--space-6); }
.rows p { white-space: pre-wrap; }
.rows time { margin-inline-start: var(--space-3); color: var(--quiet); }
`

const readStyle = (): string => readFileSync(new URL('../../../kit/data/style.css', import.meta.url), 'utf8') + STYLE

function readTexts(file: string): Text[] {
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n') : []
  return lines.filter(line => line !== '').map(line => JSON.parse(line))
}

function formatCount(count: number, isSearch: boolean): string {
  const texts = count === 0 ? 'No text' : count === 1 ? '1 text' : `${count.toLocaleString('en')} texts`
  if (isSearch) return `${texts} ${count > 1 ? 'match' : 'matches'}`
  return count === 0 ? 'No text has been sent yet' : texts
}

function renderText({ to, text, at }: Text): Markup {
  const parts = text.split(ADDRESS).map((part, n) => (n % 2 ? html`<a href="${part}">${part}</a>` : part))
  const time = at ? html` <time datetime="${at}">${at.slice(0, 16).replace('T', ' ')}</time>` : nothing
  return html`<li><strong>${to}</strong>${time}<p dir="auto">${parts}</p></li>\n`
}

/** @param query `q` is a phrase of a text, or a part of a number. `before` counts from the oldest match, so new texts move no page */
export function renderPhones(file: string, query: URLSearchParams): string {
  const search = query.get('q')?.trim() ?? ''
  const phrase = search.toLowerCase()
  // People type a number with spaces, dashes or brackets, and with a 0 in place of its country.
  const digits = /^\+?[\d ()-]+$/.test(search) ? search.replace(/\D/g, '').replace(/^0(?=\d{6})/, '') : ''
  const found = readTexts(file).filter(
    ({ to, text }) => text.toLowerCase().includes(phrase) || (digits !== '' && to.includes(digits)),
  )
  const before = query.get('before') ?? ''
  const end = Math.min(found.length, /^\d+$/.test(before) ? Number(before) : found.length)
  const start = Math.max(0, end - PAGE_SIZE)
  const older = `?${new URLSearchParams({ q: search, before: `${start}` })}`
  return htmlPage(
    {
      title: 'Phones',
      style: readStyle(),
      isStandalone: true,
      links: html`<link rel="icon" href="data:,">`,
    },
    html`<main><h1>Phones</h1>
<p>These are the text messages that people in the practice world have got, with the newest first.</p>
<form class="field" role="search"><label for="q">Search</label>
<span><input id="q" name="q" type="search" value="${search}" placeholder="Words, or a phone number"><button class="main">Find</button></span></form>
<p role="status">${formatCount(found.length, search !== '')}</p>
<ul class="rows">${found.slice(start, end).reverse().map(renderText)}</ul>
${start > 0 ? html`<p><a href="${older}">Older texts</a></p>` : nothing}</main>`,
  )
}
