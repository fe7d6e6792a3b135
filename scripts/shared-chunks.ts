/**
 * Chooses the files for the modules that several commands share. With one file for each set of users, a command would load 500 of them.
 * With one file for all, a small command would read the code of the large ones.
 *
 * So a module's file depends on the size of the smallest command that needs it, and on the entries of the SDK that need it. All that the
 * module imports is then in the same file or in that of a smaller command, and the SDK loads no module that it does not import.
 */
import { isBuiltin } from 'node:module'
import path from 'node:path'
import type { ChunkingContext, CodeSplittingGroup } from 'rolldown'

const COMMANDS = path.resolve('services/cli/src/commands.ts')
/** Commands share a file if their numbers of modules differ by less than about this factor. */
const SIZE_STEP = 1.3
/** A module with fewer users lies in a file of its smallest user alone, which most commands then never read. */
const MIN_USERS = 8

/** @param listEntries gives all entries, once the build has found them */
export function groupSharedModules(listEntries: () => string[], libraries: readonly string[]): CodeSplittingGroup {
  let names: Map<string, string> | undefined
  return {
    debugName: 'shared modules',
    includeDependenciesRecursively: false,
    name(id, graph) {
      names ??= nameChunks(graph, listEntries(), libraries)
      return names.get(id)
    },
  }
}

function nameChunks(graph: ChunkingContext, entries: readonly string[], libraries: readonly string[]) {
  const imports = new Map<string, readonly string[]>()
  function listImports(id: string): readonly string[] {
    const known = imports.get(id) ?? graph.getModuleInfo(id)?.importedIds ?? []
    imports.set(id, known)
    return known
  }
  function listNeeded(start: string): Set<string> {
    const needed = new Set([start])
    for (const id of needed) for (const next of listImports(id)) needed.add(next)
    return needed
  }
  const commands = graph.getModuleInfo(COMMANDS)?.dynamicallyImportedIds ?? []
  if (commands.length === 0) throw new Error(`${COMMANDS} imports no commands: adapt scripts/shared-chunks.ts`)
  const users = [...new Set([...entries, ...commands])]
    .map(start => ({ start, needed: listNeeded(start) }))
    .sort((a, b) => a.needed.size - b.needed.size)

  const bound = listBound(imports)
  const names = new Map<string, string>()
  for (const id of imports.keys()) {
    const [smallest, ...others] = users.filter(({ needed }) => needed.has(id))
    const inSdk = libraries.filter(library => users.some(({ start, needed }) => start === library && needed.has(id)))
    if (!smallest || bound.has(id) || entries.includes(id) || (others.length === 0 && inSdk.length === 0)) continue
    const size = Math.floor(Math.log(smallest.needed.size) / Math.log(SIZE_STEP))
    const part = others.length + 1 >= MIN_USERS ? size : `u${users.indexOf(smallest)}`
    names.set(id, ['shared', part, ...inSdk.map(library => path.basename(library, '.ts'))].join('-'))
  }
  return names
}

/** A package outside the bundle runs as soon as a file that imports it loads, and `node:sqlite` prints a warning then. */
const runsAtLoad = (id: string) =>
  id === 'node:sqlite' || !(isBuiltin(id) || path.isAbsolute(id) || id.startsWith('\0'))

/** Lists the modules that lead to such an import. They share no file with code that others need. */
function listBound(imports: ReadonlyMap<string, readonly string[]>): Set<string> {
  const bound = new Set([...imports.keys()].filter(runsAtLoad))
  for (const target of bound) for (const [id, imported] of imports) if (imported.includes(target)) bound.add(id)
  return bound
}
