/** Call no method in a transaction. Each throws the retryable `journal-unusable`. */
export interface Replica {
  /** Makes all changes durable. */
  flush(): void
  /** One step of deleting what is erased or outdated. @returns whether more is to do */
  compact(): boolean
  /** Compares the files with the book. @returns what could not be taken in, or null */
  check(): string | null
  close(): void
}
