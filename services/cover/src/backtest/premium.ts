import { scaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import { inLimit, type Money } from './money.ts'
import { writtenNumber } from './written-number.ts'

type Base = 'loss' | 'limit' | 'premium'

/** The costs in a premium beside the expected loss. */
export interface Loading {
  name: string
  /** A fixed amount, or a share of something in millionths of a per cent. */
  charge: { assets: bigint } | { of: Base; share: bigint }
}

/** Decimals of a percentage, and of a share of 1. */
const PERCENT_DECIMALS = 6
const ONE = 10n ** BigInt(PERCENT_DECIMALS + 2)

const LOADING = /^([^:]+): ?(?:([\d.,]+) ?% of (?:the )?(?:expected )?(loss|limit|premium)|(.+))$/i

/**
 * Reads `commission: 15 % of premium` or `administration: 2 USD`.
 * @param where it stands, for messages
 * @throws NexusError `bad-loading`, `bad-amount`
 */
export function parseLoading(text: string, limit: Money, where = 'loadings'): Loading {
  const place = `${where} "${text}"`
  const refuse = (problem: string) => inputError('bad-loading', `${place}: ${problem}`, { loading: text })
  const [, name = '', percentage, base, amount] = LOADING.exec(text.replace(/\s+/g, ' ').trim()) ?? []
  if (percentage !== undefined && base !== undefined) {
    const share = scaleDecimal(writtenNumber(percentage, refuse), PERCENT_DECIMALS)
    return { name, charge: { of: base.toLowerCase() as Base, share } }
  }
  if (amount === undefined || !/\d/.test(amount) || amount.includes('%'))
    throw refuse(
      `expected a name and an amount, such as "administration: 2 ${limit.currency}", or a share, such as "commission: 15 % of premium", "% of loss" or "% of limit"`,
    )
  return { name, charge: { assets: inLimit(amount, limit, place).assets } }
}

export interface Premium {
  /** In the order given. */
  loadings: readonly { name: string; assets: bigint }[]
  /** The expected loss and all loadings. */
  assets: bigint
}

/**
 * Shares of the premium are in it themselves: it is what the rest makes when divided by what these shares leave. Each loading is rounded up
 * to the smallest unit, and the premium is their exact sum with the expected loss.
 * @throws NexusError `bad-loading` if shares of the premium leave nothing
 */
export function premiumOf(expectedLoss: bigint, limit: bigint, loadings: readonly Loading[]): Premium {
  const shareOfPremium = loadings.reduce(
    (sum, { charge }) => sum + ('of' in charge && charge.of === 'premium' ? charge.share : 0n),
    0n,
  )
  if (shareOfPremium >= ONE)
    throw inputError(
      'bad-loading',
      'the shares of the premium add up to 100 % or more, which leaves nothing for losses',
    )
  const chargeOf = ({ charge }: Loading, premium: bigint): bigint => {
    if ('assets' in charge) return charge.assets
    const base = { loss: expectedLoss, limit, premium }[charge.of]
    return divideUp(base * charge.share, ONE)
  }
  const rest = loadings.reduce((sum, loading) => sum + chargeOf(loading, 0n), expectedLoss)
  const premium = divideUp(rest * ONE, ONE - shareOfPremium)
  const charged = loadings.map(loading => ({ name: loading.name, assets: chargeOf(loading, premium) }))
  return { loadings: charged, assets: charged.reduce((sum, { assets }) => sum + assets, expectedLoss) }
}

const divideUp = (numerator: bigint, denominator: bigint): bigint => (numerator + denominator - 1n) / denominator
