import type { DutyArea } from '@nexus/actions/duty'
import { holderArea } from '@nexus/cover/onchain/holders/duties'
import { stakingArea } from '@nexus/governance/committee/staking-area'
import { disputeDuties } from '@nexus/governance/disputes/duties/area'
import { complaintArea } from '@nexus/governance/grievance/duties/area'
import { nvmDuties } from '@nexus/governance/nvm/duties'
import { officerArea } from '@nexus/governance/officers/duties'
import { railArea } from '@nexus/governance/rail/duties/area'
import { paymentsArea } from '@nexus/payments/payouts/duties/duties'
import { roundArea } from './round-area.ts'

export const areas: readonly DutyArea[] = [
  // One on each line.
  complaintArea,
  nvmDuties,
  stakingArea,
  disputeDuties,
  holderArea,
  paymentsArea,
  officerArea,
  railArea,
  roundArea,
]
