/** A change after which thresholds of before no longer hold. */
interface Change {
  /** Null: announced, without a day. */
  on: string | null
  what: string
  source: string
}

/** Changes of models and IDs that services have announced. Keep the list up to date: a plan is checked against it. */
const CHANGES: Readonly<Record<string, readonly Change[]>> = {
  geoglows: [],
  glofas: [
    {
      on: '2023-07-26',
      what: 'GloFAS 4 has new thresholds and a finer grid',
      source: 'https://confluence.ecmwf.int/display/CEMS/GloFAS+v4.0',
    },
    {
      on: null,
      what: 'GloFAS 5 computes its thresholds in another way',
      source: 'https://confluence.ecmwf.int/pages/viewpage.action?pageId=715615750',
    },
  ],
  google: [
    {
      on: '2026-11-30',
      what: 'most gauges have another model, new thresholds and IDs that begin with subhybas_ in place of hybas_; forecasts for the old IDs have ended',
      source: 'https://developers.google.com/flood-forecasting',
    },
  ],
}

export interface ServiceCheck {
  /** The thresholds are wrong now, or before the season ends. */
  refusals: readonly string[]
  warnings: readonly string[]
}

/**
 * Compares the thresholds of a forecast with what its service has changed since.
 * @param thresholdsFrom, seasonEnds RFC 3339 dates
 */
export function checkService(service: string, thresholdsFrom: string, seasonEnds: string): ServiceCheck {
  const changes = Object.hasOwn(CHANGES, service) ? CHANGES[service] : undefined
  if (changes === undefined)
    return { refusals: [], warnings: [`nothing is known of changes of ${service}: ask it before the season`] }
  const later = changes.filter(({ on }) => on !== null && on > thresholdsFrom && on <= seasonEnds)
  return {
    refusals: later.map(
      ({ on, what, source }) =>
        `its thresholds are of ${thresholdsFrom}, and on ${on} ${what} (${source}). Take new thresholds, and look at the past of the plan again`,
    ),
    warnings: changes
      .filter(({ on }) => on === null)
      .map(({ what, source }) => `${what}: look up the day on which it starts (${source})`),
  }
}
