/** Duties in English, for the SDK, commands and messages. */
import type { Duty } from '@nexus/actions/duty'
import type { ActionField } from '@nexus/actions/fields'
import { messageText } from '@nexus/kit/message'
import { kindOf } from './kinds.ts'
import type { DutyList, UnreadItem } from './list.ts'

/** A field of a duty's action that the account must or may fill in. */
export interface OpenField {
  name: string
  type: ActionField['type']
  label: string
  isOptional: boolean
  /** Of a `choice`. */
  choices?: string[]
}

export interface DutyDescription extends Omit<Duty, 'task' | 'headline' | 'ifSilent' | 'consequence' | 'action'> {
  /** What waits. */
  task: string
  /** The task in a few words, where it is longer. */
  headline?: string
  /** What happens if the account stays silent. */
  ifSilent: string
  /** Who gains or loses how much by that silence, where `ifSilent` says more. */
  consequence?: string
  action: Duty['action'] & { title: string; fields: OpenField[] }
  /** The sentences as keys and values, for translation. */
  messages: Pick<Duty, 'task' | 'headline' | 'ifSilent' | 'consequence'>
}

export interface DutyListDescription {
  /** The earliest deadline first. */
  duties: DutyDescription[]
  /** What could not be read, and may hide a duty. Nothing waits only if this is empty too. */
  unread: (Omit<UnreadItem, 'area'> & { area: string })[]
  /** The time of the block that was read, in Unix seconds. */
  now: number
}

export function describeDuty(duty: Duty): DutyDescription {
  const { task, headline, ifSilent, consequence, ...facts } = duty
  const { action } = kindOf(duty)
  const fields = Object.entries(action.fields)
    .filter(([name]) => duty.action.input[name] === undefined)
    .map(([name, field]) => ({
      name,
      type: field.type,
      label: messageText(field.label),
      isOptional: field.isOptional === true,
      ...(field.type === 'choice' && { choices: Object.keys(field.choices) }),
    }))
  return {
    ...facts,
    task: messageText(task),
    ...(headline && { headline: messageText(headline) }),
    ifSilent: messageText(ifSilent),
    ...(consequence && { consequence: messageText(consequence) }),
    action: { ...duty.action, title: messageText(action.title), fields },
    messages: { task, ifSilent, ...(headline && { headline }), ...(consequence && { consequence }) },
  }
}

export const describeDuties = ({ duties, unread, now }: DutyList): DutyListDescription => ({
  duties: duties.map(describeDuty),
  unread: unread.map(one => ({ ...one, area: messageText(one.area) })),
  now,
})
