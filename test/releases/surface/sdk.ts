import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import ts from 'typescript'
import { writeContractTypes } from '../../../scripts/contract-types.ts'
import { type Listing, needs } from './listing.ts'

/** These are the modules behind the import paths that the manual offers. A name is listed under the first path that has it. */
const ENTRIES = {
  nexus: 'services/lib/src/index.ts',
  'nexus/viem': 'services/lib/src/actions.ts',
  'nexus/testing': 'services/lib/src/testing.ts',
  'nexus/payments': 'services/lib/src/payments.ts',
  '@nexus/payments/provider': fileURLToPath(import.meta.resolve('@nexus/payments/provider')),
}

/** A type without a public name is followed through this many fields and results. */
const MAX_DEPTH = 3

/**
 * Lists the entries of the npm package, their exports, and the types of these. A type that no entry exports is listed by its fields,
 * and never by its name or file, which may change freely.
 */
export function listSdk(root: string): Listing {
  const files = Object.values(ENTRIES).map(file => path.resolve(root, file))
  const { compilerOptions } = JSON.parse(readFileSync(path.join(root, 'tsconfig.json'), 'utf8'))
  const program = ts.createProgram(files, ts.convertCompilerOptionsFromJson(compilerOptions, root).options)
  const checker = program.getTypeChecker()

  const exported = new Map<ts.Symbol, Map<string, string[]>>()
  for (const [entry, file] of Object.entries(ENTRIES)) {
    const source = program.getSourceFile(path.resolve(root, file))
    const module = source && checker.getSymbolAtLocation(source)
    if (!module) throw new Error(`${file} is no module: name the module of "${entry}" in ${import.meta.filename}`)
    for (const one of checker.getExportsOfModule(module)) {
      const symbol = one.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(one) : one
      const names = exported.get(symbol) ?? new Map<string, string[]>()
      exported.set(symbol, names.set(one.name, [...(names.get(one.name) ?? []), entry]))
    }
  }
  const typeOf = (symbol: ts.Symbol) =>
    symbol.flags & ts.SymbolFlags.Type ? checker.getDeclaredTypeOfSymbol(symbol) : checker.getTypeOfSymbol(symbol)
  const all = [...exported]
    .flatMap(([symbol, names]) => [...names].map(([name, entries]) => ({ name, entries, symbol })))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
  const publicNames = new Map<ts.Type, string>()
  for (const { name, symbol } of all.filter(({ symbol }) => symbol.flags & ts.SymbolFlags.Type)) {
    const type = typeOf(symbol)
    // Of several names for one type, the name that declares it wins.
    const isPreferred = !publicNames.has(type) || symbol === (type.aliasSymbol ?? type.symbol)
    if (type.flags & ts.TypeFlags.StructuredType && isPreferred) publicNames.set(type, name)
  }

  const listing: Listing = new Map()
  const describe = createDescriber(checker, publicNames, listing)
  for (const { name, entries, symbol } of all) {
    const subject = `${entries[0]} ${name}`
    listing.set(subject, [...(listing.get(subject) ?? []), ...entries.slice(1).map(entry => `also in ${entry}`)])
    describe(typeOf(symbol), subject, /(Parameters|Options)$/.test(name))
  }
  listing.set('entries', Object.keys(JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8')).exports))
  for (const name of listContracts()) listing.set(name, [])
  return listing
}

function listContracts(): string[] {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-contracts-'))
  try {
    writeContractTypes(folder)
    return ['abis', 'typechain'].flatMap(entry => {
      const code = readFileSync(path.join(folder, entry, 'index.js'), 'utf8')
      return [...code.matchAll(/^export (?:const|\{) (\w+)/gm)].map(([, name]) => `nexus/${entry} ${name}`)
    })
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** Returns a function that adds a type to the listing. Of a type that callers give, it also lists which fields they must give. */
function createDescriber(checker: ts.TypeChecker, publicNames: ReadonlyMap<ts.Type, string>, listing: Listing) {
  const isOptional = ({ flags }: ts.Symbol) => (flags & ts.SymbolFlags.Optional) !== 0
  const isForeign = ({ declarations }: ts.Symbol) =>
    declarations?.every(node => node.getSourceFile().fileName.includes('/node_modules/')) ?? false
  /** A field such as `pool?: never` only tells the choices of a union apart. */
  const isForbidden = (field: ts.Symbol) =>
    (checker.getTypeOfSymbol(field).flags & (ts.TypeFlags.Undefined | ts.TypeFlags.Never)) !== 0
  const isObject = ({ flags }: ts.Type) => (flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection)) !== 0
  const isOwnObject = (type: ts.Type) =>
    isObject(type) && !checker.isArrayLikeType(type) && !type.getProperties().every(isForeign)
  const choicesOf = (type: ts.Type): ts.Type[] => (type.isUnion() ? type.types : [type])

  /** Names a type in a few words, and collects the choices that have more to list. */
  function summarise(type: ts.Type, inner: ts.Type[], isRoot = false, lists = 0): string {
    const present = choicesOf(type).filter(({ flags }) => !(flags & (ts.TypeFlags.Undefined | ts.TypeFlags.Null)))
    const name = isRoot ? undefined : (publicNames.get(type) ?? publicNames.get(type.getNonNullableType()))
    const words = choicesOf(type).map(choice => {
      if (name && present.includes(choice)) return name
      const own = isRoot && choice === type ? undefined : publicNames.get(choice)
      if (own) return own
      if (choice.flags & ts.TypeFlags.StringLike && !choice.isStringLiteral()) return 'string'
      if (isObject(choice) && checker.isArrayLikeType(choice)) {
        const item = choice.getNumberIndexType()
        return item && lists < MAX_DEPTH ? `[${summarise(item, inner, false, lists + 1)}]` : '[]'
      }
      inner.push(choice)
      if (choice.getCallSignatures().length > 0) return 'function'
      if (isObject(choice)) return 'object'
      if (choice.flags & ts.TypeFlags.Instantiable) return 'generic'
      return checker.typeToString(checker.getBaseTypeOfLiteralType(choice))
    })
    return [...new Set(words)].sort().join(' | ')
  }

  function expand(choices: readonly ts.Type[], subject: string, isGiven: boolean, depth: number): void {
    const promises = new Set(choices.flatMap(one => (one.isStringLiteral() ? JSON.stringify(one.value) : [])).sort())
    const add = (label: string, at: string, types: readonly ts.Type[], isGivenThere: boolean, next = depth + 1) => {
      const inner: ts.Type[] = []
      const words = new Set(types.map(type => summarise(type, inner)))
      promises.add(`${label} ${[...words].sort().join(' | ')}`)
      expand(inner, `${subject}${at}`, isGivenThere, next)
    }
    if (depth < MAX_DEPTH) {
      const objects = choices.filter(isOwnObject)
      const fields = Map.groupBy(
        objects
          .flatMap(type => type.getProperties())
          .filter(field => !isForeign(field) && !isForbidden(field) && !/^(__@|#)/.test(field.name)),
        ({ name }) => name,
      )
      const required: string[] = []
      for (const name of [...fields.keys()].sort()) {
        const same = fields.get(name) ?? []
        const isRequired = same.length === objects.length && !same.some(isOptional)
        if (isRequired) required.push(name)
        const types = same.map(field => checker.getTypeOfSymbol(field))
        const present = types.map((type, n) => (same[n] && isOptional(same[n]) ? withoutUndefined(type) : type))
        add(`${name}${isRequired ? '' : '?'}`, `.${name}`, present, isGiven)
      }
      if (isGiven && objects.length > 0) promises.add(needs(required))

      const calls = choices.flatMap(choice => choice.getCallSignatures())
      const count = Math.max(0, ...calls.map(({ parameters }) => parameters.length))
      for (let n = 0; n < count; n++) {
        const types = calls.flatMap(({ parameters }) => parameters[n] ?? []).map(one => checker.getTypeOfSymbol(one))
        add(`(${n + 1})`, `(${n + 1})`, types, !isGiven, isGiven ? depth + 1 : depth)
      }
      if (calls.length > 0) {
        promises.add(`needs ${Math.min(...calls.map(countRequired))} arguments`)
        const results = calls.map(call => checker.getAwaitedType(call.getReturnType()) ?? call.getReturnType())
        add('returns', '()', results, isGiven)
      }
    }
    if (promises.size > 0) listing.set(subject, [...new Set([...(listing.get(subject) ?? []), ...promises])])
  }

  const withoutUndefined = (type: ts.Type) =>
    choicesOf(type).some(({ flags }) => flags & ts.TypeFlags.Null) ? type : type.getNonNullableType()
  const countRequired = ({ parameters }: ts.Signature) =>
    parameters.filter(
      ({ valueDeclaration: node }) =>
        !(node && ts.isParameter(node) && (node.dotDotDotToken || checker.isOptionalParameter(node))),
    ).length

  return (type: ts.Type, subject: string, isGiven: boolean): void => {
    const inner: ts.Type[] = []
    listing.set(subject, [summarise(type, inner, true), ...(listing.get(subject) ?? [])])
    expand(inner, subject, isGiven, 0)
  }
}
