import { amountText } from '@nexus/actions/asset'
import { requirePolicyBook } from '@nexus/chain/frozen'
import { payoutTransactions } from '@nexus/cover/legacy/payouts'
import { readSold, type Sold } from '@nexus/cover/legacy/sales'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Hex } from 'viem'
import { optional } from '../../shared/fields.ts'
import { listed, rows } from '../../shared/output.ts'
import { query } from '../../shared/query.ts'
import { parseAddress } from '../../shared/suite.ts'

export const list = query({
  description: 'List policies and covers: who holds them, against what, for which time, and what they paid',
  example: '--holder 0x70997970c51812dc3a010c7d01b50e0d17dc79c8',
  options: { holder: optional('address', 'Only those of this account', parseAddress) },
  moreHelp: 'This lists only what earlier contracts sold. For covers of pools, use: nexus pool show --account ADDRESS',
  async read({ holder }, network) {
    requirePolicyBook(network.manifest)
    const [found, payouts] = await Promise.all([readSold(network, holder), payoutTransactions(network)])
    return found.map((one): Listed => ({ ...one, payouts: payouts.get(one.id) ?? [] }))
  },
  json: sold => ({ policies: sold.map(documentOf) }),
  text(sold, { holder }) {
    if (sold.length > 0) return sold.map(text).join('\n')
    return holder ? `${holder} has no policies.` : 'No policy was sold yet.'
  },
})

interface Listed extends Sold {
  /** Transactions that paid. */
  payouts: readonly Hex[]
}

const documentOf = ({ id, kind, holder, peril, place, status, from, to, asset, paid, limit, payouts }: Listed) => ({
  policyId: id,
  kind,
  holder,
  peril,
  place,
  status,
  from: formatUtcSeconds(from),
  to: formatUtcSeconds(to),
  asset: asset.address,
  assetDecimals: asset.decimals,
  paidAssets: paid,
  mostAssets: limit,
  payoutTxs: payouts,
})

const text = ({ id, kind, holder, peril, place, status, from, to, asset, paid, limit, payouts }: Listed): string =>
  rows(`${kind === 'cover' ? 'Cover' : 'Policy'} 0x${id.toString(16)}`, [
    ['holder', holder ?? 'none: it was given back'],
    ['peril', `${peril}, measured by ${place}`],
    ['state', status],
    ['period', `${formatUtcSeconds(from)} to ${formatUtcSeconds(to)}`],
    ['paid', `${amountText(paid, asset)} of at most ${amountText(limit, asset)}`],
    ...listed('paid by', payouts),
  ])
