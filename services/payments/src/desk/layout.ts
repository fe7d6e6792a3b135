import { readFileSync } from 'node:fs'
import { html, type Markup, nothing } from '@nexus/kit/markup'
import { htmlPage } from '@nexus/kit/page'
import { type Login, ROLES, type Role } from '../store/approvers.ts'
import { button, type Forms } from './forms.ts'
import { type Content, text, when } from './parts.ts'

/** The web app's stylesheet, then what only this page needs. */
export const readStylesheet = (): string =>
  ['../../../kit/data/style.css', '../../data/desk.css']
    .map(file => readFileSync(new URL(file, import.meta.url), 'utf8'))
    .join('\n')

/** Who sees payees. Administrators do not. */
export const READERS: readonly Role[] = ['officer', 'approver', 'auditor']
export const LOG_READERS: readonly Role[] = ['approver', 'auditor', 'administrator']

/** With `needsSeller`, a section is only for an insurer's desk, or only for the others. */
const SECTIONS = [
  { href: '/', label: 'Payments', roles: READERS, needsSeller: false },
  { href: '/', label: 'Season', roles: READERS, needsSeller: true },
  { href: '/sell', label: 'Sell', roles: ['officer'], needsSeller: true },
  { href: '/policies', label: 'Policies', roles: READERS, needsSeller: true },
  { href: '/farmers', label: 'Farmers', roles: READERS, needsSeller: true },
  { href: '/complaints', label: 'Complaints', roles: READERS, needsSeller: true },
  { href: '/payouts', label: 'Payouts', roles: READERS, needsSeller: true },
  { href: '/months', label: 'Month-end', roles: READERS, needsSeller: true },
  { href: '/register', label: 'Register', roles: READERS },
  { href: '/rules', label: 'Rules', roles: ROLES },
  { href: '/sealing', label: 'Sealing', roles: ['officer'] },
  { href: '/team', label: 'Team', roles: ROLES },
  { href: '/log', label: 'Access log', roles: LOG_READERS },
] as const

const STEPS = ['List', 'Approve', 'Send', 'Follow', 'Report'] as const
export type DeskStage = (typeof STEPS)[number]

export interface Stepper {
  current: DeskStage
  /** The first step that is not done. */
  reached: DeskStage
  links: Partial<Record<DeskStage, string>>
}

export interface Page {
  title: string
  /** For the browser's history, if the title names a person. */
  tabTitle?: string
  /** A line below the title. */
  about?: Content
  content: Content
  section?: (typeof SECTIONS)[number]['href']
  stepper?: Stepper
  /** For a page with one short form. */
  isNarrow?: boolean
  /** Where the browser asks again, a second later, how far some work is. */
  refresh?: string
}

export interface Frame {
  user?: Login
  forms?: Forms
  /** Whether this is an insurer's desk. */
  isSeller?: boolean
  /** What the last action did. */
  done?: Content | undefined
  /** Why the last action failed. */
  problem?: string | undefined
}

function stepper({ current, reached, links }: Stepper): Markup {
  const item = (step: DeskStage, n: number) => {
    const isDone = n < STEPS.indexOf(reached)
    const href = links[step]
    const label = html`<span class="mark" aria-hidden="true">${isDone ? '✓' : n + 1}</span>${step}${when(isDone, () => html`<span class="unseen"> (done)</span>`)}`
    return html`<li class="${isDone ? 'passed' : ''}"${step === current ? html` aria-current="step"` : nothing}>${href ? html`<a href="${href}">${label}</a>` : html`<span>${label}</span>`}</li>`
  }
  return html`<nav aria-label="Steps"><ol class="stepper">${STEPS.map(item)}</ol></nav>`
}

/** An insurer's header has the season's work, and its footer the other sections. */
function sectionLinks({ user, isSeller = false }: Frame, section: string, place: 'header' | 'footer'): Markup[] {
  const isSplit = isSeller && user?.role !== 'administrator'
  const isHere = (one: (typeof SECTIONS)[number]) =>
    'needsSeller' in one ? one.needsSeller === isSeller && place === 'header' : isSplit === (place === 'footer')
  return SECTIONS.filter(one => isHere(one) && one.roles.some(role => role === user?.role)).map(
    ({ href, label }) => html`<a href="${href}"${href === section ? html` aria-current="page"` : nothing}>${label}</a>`,
  )
}

function footer(frame: Frame, section: string): Content {
  const links = sectionLinks(frame, section, 'footer')
  return when(links.length, () => html`<footer><nav class="tabs" aria-label="More sections">${links}</nav></footer>`)
}

function header(frame: Frame, section: string): Markup {
  const { user, forms } = frame
  const home = html`<a class="home" href="/">Nexus</a>`
  if (!user) return html`<header>${home}</header>`
  const links = sectionLinks(frame, section, 'header')
  const signOut = user.password === null ? nothing : (forms?.form('/sign-out', button('Sign out')) ?? nothing)
  return html`<header>${home}<nav class="tabs" aria-label="Sections">${links}</nav>
<div class="who"><span>${text(user.name)} <small>${user.role}</small></span>${signOut}</div></header>`
}

export const renderPage = (page: Page, frame: Frame = {}): string =>
  htmlPage(
    {
      title: `${page.tabTitle ?? page.title} · Nexus`,
      links: html`<link rel="icon" href="data:,"><link rel="stylesheet" href="/style.css">${when(page.refresh, () => html`<meta http-equiv="refresh" content="1; url=${page.refresh ?? ''}">`)}`,
    },
    html`<a class="skip" href="#main">Skip to the content</a>${header(frame, page.section ?? '/')}
<main id="main" tabindex="-1" class="${page.isNarrow ? '' : 'wide'}">${page.stepper ? stepper(page.stepper) : nothing}
<h1 dir="auto">${page.title}</h1>${when(page.about, () => html`<p class="quiet about">${page.about ?? ''}</p>`)}
${when(frame.problem, () => html`<p class="notice bad" role="alert">${frame.problem ?? ''}</p>`)}${when(frame.done, () => html`<div class="notice good" role="status">${frame.done ?? ''}</div>`)}
${page.content}</main>${footer(frame, page.section ?? '/')}`,
  )
