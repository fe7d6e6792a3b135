import { readFileSync } from 'node:fs'

/** How a contract was compiled, and where its creation code has the code that it deploys. */
export interface Compilation {
  /** Name of the source in the compiler's input. */
  source: string
  /** For how many calls the optimizer works. */
  runs: number
  viaIR: boolean
  /** The compiler of a frozen contract, once it differs from the shared one. */
  solc?: string
  runtimeAt: number
  runtimeBytes: number
  /** Places of each immutable in the deployed code. */
  immutables: readonly (readonly number[])[]
}

export interface Compiler {
  /** The settings that all share: the compiler's version with its commit, and its options. */
  shared: { solc: string; evmVersion: string; metadata: object }
  contracts: Record<string, Compilation>
}

/** Of every contract in `generated/artifacts`. */
export const readCompiler = (): Compiler =>
  JSON.parse(readFileSync(new URL('../generated/compiler.json', import.meta.url), 'utf8'))
