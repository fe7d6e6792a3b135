import { type Finding, findingError, findRefusal, type Overrides, RULES } from '@nexus/cover/sale/findings'

/** Refuses what a `prepare…` action left to its caller, and names the parameter that overrides the refusal. */
export function requireAccepted(findings: readonly Finding[], overrides: Overrides): void {
  const refusal = findRefusal(findings, overrides)
  if (!refusal) return
  const { override } = RULES[refusal.code]
  const hint = override ? `. To go ahead anyway, pass \`${override}: true\`` : ''
  throw findingError({ ...refusal, message: `${refusal.message}${hint}` })
}
