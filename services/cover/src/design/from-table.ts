import { min } from '@nexus/kit/bigint'
import { scaleDecimal, trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import type { Money } from '../backtest/money.ts'
import type { IndexUnit } from '../backtest/pays.ts'
import { parseSeason, seasonText } from '../backtest/season.ts'
import type { Phase } from '../terms/phases.ts'
import type { WrittenDesign } from './schema.ts'

const MONEY_DECIMALS = 9
/** Of a percentage, as a formula keeps it. */
const SHARE_DECIMALS = 16

/**
 * The phases of a trigger table, as a design has them: the same payout at each value that the index can have. A rate that reaches the maximum
 * between two values ends in a point on either side of it; one that does not reach it jumps there at the exit.
 * @throws NexusError `bad-season`, `bad-decimal`, `bad-phases`
 */
export function phasesOfTable(
  phases: readonly Phase[],
  { currency }: Money,
  { unit, decimals }: IndexUnit,
): NonNullable<WrittenDesign['phases']> {
  return phases.map(phase => {
    if (phase.currency !== undefined && phase.currency !== currency)
      throw inputError('bad-phases', `the table pays in ${phase.currency}, and the limit is in ${currency}`)
    if (phase.from === '' || phase.to === '')
      throw inputError('bad-phases', `${phase.name}: say its first and last day in the columns From and To`)
    const [trigger, exit] = [scaleDecimal(phase.trigger, decimals), scaleDecimal(phase.exit, decimals)]
    const towards = exit < trigger ? -1n : 1n
    const range = (exit - trigger) * towards
    const rate = scaleDecimal(phase.payoutPerUnit, MONEY_DECIMALS)
    const most = scaleDecimal(phase.maxPayout, MONEY_DECIMALS) * 10n ** BigInt(decimals)
    /** Rounded up, so that the payout of this value is not a unit short. */
    const shareAt = (distance: bigint) => (rate * distance * 10n ** BigInt(SHARE_DECIMALS + 2) + most - 1n) / most
    const full = rate === 0n ? range + 1n : most / rate
    const points: (readonly [distance: bigint, share: bigint])[] = [[0n, 0n]]
    const ALL = 100n * 10n ** BigInt(SHARE_DECIMALS)
    if (full > range) points.push([range, shareAt(range)], [range, ALL])
    else if (full * rate === most) points.push([full, ALL])
    else points.push(...(full > 0n ? [[full, shareAt(full)] as const] : []), [min(full + 1n, range), ALL])
    const pays = points.map(([distance, share]): [string, string] => [
      `${trimDecimal(unscaleDecimal(trigger + towards * distance, decimals))} ${phase.unit || unit}`,
      `${trimDecimal(unscaleDecimal(share, SHARE_DECIMALS))} %`,
    ])
    const isJump = new Set(pays.map(([value]) => value)).size < pays.length
    return {
      name: phase.name.toLowerCase(),
      season: seasonText(parseSeason(`${phase.from}..${phase.to}`)),
      pays: isJump ? pays.map(([value, share]) => `${value}: ${share}`).join(', ') : Object.fromEntries(pays),
      limit: `${trimDecimal(phase.maxPayout)} ${currency}`,
    }
  })
}
