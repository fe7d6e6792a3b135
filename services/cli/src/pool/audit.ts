import { amountText } from '@nexus/cover/onchain/asset'
import type { AuditedToken, PoolAudit } from '@nexus/cover/onchain/pools/audit'
import { tokenIdText } from '@nexus/cover/onchain/pools/read'
import { type Balance, readAudit } from '@nexus/cover/onchain/pools/read-audit'
import { inputError, verificationError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type LookOptions, look } from '../shared/look.ts'
import { emit, type Row, rows } from '../shared/output.ts'

export async function audit(prefix: string | undefined, options: LookOptions): Promise<void> {
  const { chosen, others, balances } = await look(options, network => readAudit(network, prefix?.toLowerCase()))
  if (prefix !== undefined && chosen.length === 0)
    throw inputError('no-such-pool', `no pool begins with ${prefix}: nexus pool audit lists all pools`, { prefix })
  const faults = chosen.flatMap(pool => pool.faults)
  const missing = balances.filter(({ balanceAssets, neededAssets }) => balanceAssets < neededAssets)
  emit(options.json === true, { pools: chosen.map(documentOf), balances }, () =>
    [
      ...chosen.map(pool => poolText(pool, balances)),
      rows('The contract', balances.map(balanceRow)),
      `${poolsText(chosen.length)} checked: ${faults.length} wrong payments`,
      ...(others > 0 ? [`${poolsText(others)} in tokens that the manifest does not list: name one to check it`] : []),
    ].join('\n'),
  )
  if (faults.length > 0 || missing.length > 0)
    throw verificationError('pool-audit-failed', 'the pools do not add up: the lines above say where', {
      faults: faults.length,
      missing: missing.map(({ asset }) => asset.address),
    })
}

const poolsText = (count: number) => (count === 1 ? '1 pool' : `${count} pools`)

const documentOf = ({ poolId, tokens, subsidies, ...pool }: PoolAudit) => ({
  poolId: tokenIdText(poolId),
  ...pool,
  tokens: tokens.map(({ id, ...token }) => ({ id: tokenIdText(id), ...token })),
  subsidies: subsidies.map(({ coverId, ...subsidy }) => ({ coverId: tokenIdText(coverId), ...subsidy })),
})

const balanceRow = ({ asset, neededAssets, balanceAssets }: Balance): Row => [
  asset.symbol,
  `needs ${amountText(neededAssets, asset)} and has ${amountText(balanceAssets, asset)}`,
]

function poolText(pool: PoolAudit, balances: readonly Balance[]): string {
  const asset = balances.find(balance => balance.asset.address === pool.asset)?.asset
  const money = (assets: bigint) => (asset ? amountText(assets, asset) : `${assets} base units`)
  const holders = ({ kind, id, units, holdings }: AuditedToken): Row[] => {
    const size = kind === 'premium shares' ? (bps: bigint) => `${Number(bps) / 100} % of the premium` : money
    const subsidy = pool.subsidies.find(({ coverId }) => coverId === id)
    const sponsor =
      subsidy &&
      `sponsor ${subsidy.sponsor}: paid ${money(subsidy.paidAssets)} of the premium, has a budget of ${money(subsidy.budgetAssets)}; refunds go back into the budget`
    return [
      kind === 'cover'
        ? [`cover ${id - pool.poolId - 2n}`, `${size(units)}, ID ${tokenIdText(id)}`]
        : [kind, size(units)],
      ...(sponsor ? [['', sponsor] satisfies Row] : []),
      ...holdings.flatMap(({ account, units: own, collectedAssets, collectableAssets, paymentTxs }): Row[] => [
        ['', `${account}: ${size(own)}; paid ${money(collectedAssets)}, can collect ${money(collectableAssets)}`],
        // `nexus reconstruct` takes these
        ...(kind === 'cover' ? paymentTxs.map((tx): Row => ['', `  paid in ${tx}`]) : []),
      ]),
    ]
  }
  return rows(`Pool ${tokenIdText(pool.poolId)}`, [
    ['deposits', `until ${formatUtcSeconds(pool.startsAt)}`],
    ['covers', `are sold until ${formatUtcSeconds(pool.endsAt)}`],
    ...pool.tokens.flatMap(holders),
    ...pool.faults.map(
      ({ what, transactionHash, statedAssets, computedAssets }): Row => [
        'WRONG',
        `${what} of ${money(statedAssets)} in ${transactionHash}: it should be ${money(computedAssets)}`,
      ],
    ),
  ])
}
