/** The part of a node's page about the covers that its operators measure. */
import { html, type Markup, nothing } from '@nexus/kit/markup'
import { printable } from '@nexus/kit/printable'
import {
  atRiskText,
  lastSignatureText,
  listOmissions,
  type MeasuringReport,
  measurementText,
} from '../unpaid/measuring.ts'

export interface OperatorReport {
  /** Of the relayer's service. */
  name: string
  /** Undefined if the relayer gave none. */
  report: MeasuringReport | undefined
}

function renderCovers(names: readonly string[], report: MeasuringReport): Markup {
  const { coverCount, covers, readAt } = report
  const rows = covers.map(({ coverId, name, sumInsured, measurement }) => {
    const text = measurementText(measurement, readAt)
    const title = name === null ? nothing : html`${printable(name)}<br>`
    const state = measurement.kind === 'overdue' ? html`<strong>${text}</strong>` : text
    return html`<tr><th scope="row">${title}<small>${coverId}</small></th><td>${sumInsured}<br>${state}</td></tr>`
  })
  const head = html`<tr><th scope="col">Cover</th><th scope="col">Sum insured and measurement</th></tr>`
  const count = coverCount === 1 ? '1 open cover' : `${coverCount} open covers`
  return html`<p>${names.join(', ')}: ${count}, with ${atRiskText(report)} at risk.</p>
${rows.length > 0 ? html`<table><thead>${head}</thead><tbody>${rows}</tbody></table>` : nothing}
${listOmissions(report).map(text => html`<p>${text}</p>`)}`
}

/** Operators that measure the same covers share one table. */
export function renderMeasuring(operators: readonly OperatorReport[]): Markup {
  if (operators.length === 0) return nothing
  const known = operators.flatMap(({ name, report }) => (report ? { name, report } : []))
  const groups = Map.groupBy(known, ({ report }) => JSON.stringify({ ...report, readAt: 0, lastSignature: null }))
  const tables = [...groups.values()].flatMap(group => {
    const names = group.map(({ name }) => name)
    return group.slice(0, 1).map(({ report }) => renderCovers(names, report))
  })
  const signatures = operators.map(({ name, report }) => {
    const text = report ? lastSignatureText(report) : html`<strong>its covers and signatures could not be read</strong>`
    return html`<tr><th scope="row">${name}</th><td>${text}</td></tr>`
  })
  return html`<h2>Covers</h2>${tables}<h2>Last signature</h2><table><tbody>${signatures}</tbody></table>`
}
