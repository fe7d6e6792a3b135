/** The rule for independent gauges, which covers and warnings share. */

export interface Control {
  /** A key or an owner, in lower case. */
  holder: string
  count: number
  total: number
}

/**
 * INV-DEV-14: finds who has several gauges that make half or more, and so could decide what they say together.
 * @param holders of each gauge. Null if it has none: such a gauge outvotes nobody
 */
export function findControl(holders: readonly (string | null)[]): Control | null {
  const known = holders.flatMap(holder => holder?.toLowerCase() ?? [])
  for (const [holder, { length: count }] of Map.groupBy(known, holder => holder))
    if (count > 1 && 2 * count >= known.length) return { holder, count, total: known.length }
  return null
}

export const oneSignerText = ({ holder, count, total }: Control): string =>
  `one key (${holder.slice(0, 10)}…) signs for ${count} of ${total} gauges, so they do not check each other`

export const ONE_SIGNER_REMEDY = 'Let the loggers sign, or give each gauge its own gateway'
