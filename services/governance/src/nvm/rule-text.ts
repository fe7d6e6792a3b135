import { canBeVetoed, type Rule } from '../decisions.ts'

const duration = (seconds: number) => (seconds % 86_400 === 0 ? `${seconds / 86_400} days` : `${seconds / 3600} hours`)

/** The votes and the delay that a class of decisions needs, in English. */
export const ruleText = (rule: Rule): string =>
  [
    `${rule.yes} yes votes`,
    canBeVetoed(rule) ? `${rule.vetoes} vetoes kill it` : 'no veto stops it',
    rule.delaySeconds ? `${duration(rule.delaySeconds)} delay` : 'no delay',
    ...(rule.dissentSeconds ? [`each dissent adds ${duration(rule.dissentSeconds)}`] : []),
  ].join(', ')
