import { connect } from '@nexus/lib/connect'
import { listDuties } from '@nexus/lib/duties/list'
import type { Address } from 'viem'
import { useLive } from '../ui/live.tsx'

/** The list and its count in the navigation share one reading. */
export const useDuties = (account: Address) =>
  useLive(`duties of ${account}`, async ({ base, manifest }) => listDuties(await connect(base, manifest), account))
