/** One thing that only the user knows. */
export interface Question<T> {
  /** The option that answers it. */
  flag: string
  text: string
  /** @throws NexusError for an answer that is of no use */
  read: (answer: string) => T
}

export interface Questions {
  /** The value of the option, else the user's answer. */
  ask<T>(given: string | undefined, question: Question<T>): Promise<T>
  close(): void
}
