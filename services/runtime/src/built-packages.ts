/**
 * Finds the modules that Nexus imports, quickly. Import this before anything else.
 *
 * - Node reads a package's whole list of exports for each import, which is more than half of a service's start. Here each list is read once.
 * - A checkout imports others' packages as the npm package does: from `dist/node_modules`, where `npm ci` has built each into few files.
 */
import { existsSync, readFileSync } from 'node:fs'
import module, { type ResolveFnOutput } from 'node:module'

const root = new URL('../../../', import.meta.url)
const isCheckout = import.meta.url.endsWith('.ts')
const own = isCheckout ? { ending: '.ts', format: 'module-typescript' } : { ending: '.js', format: 'module' }
const built = new URL(isCheckout ? 'dist/package.json' : 'package.json', root)
const isBuilt = existsSync(built)

const SOURCES = /^(dapp|deploy|oracles|scripts|services|test)\/(?!.*\bnode_modules\/)/
const isSource = (url: string) => url.startsWith(root.href) && SOURCES.test(url.slice(root.href.length))
const isPackage = (specifier: string) => /^(?!@nexus\/)[@a-z][^:]*$/.test(specifier)

function memoize<T>(compute: (key: string) => T): (key: string) => T {
  const known = new Map<string, { value: T }>()
  return key => {
    const entry = known.get(key) ?? { value: compute(key) }
    known.set(key, entry)
    return entry.value
  }
}

const readExports = memoize((folder): Record<string, unknown> | undefined => {
  const file = new URL('package.json', folder)
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')).exports : undefined
})

/** Exports with patterns or conditions are left to Node. */
const findExport = memoize(specifier => {
  const [, name, entry] = /^@nexus\/([^/]+)(\/.*)$/.exec(specifier) ?? []
  const folder = `${root.href}services/${name}/`
  const target = name && readExports(folder)?.[`.${entry}`]
  return typeof target === 'string' ? new URL(target, folder).href : undefined
})

const isOwnModule = memoize(url => url.endsWith(own.ending) && isSource(url) && existsSync(new URL(url)))
const packages = new Map<string, ResolveFnOutput>()

// Node 20 lacks it, and is told later that it is too old.
module.registerHooks?.({
  resolve(specifier, context, next) {
    const { parentURL = '' } = context // `next` writes its argument into `context`
    if (!context.conditions.includes('import') || !isSource(parentURL)) return next(specifier, context)
    const url = specifier.startsWith('.') ? new URL(specifier, parentURL).href : findExport(specifier)
    if (url && isOwnModule(url)) return { url, format: own.format, shortCircuit: true }
    if (!isBuilt || !isPackage(specifier)) return next(specifier, context)
    try {
      const { url, format } = packages.get(specifier) ?? next(specifier, { ...context, parentURL: built.href })
      packages.set(specifier, { url, format })
      return { url, format, shortCircuit: true }
    } catch {
      return next(specifier, { ...context, parentURL }) // imported since the last `npm ci`
    }
  },
})
