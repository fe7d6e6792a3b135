import { amountText } from '@nexus/actions/asset'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { type Budget, listBudgets } from '@nexus/staking/fees/budgets'
import { optional } from '../../shared/fields.ts'
import { rows } from '../../shared/output.ts'
import { query } from '../../shared/query.ts'
import { feedNamed } from '../specification.ts'

export const fees = query({
  description: 'List the budgets that pay the operators of a feed, or of all feeds',
  example: '--rpc $RPC_URL --manifest manifest.json',
  args: { feed: optional('feed', 'file with the feed specification (JSON), or ID of a published feed') },
  read: async ({ feed }, network) =>
    listBudgets(network, feed === undefined ? undefined : (await feedNamed(network, feed)).feedId),
  json: budgets => ({
    budgets: budgets.map(({ id, asset, ...budget }) => ({ budget: id, ...budget, asset: asset.address })),
  }),
  text: budgets => budgets.map(budgetText).join('\n\n') || 'no sponsor pays for it',
})

const budgetText = ({ id, feedId, sponsor, asset, feeAssets, periodSeconds, assets, endsAt }: Budget): string =>
  rows(`budget ${id}`, [
    ['feed', feedId],
    ['sponsor', sponsor],
    ['fee', `${amountText(feeAssets, asset)} for a window, at most one in ${periodSeconds / DAY} days`],
    ['left', `${amountText(assets, asset)}, enough for ${assets / feeAssets} windows`],
    ...(endsAt === null ? [] : [['ends', formatUtcSeconds(endsAt)] as const]),
  ])
