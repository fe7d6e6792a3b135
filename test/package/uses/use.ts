/** A user of the installed command, in an empty folder. */
export interface User {
  at(...names: string[]): string
  /** Writes a private file. An object becomes JSON. */
  write(name: string, content: string | Uint8Array | object): void
  read(name: string): string
  /** Sets fields of a JSON file. */
  edit(name: string, fields: object): void
  /** Runs `nexus`, which must end with status 0. Quotes keep spaces in a word. @returns what it printed */
  nexus(line: string): Promise<string>
  /** Starts `nexus`, or another program of the package. It is stopped after the test. */
  start(line: string, program?: string): void
  /** Asks until there is an answer. Fails with the output of a started process that ends before. */
  until<T>(what: string, ask: () => Promise<T | undefined>): Promise<T>
  /** Runs after the test, in reverse order. */
  defer(stop: () => unknown): void
  command: string
  env: Record<string, string>
}

/** A task that needs some parts of the package: other packages by name, its own threads and programs by path. */
export interface Use {
  title: string
  /** The test checks that Node loads each of them. */
  loads: readonly string[]
  /** Parts that no trace shows: data, native programs, and the sandbox, which gets no environment. The task's result shows them. */
  reads?: readonly string[]
  /** Why it cannot run on this machine. */
  skipReason?: string | undefined
  run(user: User): Promise<void>
}
