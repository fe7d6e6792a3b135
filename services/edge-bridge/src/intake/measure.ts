import { continues } from '@nexus/evidence/stations/quality'
import { isRegister, type Metric } from '@nexus/evidence/stations/signed/reading'
import type { Refuse } from '../state/refusals.ts'
import type { Totals } from '../totals.ts'
import type { Converted, Mapping } from './convert.ts'

export interface Measured {
  metric: Metric
  /** Decimal text, or null if the sensor gave no value. */
  value: string | null
  /** As in `Converted`. */
  isCode?: boolean | undefined
}

export interface MeasureDeps {
  totals?: Totals | undefined
  refuse?: Refuse | undefined
}

export const errorCodeText = (value: string | null): string => `${value} comes from an error code of the logger`

/** The gateway signs the differences of such a total. It signs a meter's register as shown. */
export const isCounter = ({ metric, isTotal }: Mapping): boolean => Boolean(isTotal) && !isRegister(metric)

/**
 * Makes a running total an amount, and records why a value is missing.
 * @returns what to sign: nothing if a later amount will contain it
 */
export function measure(
  { totals, refuse }: MeasureDeps,
  { device, at }: { device: string; at: number },
  mapping: Mapping,
  { value, reason, isCode }: Converted,
): Measured[] {
  const { metric, isTotal } = mapping
  const record = (why: string) => refuse?.(device, `${metric}: ${why}`, at)
  if (value === null) record(reason ?? 'the sensor gave no value')
  if (!totals || !isCounter(mapping)) return [isCode ? { metric, value, isCode } : { metric, value }]
  const last = totals.last(device, metric)
  const isError = isCode && !continues(Number(last), Number(value))
  if (isError) record(errorCodeText(value))
  const amount =
    value === null || isError
      ? totals.sensorFailed(device, metric, at)
      : totals.since(device, metric, value, at, isTotal)
  if (amount === null && value !== null && !isError && isTotal !== 'daily' && Number(value) < Number(last))
    record(`the counter fell from ${last} to ${value}. Unless it was reset, the amount before that was a spike`)
  return amount === undefined ? [] : [{ metric, value: amount }]
}
