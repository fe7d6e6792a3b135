import { createHash } from 'node:crypto'
import { type NexusError, tryAgainError } from '@nexus/kit/errors'
import { readLimited } from '@nexus/kit/read-file'
import type { Answer, Outgoing, Transport } from '@nexus/runtime/http/transport'

export interface AnswerFile {
  name: string
  bytes: Uint8Array
}

/** An answer that was left at the bank, and why. */
export interface Skipped {
  file: string
  problem: string
}

/** A payment that was left out of what the provider got, and why. The problem names nobody. */
export interface HeldPayment {
  payment: string
  problem: string
}

/** A bank or provider at the other end of a connection. Every method is safe to repeat. */
export interface Counterpart {
  /** Hands a file over, unless it is there already. @returns why it is refused, or null if the counterpart has it */
  give(name: string, bytes: Uint8Array, currency?: string): Promise<string | null>
  /** Only of one that pays any number in its own asset. @returns why it cannot pay this currency, or null if it knows no reason yet */
  checkCurrency?(currency: string): Promise<string | null>
  /** @param known names of answers that we have @param taken files that the counterpart has */
  answers(known: ReadonlySet<string>, taken: () => Iterable<Uint8Array>): AsyncIterable<AnswerFile>
  /** Whether it has ever accepted a payment, if it can say so expressly. @throws NexusError if the answer is not clear */
  knows?(payment: string): Promise<boolean>
  /** Why the account may not be the provider's, or null if it is. Only of one that answers any account's token. @throws NexusError */
  findAccountDoubt?(): Promise<string | null>
  /** What the last look for answers left there. */
  skipped?(): Skipped[]
  /** Whether `give` may get a file that has closed or returned payments, because it sends only the others. */
  sendsRest?(bytes: Uint8Array): boolean
  /** The held payments that `give` and `answers` have come across since it was last called. */
  takeHeld?(): HeldPayment[]
  /** Reports can change under their old names, and must be fetched again. */
  rewrites?: true
  /** The balance of the account; null if the counterpart does not say. */
  balance(): Promise<Balance | null>
  /** Why it could not pay somebody, or null. Banks are asked for names instead. @throws NexusError if the answer is not clear */
  problemOf?(payee: { to: string; bank: string }): Promise<string | null>
}

export interface Balance {
  /** In the currency's smallest unit. */
  units: bigint
  currency: string
}

/** Sends a request to the counterpart. Its URL, credentials and limits are added. */
export type Ask = (
  method: Outgoing['method'],
  route: string,
  more?: Pick<Outgoing, 'body' | 'contentType' | 'headers' | 'isReadOnly'>,
) => Promise<Answer>

const MAX_BYTES = 256 * 1024 * 1024

export const asker = (
  transport: Transport,
  { url, tokenFile }: { url: string; tokenFile?: string | undefined },
  timeoutMs: number,
): Ask => {
  const headers = tokenFile === undefined ? {} : { authorization: `Bearer ${readLimited(tokenFile).toString().trim()}` }
  return (method, route, more = {}) =>
    transport.request({
      ...{ method, url: `${url}${route}`, timeoutMs, mostBytes: MAX_BYTES, ...more },
      headers: { ...headers, ...more.headers },
    })
}

/** An answer that says neither yes nor no: nothing may follow from it. */
export const unclear = (what: string, status: number): NexusError =>
  tryAgainError('bank-unclear', `the bank answered ${status} when asked for ${what}: nothing is known, ask again`, {
    status,
  })

/** The problem of a payment that did not leave only because of another one. */
export const IN_WITHHELD_FILE = 'the file is withheld for another payment in it, which was decided or returned'

const MAX_NAMED = 20

/** Names held payments by their problems. @returns null if there are none */
export function describeHeldPayments(held: readonly HeldPayment[] = []): string | null {
  if (held.length === 0) return null
  const groups = [...Map.groupBy(held, ({ problem }) => problem)].map(([problem, group]) => {
    const named = group.slice(0, MAX_NAMED).map(({ payment }) => payment)
    return `${problem}: ${named.join(', ')}${group.length > MAX_NAMED ? ` and ${group.length - MAX_NAMED} more` : ''}`
  })
  return `${held.length === 1 ? '1 payment is' : `${held.length} payments are`} held, because ${groups.join('; ')}`
}

/** The ID by which a bank knows a file again: that of the message, or a hash of a spreadsheet. */
export function fileIdOf(bytes: Uint8Array): string {
  const start = Buffer.from(bytes.subarray(0, 4_096)).toString('latin1')
  const [, message] = /<(?:\w+:)?MsgId>([^<]{1,35})</.exec(start) ?? []
  return message ?? createHash('sha256').update(bytes).digest('hex').slice(0, 32)
}
