/** Emscripten's `invoke_*` functions as WebAssembly, in the binary format of its specification. */

const [I32, FUNCREF, EXTERNREF, FUNCTION_TYPE, NO_RESULT] = [0x7f, 0x70, 0x6f, 0x60, 0x40]
const [TRY, CATCH, END, CALL, CALL_INDIRECT] = [0x06, 0x07, 0x0b, 0x10, 0x11]
const [LOCAL_GET, LOCAL_SET, I32_CONST] = [0x20, 0x21, 0x41]
const HEADER = [0x00, 0x61, 0x73, 0x6d, 1, 0, 0, 0]
const SECTION = { types: 1, imports: 2, functions: 3, exports: 7, code: 10 }
const KIND = { function: 0, table: 1, tag: 4 }
// Indices, in the order in which the module declares them.
const TYPE = { invoke: 0, callee: 1, stackSave: 2, recover: 3, thrown: 4 }
const TABLE = { functions: 0, stackSave: 1 }
const FUNCTION = { recover: 0, invoke: 1 }

/** With so few arguments, every length below fits into one byte. */
export const INVOKE_NAME = /^invoke_[vi]i{0,20}$/

const vector = (items: readonly (number | number[])[]) => [items.length, ...items.flat()]
const section = (id: number, ...items: number[][]) => [id, ...vector(vector(items))]
const text = (name: string) => vector([...Buffer.from(name)])
const type = (inputs: number[], results: number[]) => [FUNCTION_TYPE, ...vector(inputs), ...vector(results)]
const imported = (name: string, ...description: number[]) => [...text('env'), ...text(name), ...description]

/**
 * A module whose export `invoke(index, ...args)` does this, where `thrown` is the tag of JavaScript's exceptions:
 *
 *     const stack = stackSave[0]()
 *     try { return functions[index](...args) } catch (error) { recover(error, stack); return 0 }
 *
 * @param name such as `invoke_vii`: no result, and two integers
 */
export function assembleInvoke(name: string): Uint8Array {
  const [result, ...letters] = name.slice('invoke_'.length)
  const inputs = letters.map(() => I32)
  const results = result === 'v' ? [] : [I32]
  const stack = inputs.length + 1
  const body = [
    vector([[1, I32]]),
    [I32_CONST, 0, CALL_INDIRECT, TYPE.stackSave, TABLE.stackSave, LOCAL_SET, stack],
    [TRY, results[0] ?? NO_RESULT],
    inputs.flatMap((_, n) => [LOCAL_GET, n + 1]),
    [LOCAL_GET, 0, CALL_INDIRECT, TYPE.callee, TABLE.functions],
    [CATCH, 0, LOCAL_GET, stack, CALL, FUNCTION.recover],
    results.flatMap(() => [I32_CONST, 0]),
    [END, END],
  ]
  return Uint8Array.from([
    ...HEADER,
    ...section(
      SECTION.types,
      type([I32, ...inputs], results),
      type(inputs, results),
      type([], [I32]),
      type([EXTERNREF, I32], []),
      type([EXTERNREF], []),
    ),
    ...section(
      SECTION.imports,
      imported('functions', KIND.table, FUNCREF, 0, 0),
      imported('stackSave', KIND.table, FUNCREF, 0, 1),
      imported('recover', KIND.function, TYPE.recover),
      imported('thrown', KIND.tag, 0, TYPE.thrown),
    ),
    ...section(SECTION.functions, [TYPE.invoke]),
    ...section(SECTION.exports, [...text('invoke'), KIND.function, FUNCTION.invoke]),
    ...section(SECTION.code, vector(body.flat())),
  ])
}
