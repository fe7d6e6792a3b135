/** The unit of a day's value, for each metric that is paid for. */
export const METER_UNITS: { readonly [metric: string]: string } = { running: 's', energy: 'kWh', volume: 'm3' }

export const isMeterMetric = (metric: unknown): boolean => Object.hasOwn(METER_UNITS, `${metric}`)

/** The longest pause that a feed can allow. Readings farther from a window change none of its values. */
export const MAX_PAUSE_SECONDS = 5_400

/** Why some time earns nothing. The attributes of a day have the seconds of each. */
export const CAUSES = ['stopped', 'silent', 'uninspected', 'doubtful', 'implausible'] as const
export type Cause = (typeof CAUSES)[number]
