/** Finds, in the compiler's syntax trees, the functions that look at their caller or check a signature. No others can turn a stranger away. */
import { globSync, readFileSync } from 'node:fs'
import { contracts } from '@nexus/chain/contracts'

/** The fields of solc's nodes that are read here. */
interface Node {
  id: number
  nodeType: string
  name?: string
  kind?: string
  visibility?: string
  stateMutability?: string
  virtual?: boolean
  memberName?: string
  referencedDeclaration?: number
  expression?: Node
  body?: Node
  nodes?: Node[]
  modifiers?: Node[]
  linearizedBaseContracts?: number[]
  functionSelector?: string
}

const SIGNATURE_CHECKS = /^(ecrecover|isValidSignature|isValidSignatureNow|requireSigned|verify)$/
const read = (file: string) => JSON.parse(readFileSync(file, 'utf8'))

/** What an event says of the caller keeps nobody out. */
function* walk(value: unknown): Generator<Node> {
  if (typeof value !== 'object' || value === null) return
  const node = value as Node // a list, or another object, has no nodeType
  if (node.nodeType === 'EmitStatement') return
  if (node.nodeType) yield node
  for (const inner of Object.values(value)) yield* walk(inner)
}

/** The contracts, functions and modifiers of one compilation, by ID. */
function readDeclarations(buildInfoId: string): Map<number, Node> {
  const { sources } = read(`artifacts/build-info/${buildInfoId}.output.json`).output
  const units = Object.values<{ ast: Node }>(sources).flatMap(({ ast }) => ast.nodes ?? [])
  return new Map(units.flatMap(unit => [unit, ...(unit.nodes ?? [])]).map(node => [node.id, node]))
}

function listAsking(declarations: Map<number, Node>, name: string): string[] {
  const contract = [...declarations.values()].find(one => one.nodeType === 'ContractDefinition' && one.name === name)
  const members = (contract?.linearizedBaseContracts ?? []).flatMap(id => declarations.get(id)?.nodes ?? [])
  function asksWho(start: Node): boolean {
    const reached = new Set([start])
    for (const { body, modifiers } of reached)
      for (const node of walk([body, modifiers])) {
        if (node.memberName === 'sender' && node.expression?.name === 'msg') return true
        if (SIGNATURE_CHECKS.test(node.memberName ?? node.name ?? '')) return true
        const called = declarations.get(node.referencedDeclaration ?? -1)
        if (!called) continue
        // A call of a virtual function can reach each override.
        const isOwn = called.virtual && members.includes(called)
        for (const one of isOwn ? members.filter(member => member.name === called.name) : [called]) reached.add(one)
      }
    return false
  }
  const entries = members.filter(
    ({ nodeType, kind, body, visibility = '' }) =>
      nodeType === 'FunctionDefinition' && kind !== 'constructor' && body && /external|public/.test(visibility),
  )
  // The most derived contract comes first.
  const outermost = entries.filter(
    (one, n) => entries.findIndex(it => it.functionSelector === one.functionSelector) === n,
  )
  if (!contract) throw new Error(`the compilation has no contract ${name}`)
  return [
    ...new Set(
      outermost
        .filter(one => /payable/.test(one.stateMutability ?? '') && asksWho(one))
        .map(one => one.name || (one.kind ?? '')),
    ),
  ].sort()
}

/** For each of today's contracts. The frozen ones never change. */
export function findAskingFunctions(): Map<string, string[]> {
  const compilations = new Map<string, Map<number, Node>>()
  const found = new Map<string, string[]>()
  for (const [name, contract] of Object.entries(contracts)) {
    if ('frozen' in contract || !contract.folder.startsWith('contracts/')) continue
    const [file] = globSync(`artifacts/${contract.folder}/*.sol/${name}.json`)
    if (!file) throw new Error(`${name} is not compiled: run \`npm run build\``)
    const { buildInfoId } = read(file)
    const declarations = compilations.get(buildInfoId) ?? readDeclarations(buildInfoId)
    compilations.set(buildInfoId, declarations)
    found.set(name, listAsking(declarations, name))
  }
  return found
}
