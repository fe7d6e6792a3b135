/** Which duties stop the clock. */
import type { Duty } from '@nexus/actions/duty'
import { DAY } from '@nexus/kit/time'

/** These tell of something, or give a right to object. All goes on as planned if nobody answers. */
const NOTICES: ReadonlySet<string> = new Set([
  'rail.read',
  'rail.wait',
  'rail.guard',
  'rail.object',
  'rail.removal',
  'nvm.veto',
  'nvm.pause',
  'nvm.keepSeat',
  'nvm.checkReplacement',
  'nvm.checkAnnouncement',
  'nvm.followAppeal',
  'nvm.listPool',
  'nvm.listPoolAsAdmin',
  'dispute.check',
  'dispute.follow',
  'dispute.hearing',
  'dispute.overrule',
  'staking.notice',
  'complaint.follow',
  'complaint.followHearing',
  'holder.checkOrder',
  'holder.fundPool',
  'round.check',
  'round.object',
  'round.rejected',
])

/** These have no deadline, but people's money waits for them. */
const HOLD_MONEY: ReadonlySet<string> = new Set(['payments.order', 'payments.recover'])

/** While a committee is closed, deadlines stand still. Its bonds are slashed and its successor is voted on within this time. */
const CLOSED_SECONDS = 7 * DAY

/** Whether somebody must act before time moves on to `until`. */
export function mustAct({ id, kind, deadline, ifSilent }: Duty, now: number, until: number): boolean {
  // A short step goes on, and tells of it at its end.
  if (kind === 'staking.succeed' && deadline === null) return now >= until || until - now > CLOSED_SECONDS
  if (deadline === null) return HOLD_MONEY.has(kind)
  // A plan's covers are a duty from its vote on, and can be bought only once its sales have begun.
  if (kind === 'rail.payees' && id.endsWith(':wait')) return false
  const isNotice = NOTICES.has(kind) || ifSilent.key === 'rail.silentPasses'
  return !isNotice && now < deadline && deadline <= until
}
