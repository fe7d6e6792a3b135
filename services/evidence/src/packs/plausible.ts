import { inputError } from '@nexus/kit/errors'
import type { Dataset, Params } from '@nexus/kit/observation'

/** Of so many days with rain, one has at least so much in mm, nearly wherever on Earth. */
const MIN_DAYS = 100
export const MIN_WETTEST = 10
/** Gauges in mm have one decimal or none; inches need two, and metres more. */
const FINE = /\.\d*[1-9]\d*[1-9]|\.0\d*[1-9]/

/**
 * Asks for the unit of rain where nobody has said it and mm are hardly possible: rain in inches or metres looks like drought. Only people are
 * asked, when they look at a history. Operators go by the feed, so that a real drought is never taken for another unit.
 * @throws NexusError `doubtful-unit`
 */
export function checkUnit({ observations }: Dataset, understood: string, options: Params): void {
  if (!understood.includes('(not stated') || (options['unit'] ?? '') !== '') return
  const amounts = observations.flatMap(({ value, unit }) => (unit === 'mm' && Number(value) > 0 ? [value ?? ''] : []))
  const wettest = amounts.reduce((most, amount) => Math.max(most, Number(amount)), 0)
  const fine = amounts.filter(amount => FINE.test(amount)).length
  if (amounts.length < MIN_DAYS || wettest >= MIN_WETTEST || 2 * fine < amounts.length) return
  throw inputError(
    'doubtful-unit',
    `the file does not say its unit, and in mm the wettest of ${amounts.length} days with rain would have ${wettest} mm: add unit=in, unit=m or another unit, or unit=mm if it is right`,
    { wettest: `${wettest}`, days: amounts.length },
  )
}
