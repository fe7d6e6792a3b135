/** The npm package's entries and types. */
import { readFileSync } from 'node:fs'
import path from 'node:path'
import ts from 'typescript'
import { readFiles } from './kept/record.ts'
import { type Files, writeRecord } from './kept/workplace.ts'
import type { Release } from './releases.ts'

export interface Sdk {
  entries: string[]
  /** The names in `nexus/abis` and `nexus/typechain`. */
  contracts: string[]
  declarations: Files
  /** Exports, and whether browsers have them too. `entry` is for those of `nexus/testing` and `nexus/payments`. */
  exports: { name: string; kind: 'type' | 'function' | 'value'; isInBrowser: boolean; entry?: string }[]
}

export const listEntries = (root: string): string[] =>
  Object.keys(JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8')).exports)

export const listContracts = (dist: string): string[] =>
  ['abis', 'typechain'].flatMap(
    entry => readFileSync(path.join(dist, entry, 'index.js'), 'utf8').match(/(?<=^export (?:const|\{) )\w+/gm) ?? [],
  )

/** @param root a checkout whose `dist` is built */
export function recordSdk(release: Release, root: string): void {
  const types = path.join(root, 'dist/types')
  const declarations = readFiles(types, name => !name.startsWith('zod/'))
  for (const [name, text] of Object.entries(declarations))
    declarations[name] = text
      .replace(/'[./]+zod\/v4\/classic\/index\.js'/g, "'zod'")
      .replace(/^ *\/\*\*[\s\S]*?\*\/\n/gm, '')
  const others = ['testing', 'payments'].filter(entry => listEntries(root).includes(`./${entry}`))
  const fileOf = (entry: string) => path.join(types, `services/lib/src/${entry}.d.ts`)
  const program = ts.createProgram(['index', 'actions', ...others].map(fileOf), {
    module: ts.ModuleKind.NodeNext,
    types: [],
  })
  const checker = program.getTypeChecker()
  const listExports = (entry: string) => {
    const source = program.getSourceFile(fileOf(entry))
    const module = source && checker.getSymbolAtLocation(source)
    if (!module) throw new Error(`${fileOf(entry)} is missing: run npm pack there`)
    return checker.getExportsOfModule(module).map(symbol => {
      const { flags } = symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol
      const kind = flags & ts.SymbolFlags.Function ? 'function' : flags & ts.SymbolFlags.Value ? 'value' : 'type'
      return { name: symbol.name, kind } as const
    })
  }
  const inBrowser = new Set(listExports('actions').map(({ name }) => name))
  const exports = [
    ...listExports('index').map(one => ({ ...one, isInBrowser: inBrowser.has(one.name) })),
    ...others.flatMap(entry => listExports(entry).map(one => ({ ...one, isInBrowser: false, entry }))),
  ]
  writeRecord(release, 'sdk', {
    entries: listEntries(root),
    contracts: listContracts(path.join(root, 'dist')),
    declarations,
    exports,
  } satisfies Sdk)
}
