import { isRegister, type Metric } from '@nexus/evidence/stations/signed/reading'
import { rangeOf, unitNames, unitOf, unknownUnitText } from '@nexus/evidence/stations/units'
import type { z } from 'zod'
import type { IsTotal } from './amounts.ts'

/** Refuses `isTotal` where differences would be signed as a register, a rate or a state. */
export function checkTotal(
  { metric, isTotal }: { metric: Metric; isTotal?: IsTotal | undefined },
  context: z.RefinementCtx,
): void {
  if (!isTotal || !rangeOf(metric) || (isRegister(metric) && isTotal === true)) return
  const message = isRegister(metric)
    ? `${metric} is the register that counts up for ever: use that one, not the total of the day`
    : `${metric} is no total: leave this out`
  context.addIssue({ code: 'custom', path: ['isTotal'], message })
}

/** Refuses a unit that is not one of the metric. A meter must name its unit: Wh for kWh would pay a thousand times too much. */
export function checkUnit(
  { metric, unit }: { metric: Metric; unit?: string | undefined },
  context: z.RefinementCtx,
): void {
  const isNeeded = rangeOf(metric) !== undefined && metric !== 'running'
  if (unit === undefined ? !isNeeded : unitOf(metric, unit)) return
  const message = unit === undefined ? missingUnitText(metric) : unknownUnitText(metric, unit)
  context.addIssue({ code: 'custom', path: ['unit'], message })
}

const missingUnitText = (metric: Metric) =>
  `${metric} needs the unit in which the meter gives it; use one of: ${unitNames(metric).join(', ')}`
