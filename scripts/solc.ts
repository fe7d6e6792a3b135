/**
 * The WebAssembly build of the Solidity compiler, made faster. It makes each call that may throw through JavaScript, which takes most of its
 * time. Here those calls stay in WebAssembly. The output is the same: `scripts/build.ts --check` compares it.
 */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import { compileFunction } from 'node:vm'
import { assembleInvoke, INVOKE_NAME } from './solc-invoke.ts'

interface Table {
  readonly length: number
  get(index: number): unknown
  set(index: number, entry: unknown): void
  grow(count: number): void
}
interface Instance {
  exports: Record<string, unknown>
}

/** Node's types lack it. */
declare const WebAssembly: {
  Module: new (binary: Uint8Array) => object
  Instance: new (module: object, imports: object) => Instance
  Table: new (type: { element: 'anyfunc'; initial: number }) => Table
  JSTag: object
}

/** What Emscripten adds to its `Module`. */
interface Runtime {
  wasmBinary: Uint8Array
  stackSave(): number
  stackRestore(pointer: number): void
  _setThrew(hasThrown: number, value: number): void
}

const instantiate = (binary: Uint8Array, imports: object) =>
  new WebAssembly.Instance(new WebAssembly.Module(binary), imports)

const env = {
  // The compiler's own table does not exist yet when its imports are made.
  functions: new WebAssembly.Table({ element: 'anyfunc', initial: 0 }),
  stackSave: new WebAssembly.Table({ element: 'anyfunc', initial: 1 }),
  thrown: WebAssembly.JSTag,
  recover(error: unknown, stack: number): void {
    soljson.stackRestore(stack)
    if (typeof error !== 'number') throw error // an exception of C++ is a pointer
    soljson._setThrew(1, 0)
  },
}

/** Keeps `env.functions` equal to the compiler's table. */
function mirrorTable({ exports }: Instance): void {
  const table = Object.values(exports).find(one => one instanceof WebAssembly.Table)
  if (!table)
    throw new Error('this version of solc exports no table of functions: name solc/soljson.js in hardhat.config.ts')
  const copy = (index: number) => {
    env.functions.grow(table.length - env.functions.length)
    env.functions.set(index, table.get(index))
  }
  for (let index = 0; index < table.length; index++) copy(index)
  const set = table.set.bind(table)
  table.set = (index, entry) => {
    set(index, entry)
    copy(index)
  }
}

const hooks = {
  instantiateWasm(imports: Record<string, Record<string, unknown>>, receive: (instance: Instance) => void): object {
    for (const group of Object.values(imports))
      for (const [key, one] of Object.entries(group))
        if (typeof one === 'function' && INVOKE_NAME.test(one.name))
          group[key] = instantiate(assembleInvoke(one.name), { env }).exports['invoke']
    const instance = instantiate(soljson.wasmBinary, imports)
    mirrorTable(instance)
    receive(instance)
    return instance.exports
  },
  preInit: (): void => env.stackSave.set(0, soljson.stackSave),
}
const soljson = hooks as typeof hooks & Runtime // it has them before it calls a hook

const require = createRequire(import.meta.url)
const file = require.resolve('solc/soljson.js')
const load = compileFunction(readFileSync(file, 'utf8'), ['Module', 'require', '__dirname'], { filename: file })
load(soljson, require, path.dirname(file))

/** As npm's `solc`. */
export const solc: { compile(input: string, callbacks?: object): string; version(): string } =
  require('solc/wrapper.js')(soljson)

export default soljson
