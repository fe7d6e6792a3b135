/**
 * What each package exports: its public paths, and the internal modules that another package imports. Tests, scripts and the package itself
 * add none. Old paths, which services/compat/map.json lists, lead to generated re-exports.
 */
import { existsSync, globSync, readFileSync } from 'node:fs'
import path from 'node:path'

interface Manifest {
  name: string
  workspaces?: string[]
  exports?: Record<string, string>
}

interface Package {
  folder: string
  manifest: Manifest
}

export interface ExportLists {
  /** By file, the manifests whose list must change. */
  manifests: Map<string, Manifest>
  problems: string[]
}

const SOURCES = '{dapp,deploy,scripts,services,subgraph/scripts,test}/**/*.{ts,tsx,mjs}'
const IMPORT = /(?:\bfrom|\bimport|\b(?:import|resolve)\()\s*'(@nexus\/[\w./-]+)'/g
const OFFERED = /(?<=[`'])@nexus\/[\w-]+\/[\w./-]+(?=[`'])/g

/** The import paths that later releases must keep: those that a release has recorded, and those that the SDK's reference or a how-to offers. */
export function listPublicPaths(root: string): Set<string> {
  const readAll = (pattern: string) =>
    globSync(pattern, { cwd: root }).map(file => readFileSync(path.join(root, file), 'utf8'))
  const released = readAll('test/releases/*/surface/modules.json').flatMap(text => Object.keys(JSON.parse(text)))
  const offered = readAll('docs/{how-to/*,reference/sdk}.md').flatMap(text => text.match(OFFERED) ?? [])
  return new Set([...released.filter(name => !name.includes(' ')), ...offered])
}

export function planExportLists(root: string): ExportLists {
  const glob = (patterns: string | string[]) =>
    globSync(patterns, { cwd: root, exclude: ['**/node_modules', '**/dist'] }).map(file =>
      file.replaceAll(path.sep, '/'),
    )
  const read = (file: string) => readFileSync(path.join(root, file), 'utf8')
  const readJson = <T>(file: string): T => JSON.parse(read(file))

  const old = readJson<{ packages: object; paths: object }>('services/compat/map.json')
  const { workspaces = [] } = readJson<Manifest>('package.json')
  const packages = glob(workspaces.map(folder => `${folder}/package.json`))
    .map((file): Package => ({ folder: path.posix.dirname(file), manifest: readJson(file) }))
    .filter(({ manifest }) => manifest.exports && !(manifest.name in old.packages))
  const isOf = ({ manifest }: Package, specifier: string) => specifier.startsWith(`${manifest.name}/`)

  /** Some code picks an ABI by the contract's name. */
  const abis = glob('services/chain/generated/abi/*.ts').map(file => `@nexus/chain/abi/${path.parse(file).name}`)
  const imports = glob(SOURCES).flatMap(file => {
    const importer = packages.find(({ folder }) => file.startsWith(`${folder}/`))
    return [...read(file).matchAll(IMPORT)].map(([, specifier = '']) => ({ file, importer, specifier }))
  })
  const needed = imports.flatMap(({ importer, specifier }) => (importer && !isOf(importer, specifier) ? specifier : []))
  const exported = new Set([...listPublicPaths(root), ...abis, ...needed].sort())

  function findModule({ folder, manifest }: Package, specifier: string): string | undefined {
    const subpath = specifier.slice(manifest.name.length + 1)
    const stems = [`./src/${subpath}`, `./generated/${subpath}`, `./scripts/${subpath}`, `./${subpath}`]
    const candidates = [...stems.map(stem => `${stem}.ts`), `./src/${subpath}.mjs`, `./${subpath}`]
    return candidates.find(file => existsSync(path.join(root, folder, file)))
  }

  const lists: ExportLists = { manifests: new Map(), problems: [] }
  for (const one of packages) {
    const { folder, manifest } = one
    const isOwn = (specifier: string) => isOf(one, specifier) && !(specifier in old.paths)
    const exports: Record<string, string> = {}
    for (const specifier of [...exported].filter(isOwn)) {
      const target = findModule(one, specifier)
      if (target) exports[`.${specifier.slice(manifest.name.length)}`] = target
      else
        lists.problems.push(`${specifier} leads to no file: correct the import, or add it to services/compat/map.json`)
    }
    if (Object.keys(old.paths).some(specifier => isOf(one, specifier))) exports['./*'] = './.compat/*.ts'
    if (JSON.stringify(exports) !== JSON.stringify(manifest.exports))
      lists.manifests.set(`${folder}/package.json`, { ...manifest, exports })

    for (const { file, specifier } of imports) {
      if (!isOwn(specifier) || exported.has(specifier)) continue
      const target = findModule(one, specifier)
      if (!target) continue // a test's invented source, or a mistake that the type check finds
      const relative = path.posix.relative(path.posix.dirname(file), path.posix.join(folder, target))
      lists.problems.push(
        `${file} imports ${specifier}, which is not exported because no other package needs it: import it by its file, '${relative.replace(/^(?!\.\.\/)/, './')}'`,
      )
    }
  }
  return lists
}
