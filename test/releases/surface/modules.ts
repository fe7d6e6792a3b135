import { existsSync, globSync, readFileSync } from 'node:fs'
import path from 'node:path'
import ts from 'typescript'
import { listPublicPaths } from '../../../scripts/export-lists.ts'
import type { Fact, Facts } from './fact.ts'
import { fileOf, importerIn } from './resolve.ts'

interface Package {
  name: string
  workspaces?: string[]
  /** A package without them lets every file be imported, by its whole name. */
  exports?: Readonly<Record<string, string>>
}

const packageIn = (folder: string): Package => JSON.parse(readFileSync(path.join(folder, 'package.json'), 'utf8'))

/** The import paths that the record of a checkout promises. Up to the seventh release, these were all that its packages exported. */
export function pathsOf(root: string): string[] {
  if (!existsSync(path.join(root, 'test/releases/v7'))) return listExportedPaths(root)
  const isPublic = listPublicPaths(root)
  return listExportedPaths(root).filter(name => isPublic.has(name))
}

function listExportedPaths(root: string): string[] {
  const { workspaces = [] } = packageIn(root)
  const paths = new Set<string>()
  for (const manifest of globSync(
    workspaces.map(folder => `${folder}/package.json`),
    { cwd: root },
  ).sort()) {
    const folder = path.join(root, path.dirname(manifest))
    const { name, exports = { './*': './*' } } = packageIn(folder)
    for (const [from, to] of Object.entries(exports)) {
      const pattern = path.normalize(to)
      const [before = '', after = ''] = pattern.split('*')
      for (const file of globSync(pattern.replace('*', '**/*'), { cwd: folder, exclude: ['**/node_modules'] }).sort()) {
        if (from.includes('*') && !file.endsWith('.ts')) continue
        const star = file.slice(before.length, file.length - after.length)
        paths.add(path.posix.join(name, from.replace('*', star)))
      }
    }
  }
  return [...paths]
}

/**
 * Import paths, and what each exports: `@nexus/kit/errors`, `@nexus/kit/errors inputError`. Packages may move: Node resolves the paths.
 * Sources are read, not run or type-checked, which takes a second. Of functions and constructors it tells how many arguments they
 * need and take.
 */
export function modulesOf(root: string, paths: readonly string[] = pathsOf(root)): Facts {
  const read = new Map<string, Facts>()

  function exportsOf(file: string | undefined): Facts {
    const known = file === undefined ? {} : read.get(file)
    if (known || file === undefined) return known ?? {}
    const found: Record<string, Fact> = {}
    read.set(file, found) // before what it re-exports, which may lead back here
    const { statements } = ts.createSourceFile(file, readFileSync(file, 'utf8'), ts.ScriptTarget.Latest)
    const from = (specifier: ts.Expression | undefined): Facts =>
      specifier && ts.isStringLiteral(specifier) ? exportsOf(fileOf(file, specifier.text)) : found
    const local = (name: string): Fact | undefined => {
      const imported = findImport(statements, name)
      return imported && isOwnModule(imported.specifier) ? from(imported.specifier)[imported.name] : found[name]
    }
    // A value and its type may have one name: the value says more.
    for (const statement of statements)
      for (const [exported, fact] of exportedBy(statement, from, local))
        if (fact.is !== 'type' || !found[exported]) found[exported] = fact
    // A module's own names hide those of `export *`.
    for (const statement of statements.filter(ts.isExportDeclaration))
      if (!statement.exportClause)
        for (const [exported, fact] of Object.entries(from(statement.moduleSpecifier))) found[exported] ??= fact
    return found
  }

  return Object.fromEntries(
    paths.flatMap(name => {
      const file = fileOf(importerIn(root), name)
      if (file === undefined) return []
      const exported = Object.entries(exportsOf(file)).map(([exported, fact]) => [`${name} ${exported}`, fact])
      return [[name, { is: 'module' }], ...exported]
    }),
  )
}

type Exported = readonly [name: string, fact: Fact]

function findImport(statements: readonly ts.Statement[], local: string) {
  for (const { importClause, moduleSpecifier } of statements.filter(ts.isImportDeclaration)) {
    const bindings = importClause?.namedBindings
    const element = bindings && ts.isNamedImports(bindings) && bindings.elements.find(({ name }) => name.text === local)
    if (element) return { specifier: moduleSpecifier, name: (element.propertyName ?? element.name).text }
  }
  return undefined
}

function exportedBy(
  statement: ts.Statement,
  from: (specifier: ts.Expression) => Facts,
  local: (name: string) => Fact | undefined,
): Exported[] {
  if (ts.isExportDeclaration(statement)) {
    const { exportClause, moduleSpecifier } = statement
    if (!exportClause) return []
    if (!ts.isNamedExports(exportClause)) return [[exportClause.name.text, { is: 'value' }]]
    return exportClause.elements.flatMap(({ name, propertyName, isTypeOnly }): Exported[] => {
      const { text } = propertyName ?? name
      const fact = moduleSpecifier ? from(moduleSpecifier)[text] : local(text)
      if (!fact && isOwnModule(moduleSpecifier)) return []
      return [[name.text, fact ?? { is: statement.isTypeOnly || isTypeOnly ? 'type' : 'value' }]]
    })
  }
  if (ts.isExportAssignment(statement)) return [['default', factOf(statement.expression)]]
  const modifiers = ts.canHaveModifiers(statement) ? ts.getModifiers(statement) : undefined
  if (!modifiers?.some(({ kind }) => kind === ts.SyntaxKind.ExportKeyword)) return []
  if (ts.isVariableStatement(statement))
    return statement.declarationList.declarations.flatMap(({ name, initializer }): Exported[] =>
      // The records of the second and third release have an empty name for `export const { a, b } = …`.
      ts.isIdentifier(name)
        ? [[name.text, factOf(initializer)]]
        : ['', ...namesIn(name)].map(one => [one, { is: 'value' }]),
    )
  if (ts.isInterfaceDeclaration(statement))
    return [[statement.name.text, { is: 'type', ...(!statement.heritageClauses && fieldsOf(statement.members)) }]]
  if (ts.isTypeAliasDeclaration(statement))
    return [
      [
        statement.name.text,
        { is: 'type', ...(ts.isTypeLiteralNode(statement.type) && fieldsOf(statement.type.members)) },
      ],
    ]
  if (ts.isFunctionDeclaration(statement) || ts.isClassDeclaration(statement))
    return [[statement.name?.text ?? 'default', factOf(statement)]]
  return []
}

/** We read these modules whole, so a name that they lack is gone, though a re-export still lists it. */
const isOwnModule = (specifier: ts.Expression | undefined): boolean =>
  specifier !== undefined && ts.isStringLiteral(specifier) && /^(\.|@nexus\/)(?!.*\.json$)/.test(specifier.text)

const namesIn = (name: ts.BindingName): string[] =>
  ts.isIdentifier(name)
    ? [name.text]
    : name.elements.flatMap(one => (ts.isBindingElement(one) ? namesIn(one.name) : []))

/** Only of a type that is written out where it stands: of others we would have to look for them elsewhere. */
const fieldsOf = (members: ts.NodeArray<ts.TypeElement>): Pick<Fact, 'fields'> => ({
  fields: members.flatMap(({ name }) => (name && (ts.isIdentifier(name) || ts.isStringLiteral(name)) ? name.text : [])),
})

function factOf(node: ts.Node | undefined): Fact {
  if (node && ts.isClassDeclaration(node)) {
    const made = node.members.find(member => ts.isConstructorDeclaration(member))
    return { is: 'class', ...(made && taken(made.parameters)) }
  }
  if (node && (ts.isFunctionDeclaration(node) || ts.isArrowFunction(node) || ts.isFunctionExpression(node)))
    return { is: 'function', ...taken(node.parameters) }
  return { is: 'value' }
}

function taken(parameters: ts.NodeArray<ts.ParameterDeclaration>): Pick<Fact, 'least' | 'most'> {
  const least = parameters.findLastIndex(one => !one.questionToken && !one.initializer && !one.dotDotDotToken) + 1
  return { least, ...(parameters.some(one => one.dotDotDotToken) ? {} : { most: parameters.length }) }
}
