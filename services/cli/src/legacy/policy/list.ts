import { readSold, type Sold } from '@nexus/cover/legacy/sales'
import { amountText } from '@nexus/cover/onchain/asset'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Command } from 'commander'
import type { Hex } from 'viem'
import { withExample } from '../../shared/example.ts'
import { type LookOptions, look, withLook } from '../../shared/look.ts'
import { emit, listed, rows } from '../../shared/output.ts'
import { parseAddress } from '../../shared/suite.ts'
import { payoutTransactions } from './payouts.ts'

export function listCommand(policy: Command): void {
  withExample(withLook(policy.command('list')), 'policy list --holder 0x70997970c51812dc3a010c7d01b50e0d17dc79c8')
    .description('List policies and covers: who holds them, against what, for which time, and what they paid')
    .option('--holder <address>', 'Only those of this account')
    .action(list)
}

async function list({ holder, ...options }: LookOptions & { holder?: string }): Promise<void> {
  const account = holder === undefined ? undefined : parseAddress(holder)
  const sold = await look(options, async network => {
    const [found, payouts] = await Promise.all([readSold(network, account), payoutTransactions(network)])
    return found.map((one): Listed => ({ ...one, payouts: payouts.get(one.id) ?? [] }))
  })
  emit(options.json === true, { policies: sold.map(documentOf) }, () =>
    sold.length === 0
      ? account
        ? `${account} has no policies.`
        : 'No policy was sold yet.'
      : sold.map(text).join('\n'),
  )
}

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
