/** Builds the SDK for browsers. The result imports nothing: a user's bundler needs no aliases and no polyfills. */
import { existsSync } from 'node:fs'
import { isBuiltin } from 'node:module'
import path from 'node:path'
import { type OutputChunk, type Plugin, rolldown } from 'rolldown'

const root = path.resolve(import.meta.dirname, '..')

export const BROWSER_ENTRY = 'services/lib/src/actions.ts'

/** A replacement in services/lib/src/browser for the few functions of Node that the packages use. */
export const standIn = (name: 'buffer' | 'crypto' | 'fflate' | 'zlib'): string =>
  path.join(root, 'services/lib/src/browser', `${name}.ts`)

/** Browsers get `NAME.browser.ts` in place of `NAME.ts`, where both exist. The web app's build uses this too. */
export const browserFiles = {
  name: 'browser-files',
  enforce: 'pre' as const,
  load: {
    filter: { id: /\/services\/.*\.ts$/ },
    handler(id: string) {
      const file = id.replace(/\.ts$/, '.browser.ts')
      return existsSync(file) ? `export * from './${path.basename(file)}'` : null
    },
  },
}

/** An import of Node that no code in the bundle uses is dropped. `findNodeImports` reports the others. */
const nodeModules: Plugin = {
  name: 'node-modules',
  resolveId(id) {
    if (id === 'node:crypto') return standIn('crypto')
    if (id === 'node:zlib') return standIn('zlib')
    return isBuiltin(id) ? { id, external: true, moduleSideEffects: false } : null
  },
}

/** Returns one file for each module, so that the user's bundler drops the actions that a page does not call. */
export async function bundleForBrowsers(entry = BROWSER_ENTRY): Promise<OutputChunk[]> {
  const build = await rolldown({
    input: path.resolve(root, entry),
    cwd: root,
    platform: 'browser',
    plugins: [browserFiles, nodeModules],
    transform: { inject: { Buffer: [standIn('buffer'), 'Buffer'] } },
    onwarn: (warning, warn) => warning.code !== 'INEFFECTIVE_DYNAMIC_IMPORT' && warn(warning),
  })
  const { output } = await build.generate({
    preserveModules: true,
    preserveModulesRoot: root,
    comments: false,
    // Bundlers and npm treat folders named node_modules in their own ways.
    entryFileNames: ({ name }) => `${name.replaceAll('node_modules', 'packages')}.js`,
  })
  await build.close()
  return output.filter(part => part.type === 'chunk')
}

const NODE_GLOBAL = /(?<![\w.])(process\.(?:env|std\w+|cwd|exit\w*|argv|platform)|import\.meta\.(?:dirname|resolve))/

/** Lists each use of Node in a bundle, such as `services/kit/src/durable.js imports node:fs`. */
export function findNodeImports(chunks: readonly OutputChunk[]): string[] {
  return chunks.flatMap(({ fileName, imports, dynamicImports, code }) => {
    const found = [...imports, ...dynamicImports].filter(id => isBuiltin(id)).map(id => `imports ${id}`)
    const [, global] = (!fileName.startsWith('packages/') && NODE_GLOBAL.exec(code)) || []
    if (global) found.push(`uses ${global}`)
    return found.map(what => `${importChain(chunks, fileName).join(' → ')} ${what}`)
  })
}

/** The shortest way from the entry to a file. */
function importChain(chunks: readonly OutputChunk[], target: string): string[] {
  const byName = new Map(chunks.map(chunk => [chunk.fileName, chunk]))
  const chains = new Map(chunks.filter(({ isEntry }) => isEntry).map(({ fileName }) => [fileName, [fileName]]))
  for (const [name, chain] of chains) {
    const { imports = [], dynamicImports = [] } = byName.get(name) ?? {}
    for (const next of [...imports, ...dynamicImports]) if (!chains.has(next)) chains.set(next, [...chain, next])
  }
  return chains.get(target) ?? [target]
}
