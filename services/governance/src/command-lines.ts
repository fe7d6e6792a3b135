/** A notice names an action, and the command spells it. Each function returns what to type. */
export interface CommandLines {
  showDecision(decisionId: string): string
  voteYes(decisionId: string, seat: number | undefined): string
  executeDecision(decisionId: string): string
  keepSeat(seat: number): string
  overrule(aepId: string, seat: number | undefined): string
  /** What to add, so that one decision overrules all findings against a committee. */
  overruleAll: string
  consentToRecovery(railId: bigint | number): string
  stayInQuorum(railId: bigint | number): string
}
