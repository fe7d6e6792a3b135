import { type Asset, amountText, assetAt, parseAmount } from '@nexus/actions/asset'
import { inputError } from '@nexus/kit/errors'
import { DAY } from '@nexus/kit/time'
import { fundBudget } from '@nexus/staking/fees/actions'
import { requireFees } from '@nexus/staking/fees/budgets'
import { planAction } from '../../shared/declared.ts'
import { type Input, optional, required } from '../../shared/fields.ts'
import type { NamedPlan } from '../../shared/named-calls.ts'
import type { CommandNetwork } from '../../shared/network.ts'
import { parseAddress } from '../../shared/suite.ts'
import { transaction } from '../../shared/transaction.ts'
import { feedNamed } from '../specification.ts'
import { parseBudgetId } from './budget-id.ts'

const fundOptions = {
  amount: required('amount', 'how much to pay in, with its token: "600 USDC"'),
  fee: optional('amount', 'for each window; the operators who signed it share what the commons’ part leaves'),
  days: optional('days', 'days from one window to the next, at most 366; for calendar months: 28'),
  asset: optional('token', 'symbol or address of the token (default: the only one of the manifest)'),
}

type FundOptions = Input<typeof fundOptions>

export const fund = transaction({
  description:
    'Pay the operators who sign a feed: open a budget that pays a fee for each window. Or add to a budget: what is left at its end goes to whoever opened it.',
  example: 'rain.json --fee "50 USDC" --days 28 --amount "600 USDC"',
  args: {
    feed: required('feed', 'file with the feed specification (JSON), ID of a published feed, or number of a budget'),
  },
  options: fundOptions,
  actions: [fundBudget],
  plan: (input, deps) =>
    /^\d{1,18}$/.test(input.feed)
      ? planAction(deps, input, fundBudget, { values: { budget: parseBudgetId(input.feed), amount: input.amount } })
      : planNewBudget(deps.network, input.feed, input),
})

async function planNewBudget(network: CommandNetwork, named: string, options: FundOptions): Promise<NamedPlan> {
  const { fee, days } = options
  if (fee === undefined || days === undefined)
    throw inputError(
      'usage',
      'a new budget needs --fee and --days; to add to a budget, give its number instead of a feed',
    )
  if (!/^\d+(\.\d+)?$/.test(days) || Number(days) <= 0 || Number(days) > 366)
    throw inputError('usage', `invalid --days "${days}": expected days from one window to the next, at most 366`)
  const { feedId } = await feedNamed(network, named)
  const asset = await chooseAsset(network, options.asset)
  const [feeAssets, assets] = [parseAmount(fee, asset), parseAmount(options.amount, asset)]
  const args = [feedId, asset.address, feeAssets, Math.round(Number(days) * DAY), assets]
  return {
    title: 'Open a budget for the operators of a feed',
    calls: [
      { contract: 'Asset', address: asset.address, function: 'approve', args: [requireFees(network).address, assets] },
      { contract: 'FeedFees', function: 'open', args },
    ],
    effects: { feedId, feeAssets, periodSeconds: args[3], asset: asset.address, assets },
    rows: [
      ['feed', feedId],
      ['fee', `${amountText(feeAssets, asset)} for a window, at most one in ${days} days`],
      ['pay in', amountText(assets, asset)],
    ],
  }
}

/** @throws NexusError `no-asset` */
async function chooseAsset(network: CommandNetwork, named: string | undefined): Promise<Asset> {
  const { assets } = network.manifest
  const known = Object.keys(assets)
  const [only] = known
  const symbol = named ?? (known.length === 1 ? only : undefined)
  const address =
    symbol === undefined ? undefined : (assets[symbol] ?? (symbol.startsWith('0x') ? parseAddress(symbol) : undefined))
  if (address) return assetAt(network, address)
  throw inputError(
    'no-asset',
    `name the token with --asset: ${known.join(', ') || 'none is in the manifest, so give its address'}`,
  )
}
