import { escapeHtml, Markup } from '@nexus/kit/markup'
import { htmlPage } from '@nexus/kit/page'
import { type Alarm, remedyOf } from '../alarms/alarms.ts'
import { type OperatorReport, renderMeasuring } from './covers-section.ts'
import type { ServiceState } from './service.ts'

const STYLE = `
body{font:16px/1.5 system-ui;margin:1rem auto;max-width:56rem;padding:0 1rem}table{border-collapse:collapse;width:100%;table-layout:fixed}th:first-child{width:36%}
th,td{text-align:left;vertical-align:top;padding:.4rem .6rem;overflow-wrap:anywhere;border-bottom:1px solid #ccc}ul{margin:0;padding-left:1.2rem}strong{color:#a40000}small{font-weight:400}
`

export interface Measuring {
  operators: readonly OperatorReport[]
  /** The names of the services that measure for them. */
  observatories: readonly string[]
}

/** Why a service that measures or signs is not good, although it runs. */
function findMeasuringFault({ operators, observatories }: Measuring, name: string): string | undefined {
  const served = operators.filter(one => one.name === name || observatories.includes(name))
  if (served.some(({ report }) => report?.overdueCount)) return 'a measurement is overdue'
  return operators.some(one => one.name === name && !one.report) ? 'its covers are not known' : undefined
}

function stateOf(state: ServiceState, measuring: Measuring): { word: string; isIll: boolean } {
  const { name, isReady, alarms, problems, restarts } = state
  if (alarms.length > 0) return { word: 'needs a person', isIll: true }
  if (isReady === false) return { word: restarts > 0 ? 'ended, and is started again' : 'not ready', isIll: true }
  if (isReady === undefined) return { word: restarts > 0 ? 'starts again' : 'runs', isIll: restarts > 0 }
  const fault = findMeasuringFault(measuring, name)
  if (fault) return { word: fault, isIll: true }
  return { word: problems.length > 0 ? 'works, with faults' : 'good', isIll: false }
}

/** All services of a node at a glance: those that need somebody come first. @param own the alarms of the node itself */
export function pageOf(states: readonly ServiceState[], own: readonly Alarm[], measuring: Measuring): string {
  const known = states.map(state => ({ ...state, ...stateOf(state, measuring) }))
  const ill = known.filter(({ isIll }) => isIll)
  const rows = [...ill, ...known.filter(({ isIll }) => !isIll)].map(
    ({ name, url, word, isIll, alarms, problems, unpaid }) => {
      // browsers have no certificate for a service with TLS
      const title = url?.startsWith('http:')
        ? `<a href="${escapeHtml(url)}/ready">${escapeHtml(name)}</a>`
        : escapeHtml(name)
      const faults = [...alarms.map(alarm => `${alarm.message} → ${remedyOf(alarm)}`), ...problems]
      const items = faults.map(text => `<li>${escapeHtml(text)}</li>`).join('')
      const note = unpaid && !faults.some(text => text.startsWith(unpaid)) ? `<br>${escapeHtml(unpaid)}` : ''
      const state = isIll ? `<strong>${word}</strong>` : word
      return `<tr><th scope="row">${title}</th><td>${state}${note}${items && `<ul>${items}</ul>`}</td></tr>`
    },
  )
  const notices = own.map(
    alarm => `<p><strong>${escapeHtml(alarm.message)}</strong> → ${escapeHtml(remedyOf(alarm))}</p>`,
  )
  return htmlPage(
    { title: 'Nexus node', style: STYLE, refreshSeconds: 10 },
    new Markup(`<h1>${known.length === 1 ? '1 service' : `${known.length} services`}, ${ill.length === 0 ? 'all at work' : `${ill.length} to look after`}</h1>
${notices.join('')}<table><tbody>${rows.join('\n')}</tbody></table>${renderMeasuring(measuring.operators).text}`),
  )
}
