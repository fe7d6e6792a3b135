/**
 * Writes the SDK's type declarations. It keeps only the declarations that an export refers to, so that a user's project needs neither
 * Node's types nor those of our dependencies. zod's declarations are copied; viem's come from the user's own viem.
 */
import { cpSync, globSync } from 'node:fs'
import path from 'node:path'
import ts from 'typescript'
import { packageOf, write } from './bundle.ts'

const { dirname, join, relative } = path.posix

/** The three first functions work without viem. Its types are then `any`. */
const OPTIONAL = '// @ts-ignore: viem is an optional peer dependency\n'
const ALL = '*'

/** A name that a file imports or exports from elsewhere. */
interface Link {
  specifier: string
  name: string
}

interface Declarations {
  source: ts.SourceFile
  declared: Map<string, ts.Statement[]>
  imports: Map<string, Link>
  /** `export { a as b } from '…'`; without `from`, the specifier is empty. */
  exports: Map<string, Link>
  stars: string[]
  problems: Map<string, string>
  /** The names that something refers to. */
  used: Set<string>
}

/** @param entries paths from the repository's root, which their declarations keep below `folder` */
export function writeDeclarations(entries: readonly string[], folder: string): void {
  const { emit, resolve } = openProgram(entries)
  const files = new Map<string, Declarations>()
  function open(file: string): Declarations {
    const found = files.get(file) ?? parse(file, emit(file))
    files.set(file, found)
    return found
  }

  function use(file: string, name: string): void {
    const { declared, imports, exports, stars, problems, used } = open(file)
    if (problems.has(name)) throw new Error(`the SDK needs the type of ${name}: ${problems.get(name)}`)
    if (used.has(name)) return
    used.add(name)
    const follow = ({ specifier, name }: Link) => {
      const target = specifier ? resolve(specifier, file) : file
      if (target) use(target, name)
    }
    if (name === ALL) for (const each of [...declared.keys(), ...exports.keys()]) use(file, each)
    const links = [imports.get(name), exports.get(name)].filter(link => link !== undefined)
    const statements = declared.get(name) ?? []
    if (links.length + statements.length === 0) links.push(...stars.map(specifier => ({ specifier, name })))
    for (const link of [...links, ...statements.flatMap(referencesIn)]) follow(link)
  }
  for (const entry of entries) use(entry, ALL)

  for (const [file, declarations] of files) {
    const place = (specifier: string) => {
      if (packageOf(specifier) === 'viem') return specifier
      const target = specifier === 'zod' ? 'zod/v4/classic/index.ts' : resolve(specifier, file)
      if (target) return `./${relative(dirname(file), target).replace(/\.ts$/, '.js')}`
      throw new Error(
        `a type of the SDK in ${file} needs "${specifier}", which users lack: declare the type without it`,
      )
    }
    write(join(folder, file.replace(/\.ts$/, '.d.ts')), print(declarations, place))
  }
  for (const file of globSync('v4/{classic,core,locales}/*.d.ts', { cwd: 'node_modules/zod' }))
    cpSync(join('node_modules/zod', file), join(folder, 'zod', file))
}

function openProgram(entries: readonly string[]) {
  const { config } = ts.readConfigFile('tsconfig.json', ts.sys.readFile)
  const options: ts.CompilerOptions = {
    ...ts.convertCompilerOptionsFromJson(config.compilerOptions, '.').options,
    types: ['node'],
    noEmit: false,
    noCheck: true,
    declaration: true,
    emitDeclarationOnly: true,
  }
  const cache = ts.createModuleResolutionCache(process.cwd(), name => name, options)
  function find(specifier: string, importer: string, mode: ts.ResolutionMode = ts.ModuleKind.ESNext) {
    const found = ts.resolveModuleName(specifier, path.resolve(importer), options, ts.sys, cache, undefined, mode)
    // npm links our packages into node_modules, where TypeScript would take them for libraries and emit nothing.
    if (found.resolvedModule && specifier.startsWith('@nexus/')) found.resolvedModule.isExternalLibraryImport = false
    return found
  }
  const host = ts.createCompilerHost(options)
  host.resolveModuleNameLiterals = (literals, importer, _, __, source) =>
    literals.map(literal => find(literal.text, importer, ts.getModeForUsageLocation(source, literal, options)))
  const program = ts.createProgram(
    entries.map(entry => path.resolve(entry)),
    options,
    host,
  )
  return {
    /** `problems` has the declarations whose type cannot be written, by name. They matter only if the SDK refers to them. */
    emit(file: string): { text: string; problems: Map<string, string> } {
      const source = program.getSourceFile(path.resolve(file))
      let text = ''
      const keep = (_: string, written: string) => {
        text = written
      }
      // The last argument is `forceDtsEmit`, which TypeScript's own types leave out.
      const { diagnostics }: ts.EmitResult = Reflect.apply(program.emit, program, [
        source,
        keep,
        undefined,
        true,
        undefined,
        true,
      ])
      if (!source || !text) throw new Error(`TypeScript wrote no declarations for ${file}`)
      const problems = diagnostics.flatMap(diagnostic => {
        const statement = source.statements.find(({ end }) => end > (diagnostic.start ?? 0))
        return (statement ? namesOf(statement) : []).map(name => [name, ts.formatDiagnostic(diagnostic, host)] as const)
      })
      return { text, problems: new Map(problems) }
    },
    /** The file of ours that an import leads to. */
    resolve(specifier: string, importer: string): string | undefined {
      const file = find(specifier, importer).resolvedModule?.resolvedFileName
      const inside = file && path.relative('.', file).replaceAll(path.sep, '/')
      return inside && !inside.includes('node_modules/') ? inside : undefined
    },
  }
}

function parse(file: string, { text, problems }: { text: string; problems: Map<string, string> }): Declarations {
  const source = ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true)
  const found: Declarations = {
    source,
    declared: new Map(),
    imports: new Map(),
    exports: new Map(),
    stars: [],
    problems,
    used: new Set(),
  }
  for (const statement of source.statements) {
    if (!ts.isImportDeclaration(statement) && !ts.isExportDeclaration(statement)) {
      for (const name of namesOf(statement)) found.declared.set(name, [...(found.declared.get(name) ?? []), statement])
      continue
    }
    const specifier = statement.moduleSpecifier?.getText().slice(1, -1) ?? ''
    const [bindings, links] = ts.isImportDeclaration(statement)
      ? [statement.importClause?.namedBindings, found.imports]
      : [statement.exportClause, found.exports]
    if (!bindings) {
      if (links === found.exports) found.stars.push(specifier)
    } else if ('elements' in bindings)
      for (const { name, propertyName = name } of bindings.elements)
        links.set(name.text, { specifier, name: propertyName.text })
    else links.set(bindings.name.text, { specifier, name: ALL })
  }
  return found
}

function namesOf(statement: ts.Statement): string[] {
  if (ts.isVariableStatement(statement)) return statement.declarationList.declarations.map(({ name }) => name.getText())
  const name = ts.getNameOfDeclaration(statement as ts.DeclarationStatement) // a declaration file has no other statements
  return name ? [name.getText()] : []
}

const firstName = (node: ts.Node): string => node.getText().split('.')[0] ?? ''

function referencesIn(node: ts.Node): Link[] {
  const links: Link[] = []
  const local = (name: ts.Node) => links.push({ specifier: '', name: firstName(name) })
  if (ts.isTypeReferenceNode(node)) local(node.typeName)
  if (ts.isTypeQueryNode(node)) local(node.exprName)
  if (ts.isExpressionWithTypeArguments(node) || ts.isComputedPropertyName(node)) local(node.expression)
  if (ts.isImportTypeNode(node))
    links.push({
      specifier: node.argument.getText().slice(1, -1),
      name: node.qualifier ? firstName(node.qualifier) : ALL,
    })
  node.forEachChild(child => void links.push(...referencesIn(child)))
  return links
}

function print({ source, imports, exports, stars, used }: Declarations, place: (specifier: string) => string): string {
  const marked = (line: string) => (/["']viem\b/.test(line) ? `${OPTIONAL}${line}` : line)
  const lines = (keyword: 'import' | 'export', links: Map<string, Link>) =>
    [...links]
      .filter(([local]) => used.has(local))
      .map(([local, { specifier, name }]) => {
        const what = name === ALL ? `* as ${local}` : `{ ${name === local ? name : `${name} as ${local}`} }`
        return marked(`${keyword} ${what}${specifier && ` from '${place(specifier)}'`};`)
      })
  const statements = source.statements
    .filter(statement => !ts.isImportDeclaration(statement) && !ts.isExportDeclaration(statement))
    .filter(statement => namesOf(statement).some(name => used.has(name)))
    .map(statement =>
      statement
        .getFullText()
        .trim()
        .replace(/^.*\bimport\(["'].*$/gm, line =>
          marked(line.replace(/\bimport\(["']([^"']+)["']\)/g, (_, specifier) => `import('${place(specifier)}')`)),
        ),
    )
  const all = stars.map(specifier => `export * from '${place(specifier)}';`)
  return [...lines('import', imports), ...statements, ...lines('export', exports), ...all, 'export {};', ''].join('\n')
}
