/** When a duty is told: as it begins, if its deadline moves, and before it ends. */
import { DAY } from '@nexus/kit/time'

/** What was told of a duty. Times are the chain's, in unix seconds. */
export interface Told {
  /** When this deadline was told first. It is -1 if the duty was told as news, whose deadline is not on record. */
  since: number
  deadline: number | null
  reminders: number
}

export type Occasion = 'began' | 'moved' | 'soon' | 'last'

/** Below this, a deadline that moves later is not worth a message. */
const MIN_MOVE_SECONDS = 600

/** With how many seconds left each reminder is due: a quarter of the time, and for two days or more also a sixteenth. */
function listLeads(seconds: number): number[] {
  const first = Math.min(seconds / 4, 7 * DAY)
  return seconds < 2 * DAY ? [first] : [first, Math.min(seconds / 16, DAY)]
}

function hasMoved(told: Told, deadline: number | null, now: number): boolean {
  if (told.deadline === deadline) return false
  if (told.deadline === null || deadline === null) return true
  const isMuchLater = deadline - told.deadline > Math.max(MIN_MOVE_SECONDS, (told.deadline - told.since) / 16)
  return deadline > now && (deadline < told.deadline || isMuchLater)
}

/** @returns what to tell now, if anything, and what is told then */
export function nextNotice(
  told: Told | undefined,
  deadline: number | null,
  now: number,
): { occasion?: Occasion; told: Told } {
  const fresh = { since: now, deadline, reminders: 0 }
  if (!told) return { occasion: 'began', told: fresh }
  if (told.since < 0) return { told: { ...fresh, reminders: told.reminders } }
  if (hasMoved(told, deadline, now)) return { occasion: 'moved', told: fresh }
  if (deadline === null || told.deadline === null || told.deadline <= told.since || deadline <= now) return { told }
  const leads = listLeads(told.deadline - told.since)
  // A watcher that was down sends only the last reminder that is due.
  const reminders = leads.filter(lead => deadline - now <= lead).length
  if (reminders <= told.reminders) return { told }
  return { occasion: reminders === 1 ? 'soon' : 'last', told: { ...told, reminders } }
}
