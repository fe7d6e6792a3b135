import { readFileSync } from 'node:fs'
import { registerHooks, stripTypeScriptTypes } from 'node:module'
import { resolve } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'

const isInstalled = import.meta.url.includes('/node_modules/')

// Models and parsers are TypeScript, and feeds name the hash of that text. Node runs no TypeScript below node_modules, so an
// installed package removes the types itself. Lines and columns stay where they are.
if (isInstalled)
  registerHooks({
    load(url, context, next) {
      if (!url.endsWith('.ts')) return next(url, context)
      const source = stripTypeScriptTypes(readFileSync(fileURLToPath(url), 'utf8'))
      return { format: 'module', source, shortCircuit: true }
    },
  })

/** Imports a model or a parser, by its path below `codeDir`. */
export const importCode = async <T>(codeDir: string, path: string): Promise<T> =>
  (await import(pathToFileURL(resolve(codeDir, path)).href)) as T
