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
  /** Exports, and whether browsers have them too. */
  exports: { name: string; kind: 'type' | 'function' | 'value'; isInBrowser: boolean }[]
}

export const listEntries = (root: string): string[] =>
  Object.keys(JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8')).exports)

export const listContracts = (dist: string): string[] =>
  ['abis', 'typechain'].flatMap(
    entry => readFileSync(path.join(dist, entry, 'index.js'), 'utf8').match(/(?<=^export const )\w+/gm) ?? [],
  )

/** @param root a checkout whose `dist` is built */
export function recordSdk(release: Release, root: string): void {
  const types = path.join(root, 'dist/types')
  const declarations = readFiles(types, name => !name.startsWith('zod/'))
  for (const [name, text] of Object.entries(declarations))
    declarations[name] = text
      .replace(/'[./]+zod\/v4\/classic\/index\.js'/g, "'zod'")
      .replace(/^ *\/\*\*[\s\S]*?\*\/\n/gm, '')
  const entries = ['index', 'actions'].map(name => path.join(types, `services/lib/src/${name}.d.ts`))
  const program = ts.createProgram(entries, { module: ts.ModuleKind.NodeNext, types: [] })
  const checker = program.getTypeChecker()
  const [inNode = [], inBrowser = []] = entries.map(entry => {
    const source = program.getSourceFile(entry)
    const module = source && checker.getSymbolAtLocation(source)
    if (!module) throw new Error(`${entry} is missing: run npm pack there`)
    return checker.getExportsOfModule(module)
  })
  const exports = inNode.map((symbol): Sdk['exports'][number] => {
    const { flags } = symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol
    const kind = flags & ts.SymbolFlags.Function ? 'function' : flags & ts.SymbolFlags.Value ? 'value' : 'type'
    return { name: symbol.name, kind, isInBrowser: inBrowser.some(({ name }) => name === symbol.name) }
  })
  writeRecord(release, 'sdk', {
    entries: listEntries(root),
    contracts: listContracts(path.join(root, 'dist')),
    declarations,
    exports,
  } satisfies Sdk)
}
