import type { RailStep } from './step.ts'
import { planCeding } from './steps/ceding.ts'
import { planCollecting } from './steps/collecting.ts'
import { planDividends, planProjects } from './steps/dividend.ts'
import { planFeeds } from './steps/feeds.ts'
import { planAdoption, planDocuments } from './steps/file.ts'
import { planIndices } from './steps/indices.ts'
import { planMembers } from './steps/members.ts'
import { planModels, planOpening } from './steps/opening.ts'
import { planPayees } from './steps/payees.ts'
import { planPools } from './steps/pools.ts'
import { planProposals } from './steps/proposals.ts'
import { planResults } from './steps/results.ts'
import { planRound } from './steps/round.ts'
import { planServices } from './steps/services.ts'
import { planEnabling, planRules } from './steps/settings.ts'

/** The calls of a proposal have this order too. Documents come twice, because the opening adds one. */
export const railSteps: readonly RailStep[] = [
  planCollecting,
  planProposals,
  planDocuments,
  planModels,
  planOpening,
  planDocuments,
  planAdoption,
  planRules,
  planEnabling,
  planMembers,
  planFeeds,
  planPools,
  planIndices,
  planPayees,
  planResults,
  planRound,
  planProjects,
  planCeding,
  planDividends,
  planServices,
]
