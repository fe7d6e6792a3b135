/** Rows that several commands print about a decision. */
import { MISSING_ASSESSMENT } from '@nexus/governance/assessment'
import { shortId } from '@nexus/governance/decision'
import { callLines, type DecodedCall } from '@nexus/governance/decode'
import { effectLines } from '@nexus/governance/effects/text'
import type { DecisionDescription } from '@nexus/governance/nvm/describe'
import { listed, type Row } from '../shared/output.ts'

export const citedRows = (cited: DecisionDescription['cited']): Row[] =>
  cited.map(({ aepId, state }) => ['cites', `${aepId}, ${state === 'none' ? 'not anchored' : state}`])

export const callRows = (calls: readonly DecodedCall[]): Row[] => listed('calls', callLines(calls))

export function effectRows({ effects }: Pick<DecisionDescription, 'effects'>): Row[] {
  const { warnings, changes } = effectLines(effects)
  return [...warnings.map((warning): Row => ['warning', warning]), ...listed('effects', changes)]
}

export const assessmentRows = ({ isAssessmentMissing, untrusted: { assessment } }: DecisionDescription): Row[] => {
  if (isAssessmentMissing) return [['warning', MISSING_ASSESSMENT]]
  return assessment ? [['read first', `${assessment.url}, with the hash ${assessment.hash}`]] : []
}

/** The facts that a user confirms before a transaction about a decision. */
export const decisionRows = (decision: DecisionDescription): Row[] => [
  ['decision', `${decision.decisionId}, ${decision.class}, ${decision.state}`],
  ['number', `${shortId(decision.decisionId)}, as the page and your wallet show it`],
  ...assessmentRows(decision),
  ...effectRows(decision),
  ...callRows(decision.calls),
  ['still needs', decision.nextText],
]
