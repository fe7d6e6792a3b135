import { printable } from '@nexus/kit/printable'
import { callLines } from '../decode.ts'
import { effectLines } from '../effects/text.ts'
import type { DecisionDescription } from '../nvm/describe.ts'

const MAX_LINES = 80
const MAX_LINE = 300

/** A line below a notice's first. A proposer's text cannot leave it. */
export function indented(line: string): string {
  const text = printable(line)
  return `    ${text.length > MAX_LINE ? `${text.slice(0, MAX_LINE)}…` : text}`
}

/** The effects and the calls of a decision or a rail's proposal. */
export function changeLines({ calls, effects }: Pick<DecisionDescription, 'calls' | 'effects'>): string[] {
  const lines = callLines(calls)
  const { warnings, changes } = effectLines(effects)
  return [
    ...warnings.map(warning => `Warning: ${warning}`),
    ...changes,
    ...lines.slice(0, MAX_LINES),
    ...(lines.length > MAX_LINES ? [`and ${lines.length - MAX_LINES} more lines`] : []),
  ]
}
