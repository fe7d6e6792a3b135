/** A day on which a phase would have paid. */
export interface PastPayment {
  day: string
  /** That followed; null if none did. */
  flood: string | null
  leadDays: number | null
  /** No flood followed, in a year for which floods are known. */
  isFalseAlarm: boolean
  /** The first day of a flood that had begun, and had not ended. The payment was late, but no false alarm. */
  duringFlood?: string
}

export interface PastFlood {
  day: string
  /** `before`: people were paid in time. `earlier`: the money of the season was spent before. `unknown`: too few days have an answer. */
  outcome: 'before' | 'missed' | 'earlier' | 'unknown'
}

export interface Season {
  name: string
  /** RFC 3339 dates: first included, end not. */
  first: string
  end: string
}

export const daysBetween = (from: string, to: string): number =>
  Math.round((Date.parse(to) - Date.parse(from)) / 86_400_000)

/**
 * Compares payments with floods. A payment belongs to the first flood that begins on its day or within so many days after it.
 * Years before the first known flood and after the last one say nothing about false alarms.
 * @param floods in order
 * @param judged days with an answer; without one in the days before a flood, nobody knows whether it was missed
 */
export function compareWithFloods(
  seasons: readonly Season[],
  paidOn: ReadonlyMap<string, string>,
  floods: readonly string[],
  judged: ReadonlySet<string>,
  withinDays: number,
): { payments: readonly PastPayment[]; floods: readonly PastFlood[] } {
  const leadOf = (day: string, flood: string): number | null => {
    const lead = daysBetween(day, flood)
    return lead >= 0 && lead <= withinDays ? lead : null
  }
  const payments = [...paidOn.values()].map((day): PastPayment => {
    const flood = floods.find(one => leadOf(day, one) !== null) ?? null
    const isKnownYear =
      day.slice(0, 4) >= (floods[0] ?? '9999').slice(0, 4) && day <= `${floods.at(-1)?.slice(0, 4)}-12-31`
    return {
      day,
      flood,
      leadDays: flood === null ? null : leadOf(day, flood),
      isFalseAlarm: flood === null && isKnownYear,
    }
  })
  return {
    payments,
    floods: floods.flatMap((day): PastFlood[] => {
      const season = seasons.find(({ first, end }) => day >= first && day < end)
      if (season === undefined) return []
      const paid = paidOn.get(season.name)
      if (paid !== undefined && paid <= day)
        return [{ day, outcome: leadOf(paid, day) === null ? 'earlier' : 'before' }]
      const isKnown = [...judged].some(one => leadOf(one, day) !== null)
      return [{ day, outcome: isKnown ? 'missed' : 'unknown' }]
    }),
  }
}
