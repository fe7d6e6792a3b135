/**
 * The WebAssembly build of the Solidity compiler, made faster. It looks up a function in its table for each call that may throw, which takes
 * almost half of its time. Here each function is looked up once. The output is the same: `scripts/build.ts --check` compares it.
 */
import { createRequire } from 'node:module'

interface Table {
  readonly length: number
  get(index: number): unknown
  set(index: number, entry: unknown): void
}

const soljson: { asm: Record<string, object> } = createRequire(import.meta.url)('solc/soljson.js')
const table = Object.values(soljson.asm).find((one): one is Table => `${one}` === '[object WebAssembly.Table]')
if (!table)
  throw new Error('this version of solc exports no table of functions: name solc/soljson.js in hardhat.config.ts')

const [get, set] = [table.get.bind(table), table.set.bind(table)]
const entries: unknown[] = Array.from({ length: table.length })
table.get = index => (entries[index] ??= get(index))
table.set = (index, entry) => {
  set(index, entry)
  entries[index] = entry
}

export default soljson
