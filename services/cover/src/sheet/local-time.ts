/** The clock by which a term sheet counts its days and hours. */
import type { Params } from '@nexus/kit/observation'
import { listNodes } from '../../../../oracles/models/expression/syntax.ts'
import { readZone } from '../../../../oracles/sources/series/times.ts'
import { refuse } from '../design/problems.ts'
import type { Written } from '../design/schema.ts'
import { compile } from './rule.ts'
import type { Variable } from './schema.ts'

export const zoneParams = ({ utcOffset }: Pick<Written, 'utcOffset'>): Record<string, string> =>
  utcOffset === undefined ? {} : { zoneMinutes: `${readZone(utcOffset)}` }

/** A time without a zone is local. The reader would take it for UTC, and the model would shift it. */
export function inLocalTime(
  variable: Variable,
  { utcOffset, settings }: Pick<Written, 'utcOffset' | 'settings'>,
): Variable {
  if (utcOffset === undefined || 'zone' in settings || !/^hour$|min$/.test(`${variable.calendar}`)) return variable
  return { ...variable, settings: { zone: utcOffset, ...variable.settings } }
}

/** @throws NexusError `bad-design` if the index names hours, and not their clock */
export function requireUtcOffset(params: Params): void {
  const hasHours = listNodes(compile(params).root).some(
    node => node.kind === 'call' && ['hour', 'hours'].includes(node.name),
  )
  if (hasHours && params['zoneMinutes'] === undefined)
    throw refuse('utcOffset is missing: hours of the day need the local time, such as "utcOffset": "+03:00"')
}
