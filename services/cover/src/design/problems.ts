import { inputError, NexusError } from '@nexus/kit/errors'

/** Reads a value, or keeps what is wrong with it for the place where it stands; then it is null. */
export type ReadAt = <T>(path: readonly PropertyKey[], read: () => T) => T | null

export const refuse = (problem: string) => inputError('bad-design', problem)

/** Errors in a file, line by line. */
export class Problems {
  readonly #file: string
  readonly #found: { line: number; problem: string }[] = []

  constructor(file: string) {
    this.#file = file
  }

  add(line: number, problem: string): this {
    this.#found.push({ line, problem })
    return this
  }

  /** The value, or null if it cannot be read. */
  collect<T>(line: number, read: () => T): T | null {
    try {
      return read()
    } catch (error) {
      if (!(error instanceof NexusError)) throw error
      this.add(line, error.message)
      return null
    }
  }

  throwIfAny(): void {
    if (this.#found.length > 0) throw this.error()
  }

  error(): NexusError {
    const sorted = this.#found.toSorted((a, b) => a.line - b.line).map(one => `line ${one.line}: ${one.problem}`)
    const problems = [...new Set(sorted)] // many places can share one
    const [first] = problems
    const message = problems.length === 1 ? `${this.#file}, ${first}` : [`${this.#file}:`, ...problems].join('\n')
    return inputError('bad-design', message, { file: this.#file, problems })
  }
}
