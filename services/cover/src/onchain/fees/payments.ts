/** The fees that budgets pay to operators. */
import { inputError } from '@nexus/kit/errors'
import { DAY } from '@nexus/kit/time'
import { blockTimes, type ChainReader } from '@nexus/runtime/chain-reader'
import { readEvents } from '@nexus/runtime/events'
import { type Address, type Hex, isAddressEqual } from 'viem'
import type { Asset } from '../asset.ts'
import { type Readable, reading } from '../reading.ts'
import { unlessRefused } from '../unless-refused.ts'
import { type Budget, listBudgets, requireFees } from './budgets.ts'

const YEAR = 365 * DAY

/**
 * The budgets that would pay for an anchored report now. If none would, it returns the first budget, whose revert gives the reason.
 * @throws NexusError `no-fees`, `no-budget`
 */
export async function findPayingBudgets(
  chain: ChainReader,
  report: Record<'feedId' | 'aepId' | 'receiptsRoot' | 'header' | 'signatures', Hex>,
): Promise<Budget[]> {
  const budgets = await listBudgets(chain, report.feedId)
  if (budgets.length === 0)
    throw inputError('no-budget', 'no sponsor pays for this feed: see `nexus feed fund`', { feedId: report.feedId })
  const wouldPay = await Promise.all(
    budgets.map(async ({ id }) => {
      const simulated = await unlessRefused(() =>
        chain.client.simulateContract({ ...requireFees(chain), functionName: 'pay', args: [id, report] }),
      )
      return 'value' in simulated
    }),
  )
  const paying = budgets.filter((_, n) => wouldPay[n])
  return paying.length > 0 ? paying : budgets.slice(0, 1)
}

/** The fees that an operator has earned and not collected, for each token in which there are any. */
export async function readDueFees(network: Readable, operator: Address): Promise<{ asset: Asset; assets: bigint }[]> {
  const tokens = new Map((await listBudgets(network)).map(({ asset }) => [asset.address, asset]))
  const all = await Promise.all(
    [...tokens.values()].map(async asset => ({
      asset,
      assets: await reading(() =>
        network.client.readContract({
          ...requireFees(network),
          functionName: 'dueOf',
          args: [asset.address, operator],
        }),
      ),
    })),
  )
  return all.filter(({ assets }) => assets > 0n)
}

/** The fees that all operators earned in one token during the last 365 days. */
export async function readYearlyFees(network: Readable, token: Address): Promise<bigint> {
  const { client, manifest } = network
  if (!manifest.feedFees) return 0n
  const fees = { ...requireFees(network), fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  return reading(async () => {
    const [opened, paid, { timestamp }] = await Promise.all([
      readEvents(client, { ...fees, eventName: 'BudgetOpened' }),
      readEvents(client, { ...fees, eventName: 'FeePaid' }),
      client.getBlock(),
    ])
    const inToken = new Set(
      opened.filter(({ args }) => isAddressEqual(args.asset, token)).map(({ args }) => args.budgetId),
    )
    const readTime = blockTimes(network)
    const amounts = await Promise.all(
      paid
        .filter(({ args }) => inToken.has(args.budgetId))
        .map(async ({ args, blockNumber }) => {
          const ageSeconds = Number(timestamp) - (await readTime(blockNumber))
          return ageSeconds <= YEAR ? args.operatorAssets * BigInt(args.operators.length) : 0n
        }),
    )
    return amounts.reduce((sum, assets) => sum + assets, 0n)
  })
}
