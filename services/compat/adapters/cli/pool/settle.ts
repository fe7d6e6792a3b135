import { parseCoverId as parseHexCoverId } from '@nexus/cover/onchain/pools/ids'
import { tokenIdText } from '@nexus/cover/onchain/pools/read'
import { planCancel, planSettle } from '../../../../cli/src/pool/plans.ts'
import type { Deps, Plan } from '../../../../cli/src/shared/write.ts'

export const parseCoverId = (text: string): bigint => BigInt(parseHexCoverId(text))

export const planSettleCover = (deps: Deps, coverId: bigint): Promise<Plan> => planSettle(deps, tokenIdText(coverId))

export const planCancelCover = (deps: Deps, coverId: bigint, amount: string): Promise<Plan> =>
  planCancel(deps, tokenIdText(coverId), amount)
