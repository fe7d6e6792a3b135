import { readFileSync, realpathSync } from 'node:fs'
import module from 'node:module'
import { resolve } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'

const isInstalled = import.meta.url.includes('/node_modules/')
const hooked = new Set<string>()

/** Node warns that this function is experimental. The user's program did not call it, so only that warning is dropped. */
function stripTypes(code: string): string {
  const { emitWarning } = process
  process.emitWarning = (warning: string | Error, ...rest: unknown[]) => {
    if (!`${warning}`.startsWith('stripTypeScriptTypes ')) Reflect.apply(emitWarning, process, [warning, ...rest])
  }
  try {
    return module.stripTypeScriptTypes(code)
  } finally {
    process.emitWarning = emitWarning
  }
}

/**
 * Models and parsers are TypeScript, and feeds name the hash of that text. Node runs no TypeScript below node_modules, so an installed
 * package removes the types itself. Lines and columns stay where they are. The hook leaves the files of the user's program alone.
 */
function stripTypesBelow(codeDir: string): void {
  const folder = `${pathToFileURL(realpathSync(codeDir)).href}/`
  if (hooked.has(folder)) return
  hooked.add(folder)
  module.registerHooks({
    load(url, context, next) {
      if (!url.startsWith(folder) || !url.endsWith('.ts')) return next(url, context)
      const source = stripTypes(readFileSync(fileURLToPath(url), 'utf8'))
      return { format: 'module', source, shortCircuit: true }
    },
  })
}

/** Imports a model or a parser, by its path below `codeDir`. */
export async function importCode<T>(codeDir: string, path: string): Promise<T> {
  if (isInstalled) stripTypesBelow(codeDir)
  return (await import(pathToFileURL(resolve(codeDir, path)).href)) as T
}
