import { html, nothing } from '@nexus/kit/markup'
import { htmlPage } from '@nexus/kit/page'
import { formatUtcSeconds } from '@nexus/kit/time'
import { STYLE } from '../aep/page-style.ts'
import { unitOfFeed } from '../packs/units.ts'
import { describeTolerance, TOLERANCE_MEANING } from '../scope/feeds/tolerance.ts'
import type { Repeat } from '../scope/repeats.ts'
import type { JobOutcome, JobReport } from './outcome.ts'

export const STATES: Record<JobOutcome['kind'], string> = {
  'window-open': 'The window is not over yet',
  queued: 'Waits for another window of the same feed',
  standby: 'Left to another observatory, until it is overdue',
  'no-index': 'Nothing is sealed yet',
  'source-failed': 'The source did not answer',
  capped: 'The feed is capped below the level of this evidence',
  postponed: 'Waits for the next look at the source',
  skipped: 'Not measured',
  sealed: 'Sealed; operators are checking it',
  anchored: 'Anchored',
}

/** The readings of an observatory on one page: where each stands, and what it waits for. */
export function renderJobs(jobs: readonly JobReport[], repeats: Readonly<Record<string, Repeat>> = {}): string {
  const feeds = Object.entries(repeats).map(
    ([name, { tolerance, feed }]) =>
      html`<p>The feed ${name} has a tolerance of ${describeTolerance(tolerance, unitOfFeed(feed))}. ${TOLERANCE_MEANING}.</p>`,
  )
  const rows = jobs.map(({ name, from, to, outcome, waitingFor = [] }) => {
    const reasons =
      waitingFor.length === 0 ? nothing : html`<ul>${waitingFor.map(reason => html`<li>${reason}</li>`)}</ul>`
    const window = html`${formatUtcSeconds(from)}<br>${formatUtcSeconds(to)}`
    return html`<tr><td>${name}</td><td class="number">${window}</td><td>${STATES[outcome.kind]}${reasons}</td></tr>`
  })
  return htmlPage(
    { title: 'Readings', style: STYLE, isStandalone: true },
    html`<h1>Readings</h1>${feeds}
<table><thead><tr><th scope="col">reading</th><th scope="col">window, end exclusive</th><th scope="col">state</th></tr></thead>
<tbody>${rows}</tbody></table>
${rows.length === 0 ? html`<p>No cover is sold, or the first pass has not ended.</p>` : nothing}`,
  )
}
