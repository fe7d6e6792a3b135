import { DAY, HOUR } from '@nexus/kit/time'

/** For a rule, which must not be rounded: '1 day', '36 hours'. */
export function exactDuration(locale: string, seconds: number): string {
  const [unit, size] = seconds % DAY === 0 ? ['day', DAY] : seconds % HOUR === 0 ? ['hour', HOUR] : ['second', 1]
  return new Intl.NumberFormat(locale, { style: 'unit', unit, unitDisplay: 'long' }).format(seconds / size)
}
