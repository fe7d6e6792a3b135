import { DAY } from '@nexus/kit/time'
import { countWindows, type Windows } from '@nexus/runtime/pools/windows'
import type { TermsDocument } from '../terms/terms.ts'

/** As in ProductCatalogue.sol. */
const MAX_WINDOWS = 400

/** Gives the parts that pay early cumulative readings: daily, or as often as one offer can hold. */
export function withWindows<Part extends TermsDocument>(
  parts: readonly Part[],
): (Part & { windows: Windows | null })[] {
  for (let stepSeconds = DAY; ; stepSeconds += DAY) {
    const tried = parts.map(part => ({
      ...part,
      windows: part.terms.readings === 'any' ? { lengthSeconds: 0, stepSeconds } : null,
    }))
    const count = tried.reduce((sum, { terms: { from, to }, windows }) => sum + countWindows({ from, to, windows }), 0)
    if (count <= MAX_WINDOWS) return tried
  }
}
