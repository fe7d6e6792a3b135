import { globSync, readFileSync } from 'node:fs'
import path from 'node:path'
import ts from 'typescript'
import { fileOf } from './resolve.ts'

export interface Source {
  file: string
  text: string
}

/** The TypeScript files of the services and commands of a checkout. */
export const sourcesOf = (root: string): Source[] =>
  globSync('{deploy,services}/**/*.ts', { cwd: root, exclude: ['**/node_modules', '**/generated'] })
    .sort()
    .map(name => path.join(root, name))
    .map(file => ({ file, text: readFileSync(file, 'utf8') }))

/** As our formatter leaves them. Imports of types load nothing. */
const IMPORT = /^(?:import|export)\b(?! type\b)(?:[^'";]*?\bfrom)?\s*'([^']+)'|\bimport\('([^']+)'\)/gm

/** Node takes seconds to resolve all imports, and each server's walk asks again. */
const imports = new Map<string, string[]>()

/** The project's own modules that a file loads. */
export function importsOf(source: Source): string[] {
  const files = imports.get(source.file) ?? resolveImports(source)
  imports.set(source.file, files)
  return files
}

const resolveImports = ({ file, text }: Source): string[] =>
  [...text.matchAll(IMPORT)]
    .map(([, fixed, dynamic]) => fixed ?? dynamic ?? '')
    .filter(specifier => /^(\.|@nexus\/)/.test(specifier))
    .flatMap(specifier => fileOf(file, specifier) ?? [])

export const parse = ({ file, text }: Source): ts.SourceFile =>
  ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true)

/** All nodes of one kind below a node. */
export function nodesIn<T extends ts.Node>(parent: ts.Node, isWanted: (node: ts.Node) => node is T): T[] {
  const found: T[] = []
  const visit = (node: ts.Node): void => {
    if (isWanted(node)) found.push(node)
    ts.forEachChild(node, visit)
  }
  visit(parent)
  return found
}

/** The variables at the top level of a module, with their initializers. */
export const constantsOf = (module: ts.SourceFile): Map<string, ts.Expression> =>
  new Map(
    module.statements
      .filter(ts.isVariableStatement)
      .flatMap(({ declarationList }) => declarationList.declarations)
      .flatMap(({ name, initializer }) => (ts.isIdentifier(name) && initializer ? [[name.text, initializer]] : [])),
  )

/** The strings that an expression is or lists. It follows conditions, and the constants and calls of its module. */
export function stringsOf(node: ts.Node | undefined): string[] {
  if (!node) return []
  if (ts.isStringLiteralLike(node)) return [node.text]
  if (ts.isIdentifier(node)) return valuesOf(node).flatMap(stringsOf)
  if (ts.isConditionalExpression(node)) return [node.whenTrue, node.whenFalse].flatMap(stringsOf)
  if (ts.isArrayLiteralExpression(node)) return node.elements.flatMap(stringsOf)
  if (ts.isAsExpression(node) || ts.isParenthesizedExpression(node)) return stringsOf(node.expression)
  return []
}

/** The value of a constant, or what the module passes for a parameter. */
function valuesOf(name: ts.Identifier): ts.Expression[] {
  const module = name.getSourceFile()
  const isNamed = (parameter: ts.ParameterDeclaration) => parameter.name.getText() === name.text
  const owner = ts.findAncestor(name, node => ts.isFunctionLike(node) && node.parameters.some(isNamed))
  if (!owner || !ts.isFunctionLike(owner)) return [constantsOf(module).get(name.text) ?? []].flat()
  const called = (ts.isVariableDeclaration(owner.parent) ? owner.parent.name : owner.name)?.getText()
  return nodesIn(module, ts.isCallExpression)
    .filter(call => call.expression.getText() === called && !ts.findAncestor(call, node => node === owner))
    .flatMap(call => call.arguments[owner.parameters.findIndex(isNamed)] ?? [])
}
