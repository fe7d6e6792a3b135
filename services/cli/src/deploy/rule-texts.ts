import type { ChainRules } from '@nexus/deploy/network/rules'
import { formatUtcSeconds } from '@nexus/kit/time'
import { span } from '../rail/text.ts'

const NONE = 'none'

/** By name, in words that are the same where the rules are. */
export function ruleTexts(rules: ChainRules): [name: string, value: string][] {
  const { committee, seats } = rules
  const members = committee?.operators.map((operator, n) => `${operator} with ${committee.pqKeyHashes[n]}`).sort()
  return [
    ['institutions', seats?.map(({ signer }) => signer).join(', ') ?? 'the powers are not handed over'],
    ['terms', seats?.map(({ termEndsAt }) => formatUtcSeconds(termEndsAt).slice(0, 10)).join(', ') ?? NONE],
    ['committee', committee ? `${committee.quorum} of ${members?.join(', ')}` : NONE],
    ['bonds', rules.operatorBond ?? NONE],
    ['rewards', rules.accuserReward ?? NONE],
    ['disputes', rules.disputeBond ?? NONE],
    ['challenge', span(rules.challengeSeconds)],
  ]
}
