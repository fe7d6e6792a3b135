/** A payment file that was taken. */
export interface Taken {
  /** By which a copy is recognised. */
  message: string
  orders: readonly { account: string }[]
}

export interface AnswerFile {
  name: string
  text(): string
}

/** The files that a practice bank, or a practice provider of mobile money, takes, and its answers. */
export interface Institution<T extends Taken> {
  /** Of payment files. */
  ending: 'xml' | 'csv'
  /** @throws if this is no payment file */
  read(bytes: Uint8Array): T
  /** Every file that was written by a day. It follows from what came, so one that was stopped writes the same ones. */
  answersUntil(today: number, received: readonly (T & { day: number })[]): AnswerFile[]
  /** The balance of the customer's account, as `GET /balance` gives it; null before the first file. */
  balance(today: number, received: readonly (T & { day: number })[]): { amount: string; currency: string } | null
  /** Says that a file was there already. @param day such as 2026-01-01 */
  copyRefusal(message: string, day: string): AnswerFile
}

const FIRST_DAY = Date.UTC(2026, 0, 1)
export const dateOf = (day: number): string => new Date(FIRST_DAY + day * 86_400_000).toISOString().slice(0, 10)
