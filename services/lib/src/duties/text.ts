/** A duty as lines of text, for the command and for e-mails. */
import type { CommandLines } from '@nexus/governance/command-lines'
import { printable } from '@nexus/kit/printable'
import { durationText, formatUtcSeconds } from '@nexus/kit/time'
import type { DutyDescription } from './describe.ts'
import { kindOf } from './kinds.ts'

const MAX_QUOTED_LENGTH = 300

/** The command's spelling of a duty, and of the actions that news name. */
export type DutyCommands = CommandLines & { duty(duty: DutyDescription): string }

/** Rounded down, so that nobody counts on time that is not there. */
function timeLeftText(seconds: number): string {
  if (seconds <= 0) return 'the time is up'
  const unit = seconds >= 2 * 86_400 ? 86_400 : seconds >= 7_200 ? 3_600 : seconds >= 60 ? 60 : 1
  return `${durationText(seconds - (seconds % unit))} left`
}

/** The first line of a duty, which is also the subject of its e-mail. */
export const titleOf = ({ headline, task }: DutyDescription): string => headline ?? task

/** The lines below the title. A stranger's text is marked, and stays on its line. @param site the URL of the web app */
export function detailLines(duty: DutyDescription, now: number, commands: DutyCommands, site = ''): string[] {
  const { headline, task, deadline, untrusted, page } = duty
  const words = untrusted?.replace(/\s+/g, ' ').trim() ?? ''
  const excerpt = words.length > MAX_QUOTED_LENGTH ? `${words.slice(0, MAX_QUOTED_LENGTH)}…` : words
  return [
    ...(headline ? [task] : []),
    deadline === null ? 'No deadline.' : `Deadline: ${formatUtcSeconds(deadline)} (${timeLeftText(deadline - now)})`,
    `If you do nothing: ${duty.ifSilent}`,
    ...(excerpt ? [`Written by others, and not checked: ${JSON.stringify(excerpt)}`] : []),
    `Page: ${site ? `${site.replace(/\/+$/, '')}/` : ''}${page}`,
    `Command (${kindOf(duty).command ?? duty.action.title}): ${commands.duty(duty)}`,
  ].map(printable)
}
