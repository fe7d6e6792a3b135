export type Row = Record<string, null | number | bigint | string | Uint8Array>

export type Value = null | number | bigint | string | Uint8Array

export interface Store {
  run(sql: string, ...values: Value[]): { changes: number }
  all<T = Row>(sql: string, ...values: Value[]): T[]
  get<T = Row>(sql: string, ...values: Value[]): T | undefined
  /** All of it or nothing, durable when it returns. A nested call becomes durable with the outermost. */
  atomically<T>(work: () => T): T
  /** Takes a piece of work that no other process has, until the store is closed. @returns false if another one has it */
  claim(work: string): boolean
  close(): void
}
