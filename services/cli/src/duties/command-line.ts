import type { DutyDescription, OpenField } from '@nexus/lib/duties/describe'
import { kindOf } from '@nexus/lib/duties/kinds'
import type { DutyCommands } from '@nexus/lib/duties/text'
import { commandLines } from '../shared/command-lines.ts'

function placeholderOf({ name, type, choices }: OpenField): string {
  const value = choices ? `'${choices.join('|')}'` : type === 'text' || type === 'reason' ? 'TEXT' : name.toUpperCase()
  return ` --set ${name}=${value}`
}

const quoted = (word: string) => (/^[\w.:/@=-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`)

/** Returns the command line that does a duty. */
export function commandOf(duty: DutyDescription): string {
  const { command } = kindOf(duty)
  if (command) return `nexus help ${command}`
  const needed = duty.action.fields.filter(({ isOptional }) => !isOptional)
  return `nexus duty ${quoted(duty.id)}${needed.map(placeholderOf).join('')}`
}

export const dutyCommands: DutyCommands = { ...commandLines, duty: commandOf }
