/** Where operators read the signals that move money. A named source needs no entry. */
import { forecastDataset, paysOnGauges } from './compile.ts'
import { listPlaybooks, listSignalNames, type Playbooks } from './schema.ts'
import { datasetOf, findSignal } from './signal.ts'

/** By dataset. */
export interface SignalSources {
  gauges: Record<string, { receivers: string[]; licence: string }>
  tables: Record<string, { url: string; licence: string }>
  /** A sentence for each dataset whose place the file does not state. */
  unknown: string[]
}

/** The feed has the rest of the address. */
function originOf(address: unknown): string | undefined {
  const url = URL.parse(`${address}`)
  return url?.host ? `${url.origin}/` : undefined
}

export function listSignalSources(book: Playbooks): SignalSources {
  const gauges: SignalSources['gauges'] = {}
  const tables: SignalSources['tables'] = {}
  const unknown = new Set<string>()
  const uses = [
    ...listPlaybooks(book, 'cover'),
    ...listPlaybooks(book, 'plan'),
    ...listPlaybooks(book, 'results'),
  ].flatMap(([, playbook]) => listSignalNames(playbook).map(name => ({ kind: playbook.kind, name })))
  const published = Object.entries(book.signals).flatMap(([name, { publish }]) =>
    publish ? { kind: 'feed', name } : [],
  )
  for (const { kind, name } of [...uses, ...published]) {
    const signal = findSignal(book, name)
    // Operators read a member's evidence from the chain.
    if (signal.evidence) continue
    const { feed, settings, receivers = [], licence = 'none' } = signal
    const forecast = kind === 'plan' ? signal.forecast : undefined
    const dataset = forecast ? forecastDataset(name) : datasetOf(signal)
    const lacks = (field: string) =>
      unknown.add(
        `nothing is paid on "${name}" unless the operators have the source "${dataset}": give the signal ${field}, or ask the network's admin`,
      )
    if (forecast) {
      const url = originOf(forecast.options['address'])
      if (url) tables[dataset] = { url, licence: 'none' }
      else lacks('an "address" in the options of its forecast')
    } else if (paysOnGauges(signal) || signal.meters) {
      const all = new Set([...(gauges[dataset]?.receivers ?? []), ...receivers])
      if (receivers.length > 0) gauges[dataset] = { receivers: [...all], licence }
      else lacks('its "receivers"')
    } else if (!feed) {
      const url = originOf(settings?.['address']) ?? signal.url
      if (url) tables[dataset] = { url, licence }
      else lacks('the "url" of its table or a "feed"')
    }
  }
  return { gauges, tables, unknown: [...unknown] }
}
