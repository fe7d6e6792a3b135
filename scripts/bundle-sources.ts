/**
 * Bundles our own code for Node, which spends more time on finding and linking a small module than on running it. A command has hundreds.
 *
 * All code lies in one folder. A module in it runs only when something imports it, and a comment above it names its source. It sees that
 * source's address in `import.meta`, so it finds its data files and workers as in a checkout. A file that somebody imports or starts by its
 * path keeps that path, and leads into the folder.
 */
import { readFileSync } from 'node:fs'
import { createRequire, stripTypeScriptTypes } from 'node:module'
import path from 'node:path'
import { type Plugin, rolldown } from 'rolldown'
import { packageOf, write } from './bundle.ts'
import { groupSharedModules } from './shared-chunks.ts'

const { dirname, join, relative } = path.posix

const root = process.cwd()
const CODE = 'code'
/** It is copied into a folder of its own, so it cannot lead to another file. */
const SANDBOX = 'services/evidence/src/aep/sandbox.ts'
/** Most commands need these packages, so they go in with our code. Others stay in `node_modules`, and load only where they are imported. */
const INSIDE =
  /^(@noble\/(curves|hashes)|ajv|ajv-formats|canonicalize|commander|csv-parse|fflate|ox|p-limit|pino|viem|zod)$/

const toJs = (file: string) => file.replace(/\.ts$/, '.js')
/** `services/cli/src/main.ts` becomes `cli-main`. */
const nameOf = (file: string) => file.replace(/^services\/|src\/|\.ts$/g, '').replaceAll('/', '-')

export interface SourceBundle {
  /** The sources that are started or imported by their path. Those that a source names in `import.meta.resolve` are added. */
  programs: readonly string[]
  /** The entries of the SDK. */
  libraries: readonly string[]
  folder: string
  /** Hears of each import of another's package. @returns the name under which `node_modules` has it */
  onPackage(specifier: string, importer: string): string
}

export async function bundleSources({ programs, libraries, folder, onPackage }: SourceBundle): Promise<void> {
  const entries = new Set([...programs, ...libraries])
  const build = await rolldown({
    input: Object.fromEntries([...entries].map(file => [nameOf(file), join(root, file)])),
    platform: 'node',
    preserveEntrySignatures: 'strict',
    plugins: [choosePackages(onPackage), keepAddresses(entries), noResolveHook, httpWithoutWebSockets, abisAsText],
    onwarn: (warning, warn) => warning.code !== 'INEFFECTIVE_DYNAMIC_IMPORT' && warn(warning),
  })
  const inRoot = (files: Iterable<string>) => [...files].map(file => join(root, file))
  await build.write({
    dir: join(folder, CODE),
    comments: { legal: true, annotation: false, jsdoc: false },
    strictExecutionOrder: true,
    codeSplitting: { groups: [groupSharedModules(() => inRoot(entries), inRoot(libraries))] },
  })
  await build.close()
  for (const file of entries)
    write(join(folder, toJs(file)), `export * from '${relative(dirname(file), CODE)}/${nameOf(file)}.js'\n`)
  write(join(folder, toJs(SANDBOX)), stripTypeScriptTypes(readFileSync(SANDBOX, 'utf8')))
}

const choosePackages = (onPackage: SourceBundle['onPackage']): Plugin => ({
  name: 'choose-packages',
  resolveId: {
    filter: { id: { include: /^[@a-z]/, exclude: /^(@nexus\/|node:)/ } },
    handler(specifier, importer = '') {
      const file = relative(root, importer)
      if (file.includes('node_modules/')) return null
      const id = onPackage(specifier, file)
      return INSIDE.test(packageOf(specifier)) ? null : { id, external: true }
    },
  },
})

/** @param entries gets each source that another one starts as a thread or a process */
const keepAddresses = (entries: Set<string>): Plugin => ({
  name: 'keep-addresses',
  transform: {
    filter: { code: 'import.meta.' },
    handler(code, id) {
      if (id.startsWith('\0') || relative(root, id).includes('node_modules/')) return null
      const urlOf = (file: string) => `new URL(${JSON.stringify(`../${toJs(relative(root, file))}`)}, import.meta.url)`
      const pathOf = (file: string) => `process.getBuiltinModule('node:url').fileURLToPath(${urlOf(file)})`
      const own: Record<string, string> = {
        url: `${urlOf(id)}.href`,
        filename: pathOf(id),
        dirname: pathOf(dirname(id)),
      }
      return code.replace(/\bimport\.meta\.(?:resolve\('([^']+)'\)|(\w+))/g, (text, specifier?: string, field = '') => {
        if (!specifier) return own[field] ?? this.error(`${id}: the package cannot have ${text} in this form`)
        const target = createRequire(id).resolve(specifier)
        const file = relative(root, target)
        if (file !== SANDBOX && !entries.has(file)) {
          entries.add(file)
          this.emitFile({ type: 'chunk', id: target, fileName: `${nameOf(file)}.js` })
        }
        return `${urlOf(target)}.href`
      })
    },
  },
})

/** Only a checkout needs that hook. */
const noResolveHook: Plugin = {
  name: 'no-resolve-hook',
  load: { filter: { id: /\/runtime\/src\/built-packages\.ts$/ }, handler: () => 'export {}' },
}

/** An `import` reads every export of `node:http`, and its `WebSocket` loads a whole HTTP client: a tenth of a command's start. */
const httpWithoutWebSockets: Plugin = {
  name: 'http-without-web-sockets',
  resolveId: {
    filter: { id: /^node:http$/ },
    handler: (_, __, { kind }) => (kind === 'import-statement' ? '\0http' : null),
  },
  load: {
    filter: { id: /^\0http$/ },
    handler() {
      const fields = Object.entries(Object.getOwnPropertyDescriptors(process.getBuiltinModule('node:http')))
      const names = fields.filter(([, field]) => 'value' in field).map(([name]) => name)
      return `const http = process.getBuiltinModule('node:http')\nexport default http\nexport const { ${names} } = http`
    },
  },
}

/** As JSON, an ABI takes half the room of its code, and nothing to compile. */
const abisAsText: Plugin = {
  name: 'abis-as-text',
  transform: {
    filter: { id: /\/chain\/generated\/abi\// },
    handler: code =>
      code.replace(/= (\[\n.*?\n\]) as const/gs, (_, abi: string) => {
        const json = JSON.stringify(JSON.parse(abi.replace(/,\n\]$/, ']')))
        return `= /* @__PURE__ */ JSON.parse(${JSON.stringify(json)})`
      }),
  },
}
