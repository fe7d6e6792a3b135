import { ExitCode, NexusError } from './errors.ts'
import { type Message, messageText, toMessage } from './message.ts'
import { printable } from './printable.ts'
import type { Advice, Remedy } from './remedies.ts'

type Details = Record<string, unknown>

/**
 * Says why an input or an action is refused, and what would help. `message` is the reason alone, in English. Each face adds its own
 * words for the remedies, and a page shows `reason` in the reader's language.
 */
export class Refusal extends NexusError {
  readonly reason: Message
  readonly remedies: readonly Remedy[]

  constructor(
    code: string,
    reason: Message | string,
    details: Details = {},
    options: { remedies?: readonly Remedy[]; exitCode?: ExitCode; cause?: unknown } = {},
  ) {
    const { remedies = [], exitCode = ExitCode.input, cause } = options
    super(exitCode, code, messageText(toMessage(reason)), { details, cause })
    this.reason = toMessage(reason)
    this.remedies = remedies
  }

  /** The line of the input that is refused, counted from 1, or null if the input has no lines. */
  get line(): number | null {
    return typeof this.details['line'] === 'number' ? this.details['line'] : null
  }

  /** Returns the same refusal with the place where it arose, such as `members.csv: `, before its reason. */
  within(place: string, details: Details = {}): Refusal {
    const { code, reason, remedies, exitCode } = this
    const placed = place ? `${place}${messageText(reason)}` : reason
    return new Refusal(code, placed, { ...details, ...this.details }, { remedies, exitCode, cause: this })
  }
}

/** The input or the account is wrong: exit 2. */
export const refusal = (code: string, reason: Message | string, details?: Details, remedies: readonly Remedy[] = []) =>
  new Refusal(code, reason, details, { remedies })

/** The same action will work later: exit 75. */
export const tooEarly = (code: string, reason: Message | string, details?: Details, remedies: readonly Remedy[] = []) =>
  new Refusal(code, reason, details, { remedies, exitCode: ExitCode.tryAgain })

/** Returns what an error says, with its remedies if it has some. */
export const adviceOf = (error: Error): Advice =>
  error instanceof Refusal && error.remedies.length > 0
    ? { reason: error.reason, remedies: error.remedies }
    : error.message

export const remediesOf = (error: unknown): readonly Remedy[] => (error instanceof Refusal ? error.remedies : [])

/** Returns an error with another text, such as one that names its file. It keeps its code, its exit status and its remedies. */
export const withText = (cause: NexusError, text: string, details: Details = cause.details): Refusal =>
  new Refusal(cause.code, text, details, { remedies: remediesOf(cause), exitCode: cause.exitCode, cause })

/** Shortens a stranger's text, so that a message can quote it. */
export const excerpt = (text: string): string => (text.length > 40 ? `${text.slice(0, 40)}…` : text)

/** Quotes the names of sheets or columns, which a stranger may have chosen. */
export const quoteNames = (names: readonly string[], separator = ', '): string =>
  names.map(name => `"${printable(excerpt(name))}"`).join(separator)
