/**
 * A member signs one pack for each sequence number, and the registry takes only rising numbers up to the chain's time. So that nobody
 * can use them all up, the highest ones are shared out among the members.
 */
const RESERVED_SECONDS = 600
/** Another member's endpoint can be behind. */
const LAG_SECONDS = 120

interface Requester {
  operators: readonly string[]
  /** In lower case. */
  account: string
  nowSeconds: number
}

export const mayUseSequence = (sequence: number, { operators, account, nowSeconds }: Requester): boolean =>
  sequence <= nowSeconds - RESERVED_SECONDS || operators[sequence % operators.length] === account

/** A member's first own number from `min` on. Only a retry takes a reserved one, because the bridge must then wait for a higher one. */
export function chooseSequence(min: number, { operators, account, nowSeconds }: Requester, isRetry: boolean): number {
  const from = isRetry ? Math.max(min, nowSeconds - LAG_SECONDS) : min
  const { length } = operators
  return from + ((operators.indexOf(account) - (from % length) + length) % length)
}
