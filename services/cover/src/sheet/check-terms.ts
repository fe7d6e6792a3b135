import { inputError } from '@nexus/kit/errors'
import { DAY } from '@nexus/kit/time'
import { isCumulative, type Windows } from '@nexus/runtime/pools/windows'
import { findSeason } from '../../../../oracles/models/expression/needs.ts'
import { formatPayout } from '../../../../oracles/models/expression/payout.ts'
import type { TermsDocument } from '../terms/terms.ts'
import { compile, sealed } from './rule.ts'
import { EXPRESSION } from './schema.ts'

const refuse = (problem: string) =>
  inputError('bad-pool', `${problem}: change the design, and write the pool file again`)

/** The feed of an expression knows the payout and the season's end. Terms that were edited apart from it would pay wrongly. */
export function requireMatchingFeed(
  { terms: { from, to }, formula, feed }: TermsDocument,
  windows: Windows | null,
): void {
  const rule = feed?.model === EXPRESSION ? compile(feed.params) : null
  if (rule?.payout && formatPayout(rule.payout.knots, rule.decimals) !== formatPayout(formula.knots, formula.xDecimals))
    throw refuse('the formula differs from the payout in its feed, to which operators clamp the index')
  if (!rule?.lastDay) {
    if (isCumulative(windows))
      throw refuse('cumulative readings need the feed of an expression with lastDay in the terms')
    return
  }
  if (sealed(() => findSeason(rule, { from, to: from + DAY })).to !== to)
    throw refuse(`the period does not end on ${rule.lastDay}, as its feed says`)
  if (windows && (!isCumulative(windows) || windows.stepSeconds % DAY !== 0))
    throw refuse('its feed gives cumulative readings, so windows needs a lengthSeconds of 0 and a step of whole days')
}
