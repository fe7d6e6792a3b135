/** Left for somebody to execute a decision. */
const MARGIN_SECONDS = 3_600

/** Until when a decision must have its votes, so that it can be executed before `dueAt`. Unix seconds. */
export const lastVoteAt = (dueAt: number, delaySeconds: number): number => dueAt - delaySeconds - MARGIN_SECONDS
