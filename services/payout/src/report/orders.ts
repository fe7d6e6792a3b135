/** The confirmed payments to bank accounts and phones that a report counts: single orders, and lines of runs. */
import type { Blocks, Chain, Facts, ReportVersion } from './facts.ts'
import { type Order, ordersIn, paymentsIn, returnedOrders } from './people.ts'
import type { PaidLines } from './runs.ts'

/**
 * From version 2, only those in a token of the manifest whose money has not come back. Version 1 has no figure of a run's lines.
 * @param money of the chosen pools: only accounts that they ever paid count. Null: all pools
 */
export async function readConfirmed(
  chain: Chain,
  blocks: Blocks,
  version: ReportVersion,
  money: Facts['money'] | null,
): Promise<{ orders: Order[]; runs: PaidLines[] }> {
  const confirmed = await ordersIn(chain, blocks)
  const ofRuns = chain.manifest.payoutRuns && (await import('./runs.ts'))
  const view = await ofRuns?.readRuns(chain, blocks.last.number)
  const runs = ofRuns && view ? ofRuns.listPaidRuns(view, blocks.first) : []
  if (version === 1 || confirmed.length + runs.length === 0) return { orders: confirmed, runs }

  const returned = await returnedOrders(chain, blocks)
  const ever = { ...blocks, first: BigInt(chain.manifest.deployedAtBlock) }
  const paid = money && new Set((await paymentsIn(chain, ever, money)).map(({ account }) => account.toLowerCase()))
  const tokens = new Set(Object.values(chain.manifest.assets).map(token => token.toLowerCase()))
  const counts = ({ token, account }: Pick<Order, 'token' | 'account'>) =>
    tokens.has(token.toLowerCase()) && (paid?.has(account.toLowerCase()) ?? true)
  const orders = confirmed.filter(one => !returned.has(one.order) && counts(one))
  const counted = new Set(orders.map(({ recipientId }) => recipientId))
  return { orders, runs: ofRuns && view ? await ofRuns.readPaidLines(view, blocks.first, counts, counted) : [] }
}
