import type { Duty, DutyArea, DutyContext } from '@nexus/cover/onchain/actions/duty'
import { readSeats } from '../seats.ts'
import { executeAction, relayAction, vetoAction, voteAction, withdrawAction } from './ballot-actions.ts'
import { decisionKinds, findDecisionDuties } from './decision-duties.ts'
import { say } from './messages.ts'
import { seatsOf } from './own-seat.ts'
import { openAction } from './propose.ts'
import { readQueue } from './standing.ts'

async function findDuties(context: DutyContext): Promise<Duty[]> {
  const { chain, account, now, readItem } = context
  if (!chain.manifest.governance) return []
  const [seat] = seatsOf(await readSeats(chain), account)
  return seat ? findDecisionDuties(context, seat, (await readQueue(chain, now, readItem)).live) : []
}

export const nvmDuties: DutyArea = {
  title: say('area'),
  kinds: decisionKinds,
  actions: [openAction, voteAction, vetoAction, relayAction, withdrawAction, executeAction],
  findDuties,
}
