/**
 * Lets the sources of a checkout import packages as the npm package does: from `dist/node_modules`, where `npm ci` has built what they use of
 * each package into one file. A service starts in little more than half the processor time. Import this before anything else.
 */
import { existsSync } from 'node:fs'
import module from 'node:module'

const root = new URL('../../../', import.meta.url)
/** In the npm package, where Node finds them by itself, there is no such file. */
const built = new URL('dist/package.json', root)
const isSource = (url = '') => url.startsWith(root.href) && !url.includes('/node_modules/')
const isPackage = (specifier: string) => /^(?!@nexus\/)[@a-z][^:]*$/.test(specifier)

if (existsSync(built))
  // Node 20 lacks it, and is told later that it is too old.
  module.registerHooks?.({
    resolve(specifier, context, next) {
      const isImport = context.conditions.includes('import')
      if (!isImport || !isPackage(specifier) || !isSource(context.parentURL)) return next(specifier, context)
      const { parentURL } = context // `next` writes its argument into `context`
      try {
        return next(specifier, { ...context, parentURL: built.href })
      } catch {
        return next(specifier, { ...context, parentURL }) // imported since the last `npm ci`
      }
    },
  })
