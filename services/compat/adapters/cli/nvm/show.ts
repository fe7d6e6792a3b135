import type { DecisionView } from '@nexus/governance/decisions'
import type { Transfer } from '@nexus/governance/money'
import { describeDecision } from '@nexus/governance/nvm/describe'
import {
  type Rationales,
  decisionDocument as toDocument,
  decisionText as toText,
} from '../../../../cli/src/nvm/show.ts'

export { seatsOf } from '../../../../cli/src/nvm/seats.ts'
export { announcementDocument, overviewOf } from '../../../../cli/src/nvm/show.ts'

export function decisionDocument(view: DecisionView, words: Rationales = new Map()) {
  const { money: _, ...document } = toDocument(describeDecision(view, []), words)
  return document
}

export const decisionText = (
  view: DecisionView,
  words: Rationales = new Map(),
  money: readonly Transfer[] = [],
): string => toText(describeDecision(view, money), words)
