import { planSellerBond } from '@nexus/governance/grievance/seller-bond'
import type { Address } from 'viem'
import type { Deps, PlannedCall } from '../../../../cli/src/shared/write.ts'

export const planComplaintBond = (
  { network }: Deps,
  manager: Address,
  wanted: string | undefined,
): Promise<PlannedCall[]> => planSellerBond(network, manager, wanted)
