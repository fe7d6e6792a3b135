import { existsSync, globSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { Compilation } from '@nexus/chain/compiler'
import { type ReleasedContract, releasedContracts } from '@nexus/deploy/network/released-code'
import { type Abi, bytesToHex, type Hex, hexToBytes, sha256, toFunctionSelector } from 'viem'

const LIST = path.resolve(import.meta.dirname, '../../deploy/network/released-code.json')

interface Artifact {
  contractName: string
  abi: Abi
  bytecode: Hex
}

type Layout = Pick<Compilation, 'runtimeAt' | 'runtimeBytes' | 'immutables'>

/** Adds the contracts of a release to the list that `nexus deploy verify` reads, unless the list has that release. */
export function recordContractCode(release: string, root: string): void {
  const before = releasedContracts()
  if (before.some(contract => contract.release === release)) return
  const compiler = path.join(root, 'services/chain/generated/compiler.json')
  const layouts: Record<string, Layout> = existsSync(compiler)
    ? JSON.parse(readFileSync(compiler, 'utf8')).contracts
    : {}
  const files = globSync('services/chain/{.,generated}/artifacts/*.json', { cwd: root }).sort()
  if (files.length === 0) throw new Error(`${root} has no compiled contracts in services/chain`)
  const artifacts = files.map((file): Artifact => JSON.parse(readFileSync(path.join(root, file), 'utf8')))
  const lines = new Set(before.map(contract => JSON.stringify(contract)))
  const add = (artifact: string, creation: Uint8Array, { runtimeAt, runtimeBytes, immutables }: Layout) => {
    const hash = sha256(creation.subarray(runtimeAt, runtimeAt + runtimeBytes))
    lines.add(JSON.stringify({ release, artifact, runtimeBytes, immutables, sha256: hash } satisfies ReleasedContract))
  }
  for (const { contractName, bytecode } of artifacts) {
    const creation = hexToBytes(bytecode)
    const layout = layouts[contractName] ?? layoutOf(creation)
    add(contractName, creation, layout)
    for (const child of childrenOf(creation, layout)) {
      const artifact = artifactOf(child, artifacts)
      if (artifact) add(artifact, child, layoutOf(child))
    }
  }
  writeFileSync(LIST, `[\n${[...lines].join(',\n')}\n]\n`)
}

/** Ends the code of each contract: the compiler's name, in CBOR. */
const METADATA = 'a164736f6c63'

/**
 * The creation code of the contracts that a constructor builds. It follows the parent's code and is compiled with the parent's settings,
 * so it can differ from the child's own artifact.
 */
function* childrenOf(creation: Uint8Array, layout: Layout): Generator<Uint8Array> {
  let rest = creation.subarray(layout.runtimeAt + layout.runtimeBytes)
  while (bytesToHex(rest).includes(METADATA)) {
    const { runtimeAt, runtimeBytes } = layoutOf(rest)
    yield rest.subarray(0, runtimeAt + runtimeBytes)
    rest = rest.subarray(runtimeAt + runtimeBytes)
  }
}

/** The artifact with the most functions that are all in this code. Some children have no artifact, and no manifest names them. */
function artifactOf(code: Uint8Array, artifacts: readonly Artifact[]): string | undefined {
  const hex = bytesToHex(code)
  const selectorsOf = ({ abi }: Artifact) =>
    abi.flatMap(item => (item.type === 'function' ? toFunctionSelector(item) : []))
  return artifacts
    .map(artifact => ({ name: artifact.contractName, selectors: selectorsOf(artifact) }))
    .filter(
      ({ selectors }) =>
        selectors.length > 0 && selectors.every(selector => hex.includes(selector.replace(/^0x(00)*/, ''))),
    )
    .sort((a, b) => b.selectors.length - a.selectors.length)[0]?.name
}

const NAMES: Record<number, string> = { 1: 'ADD', 57: 'CODECOPY', 82: 'MSTORE', 129: 'DUP2', 243: 'RETURN' }
const PUSH1 = 0x60
const PUSH32 = 0x7f
/** Pushes the length and the place of the code, copies it, writes each immutable into it, and returns it. */
const END = /(\d+)(?: DUP2| _)* (\d+)(?: DUP2| _)* CODECOPY((?: \d+| _| DUP2| ADD MSTORE| ADD)*) RETURN/
/** An immutable is duplicated for each of its places but the last. */
const IMMUTABLE = /(?: DUP2 DUP2 \d+ ADD MSTORE)* \d+ ADD MSTORE/g

/** Reads the layout from the last instructions of a constructor. The compiler's own report was kept neither for the first release nor for children. */
export function layoutOf(creation: Uint8Array): Layout {
  const words: string[] = []
  for (let at = 0; at < creation.length; at++) {
    const opcode = creation[at] ?? 0
    const pushed = opcode >= PUSH1 && opcode <= PUSH32 ? opcode - PUSH1 + 1 : 0
    const value = creation.subarray(at + 1, at + 1 + pushed).reduce((sum, byte) => sum * 256n + BigInt(byte), 0n)
    words.push(pushed > 0 ? `${value}` : (NAMES[opcode] ?? '_'))
    at += pushed
  }
  const [, length, place, writes] = END.exec(words.join(' ')) ?? []
  if (writes === undefined) throw new Error('the constructor does not end as expected')
  const immutables = (writes.match(IMMUTABLE) ?? []).map(one =>
    (one.match(/\b\d+\b/g) ?? []).map(Number).sort((a, b) => a - b),
  )
  return {
    runtimeAt: Number(place),
    runtimeBytes: Number(length),
    immutables: immutables.sort(([a = 0], [b = 0]) => a - b),
  }
}
