/** `nexus/testing`: the real contracts on a local chain, with operators that sign what a test tells them. */

import './require-node.ts'
import '@nexus/runtime/process/no-maglev'

export {
  type AnchorReadingErrorCode,
  type AnchorReadingParameters,
  type AnchorReadingReturnType,
  anchorReading,
} from './testing/anchor-reading.ts'
export { type SkipErrorCode, skipTo, skipToFinality } from './testing/clock.ts'
export {
  type DeployNexusErrorCode,
  type DeployNexusParameters,
  type DeployNexusReturnType,
  deployNexus,
} from './testing/deploy-nexus.ts'
export {
  type PassDecisionErrorCode,
  type PassDecisionParameters,
  type PassDecisionReturnType,
  passDecision,
} from './testing/pass-decision.ts'
export {
  type PassProposalErrorCode,
  type PassProposalParameters,
  type PassProposalReturnType,
  passProposal,
} from './testing/pass-proposal.ts'
export { getTokenBalance, mintTokens } from './testing/token.ts'
