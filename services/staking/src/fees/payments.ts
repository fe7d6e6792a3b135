/** The fees that budgets pay to operators. */
import { type Asset, assetAt, isListedAsset } from '@nexus/actions/asset'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { inputError } from '@nexus/kit/errors'
import { DAY } from '@nexus/kit/time'
import { blockTimes, type ChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, type Hex, isAddressEqual } from 'viem'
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

/** The openings of sponsors' and covers' budgets. */
async function readOpenings(network: Readable) {
  const fees = { ...requireFees(network), fromBlock: BigInt(network.manifest.deployedAtBlock), strict: true } as const
  const events = await Promise.all([
    readEvents(network.client, { ...fees, eventName: 'BudgetOpened' }),
    readEvents(network.client, { ...fees, eventName: 'CoverBudgetOpened' }),
  ])
  return events.flat()
}

/** The fees that an operator has earned and not collected, for each token in which there are any. */
export function readDueFees(network: Readable, operator: Address): Promise<{ asset: Asset; assets: bigint }[]> {
  return withChainErrors(async () => {
    const tokens = new Set((await readOpenings(network)).map(({ args }) => args.asset))
    // Anybody can open a budget in a false token. It must not keep real fees from their operator, so it comes last.
    const isListed = (token: Address) => isListedAsset(network.manifest, token)
    const describe = (address: Address): Promise<Asset> =>
      assetAt(network, address).catch(error =>
        isListed(address) ? Promise.reject(error) : { address, symbol: 'units', decimals: 0 },
      )
    const due = [...tokens]
      .sort((a, b) => Number(isListed(b)) - Number(isListed(a)))
      .map(async token => {
        const assets = await network.client.readContract({
          ...requireFees(network),
          functionName: 'dueOf',
          args: [token, operator],
        })
        return assets > 0n ? [{ asset: await describe(token), assets }] : []
      })
    return (await Promise.all(due)).flat()
  })
}

/** The fees that all operators earned in one token during the last 365 days. */
export async function readYearlyFees(network: Readable, token: Address): Promise<bigint> {
  const { client, manifest } = network
  if (!manifest.feedFees) return 0n
  const fees = { ...requireFees(network), fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  return withChainErrors(async () => {
    const [opened, paid, { timestamp }] = await Promise.all([
      readOpenings(network),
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
