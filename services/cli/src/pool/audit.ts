import { amountText } from '@nexus/actions/asset'
import type { Readable } from '@nexus/actions/reading'
import type { AuditedToken, PoolAudit } from '@nexus/cover/onchain/pools/audit'
import { tokenIdText } from '@nexus/cover/onchain/pools/read'
import { type Balance, readAudit } from '@nexus/cover/onchain/pools/read-audit'
import { auditGroups, type GroupAudit, type GroupsAudit, type RunAudit } from '@nexus/cover/runs/audit'
import { runsOf } from '@nexus/cover/runs/reader'
import { publicLists } from '@nexus/cover/runs/stores'
import { inputError, tryAgainError, verificationError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { withFullScan } from '@nexus/runtime/events/reader'
import type { PublicClient } from 'viem'
import { trustOf } from '../shared/event-indexes.ts'
import { type LookOptions, look } from '../shared/look.ts'
import { emit, type Row, rows } from '../shared/output.ts'

async function readGroups(network: Readable, pools: readonly PoolAudit[]): Promise<GroupsAudit> {
  if (!network.manifest.payoutRuns) return { groups: [], runs: [] }
  const covers = pools.flatMap(({ asset, tokens }) => tokens.map(({ id }) => [tokenIdText(id), asset] as const))
  return auditGroups(await runsOf(network, publicLists(network)).read(), new Map(covers))
}

export async function audit(prefix: string | undefined, options: LookOptions): Promise<void> {
  const { chosen, others, balances, groups, runs, trustedIndexes } = await look(options, async network => {
    const pools = await readAudit(network, prefix?.toLowerCase())
    const found = await readGroups(network, pools.chosen)
    const trust = trustOf(network.client)
    // An index that leaves out a list or an earlier run must not make a right run look wrong.
    const isInDoubt =
      trust.trustedIndexes && found.runs.some(({ paidAssets, check }) => paidAssets > 0n && check.kind === 'wrong')
    if (!isInDoubt) return { ...pools, ...found, ...trust }
    const client = withFullScan(network.client as PublicClient) // it has the same actions
    return { ...pools, ...(await readGroups({ ...network, client }, pools.chosen)), ...trust }
  })
  if (prefix !== undefined && chosen.length === 0)
    throw inputError('no-such-pool', `no pool begins with ${prefix}: nexus pool audit lists all pools`, { prefix })
  // Anybody can open a wrong run for a group of their own. Its money stays in escrow until the committee confirms it.
  const { wrong = [], unknown = [] } = Object.groupBy(
    runs.filter(({ paidAssets }) => paidAssets > 0n),
    ({ check }) => check.kind,
  )
  const faults = [...chosen.flatMap(pool => pool.faults), ...wrong]
  const missing = balances.filter(({ balanceAssets, neededAssets }) => balanceAssets < neededAssets)
  emit(
    options.json === true,
    { pools: chosen.map(documentOf), balances, ...(groups.length > 0 && { groups, runs }), trustedIndexes },
    () =>
      [
        ...chosen.map(pool => poolText(pool, balances, groups)),
        ...runs.map(run => runText(run, balances)),
        rows('The contract', balances.map(balanceRow)),
        `${poolsText(chosen.length)} checked: ${faults.length} wrong payments${trustedIndexes ? ' among the indexed events' : ''}${unknown.length > 0 ? `, and ${unknown.length} runs unknown` : ''}`,
        ...(others > 0 ? [`${poolsText(others)} in tokens that the manifest does not list: name one to check it`] : []),
      ].join('\n'),
  )
  if (faults.length > 0 || missing.length > 0)
    throw verificationError('pool-audit-failed', 'the pools do not add up: the lines above say where', {
      faults: faults.length,
      missing: missing.map(({ asset }) => asset.address),
    })
  if (unknown.length > 0)
    throw tryAgainError(
      'list-unread',
      "some runs cannot be checked without their lists: check the manifest's publicStores, and try again",
    )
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

function moneyIn(token: string, balances: readonly Balance[]): (assets: bigint) => string {
  const asset = balances.find(balance => balance.asset.address === token)?.asset
  return assets => (asset ? amountText(assets, asset) : `${assets} base units`)
}

function runText(
  { runId, asset, lines, assets, paidAssets, returnedAssets, check }: RunAudit,
  balances: readonly Balance[],
): string {
  const money = moneyIn(asset, balances)
  return rows(`Run ${runId}`, [
    ['lines', `${lines} for ${money(assets)}: ${money(paidAssets)} confirmed, ${money(returnedAssets)} returned`],
    check.kind === 'right'
      ? ['checked', 'no line takes more than its member is owed']
      : [check.kind.toUpperCase(), check.reason],
  ])
}

function poolText(pool: PoolAudit, balances: readonly Balance[], groups: readonly GroupAudit[]): string {
  const money = moneyIn(pool.asset, balances)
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
        ...groups
          .filter(group => group.account === account && BigInt(group.cover) === id)
          .map(
            ({ members, enrolledAssets }): Row => [
              '',
              `  a group of ${members ?? 'an unknown number of'} members, insured for ${money(enrolledAssets)}`,
            ],
          ),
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
