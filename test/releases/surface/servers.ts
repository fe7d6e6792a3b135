import ts from 'typescript'
import type { Fact, Facts } from './fact.ts'
import { routesIn } from './routes.ts'
import { importsOf, nodesIn, parse, type Source, sourcesOf, stringsOf } from './sources.ts'

const PREFIX = /\bcreateMetrics\('(\w+)'\)/
const METRIC = /\.(counter|gauge|histogram)\(/

/**
 * The modules of each program that serves HTTP, by the prefix of its metrics, such as `nexus_keeper`. A program begins in the module that
 * names the prefix, or in the nearest modules that import it and load a server. It ends where another program begins.
 */
function serversOf(root: string): Map<string, Source[]> {
  const sources = new Map(sourcesOf(root).map(source => [source.file, source]))
  const imports = new Map([...sources].map(([file, source]) => [file, importsOf(source)]))
  const loadedBy = (entries: ReadonlySet<string>): Source[] => {
    const files = new Set(entries)
    for (const file of files)
      for (const next of imports.get(file) ?? []) if (!PREFIX.test(sources.get(next)?.text ?? '')) files.add(next)
    return [...files].flatMap(file => sources.get(file) ?? [])
  }
  const servers = new Map<string, Source[]>()
  for (const { file, text } of sources.values()) {
    const prefix = PREFIX.exec(text)?.[1]
    if (!prefix) continue
    const entries = new Set([file])
    let modules = loadedBy(entries)
    for (const entry of entries) {
      if (modules.some(({ text }) => text.includes('createServer('))) break
      for (const [importer, imported] of imports) if (imported.includes(entry)) entries.add(importer)
      modules = loadedBy(entries)
    }
    servers.set(prefix, [...(servers.get(prefix) ?? []), ...modules])
  }
  return servers
}

/** The routes of every program that serves HTTP: `nexus_node GET /`. */
export function serverRoutesOf(root: string): Facts {
  const found: Record<string, Fact> = {}
  for (const [prefix, sources] of serversOf(root))
    for (const route of sources.flatMap(({ text }) => routesIn(text))) found[`${prefix} ${route}`] = { is: 'route' }
  return found
}

/** Every metric by its full name, with its type and labels. */
export function metricsOf(root: string): Facts {
  const found: Record<string, Fact> = {}
  for (const [prefix, sources] of serversOf(root))
    for (const source of sources.filter(({ text }) => METRIC.test(text)))
      for (const call of nodesIn(parse(source), ts.isCallExpression)) {
        const type = ts.isPropertyAccessExpression(call.expression) ? call.expression.name.text : ''
        if (!METRIC.test(`.${type}(`)) continue
        const labels = stringsOf(call.arguments[type === 'histogram' ? 3 : 2])
        for (const name of stringsOf(call.arguments[0])) found[`${prefix}_${name}`] = { is: type, fields: labels }
      }
  return found
}
