/**
 * What silence does at a function that reads the clock. Either these kinds of duty warn of its deadline, or silence moves neither money
 * nor power there, and the row says why.
 */
export type DeadlineRow = { duties: readonly [string, ...string[]] } | { harmless: string }

/** By `Contract.function`. */
export type Deadlines = Readonly<Record<string, DeadlineRow>>
