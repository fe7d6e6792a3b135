/** Where each payment stands on chain, for those who tell people. It needs no ledger. */
import { withChainErrors } from '@nexus/actions/reading'
import { readClaims } from '@nexus/cover/runs/claims'
import { LINES } from '@nexus/cover/runs/formats'
import { isSameOfficers } from '@nexus/cover/runs/groups'
import type { RunRecord } from '@nexus/cover/runs/history'
import { listFault, readList } from '@nexus/cover/runs/list'
import { linesRootOf } from '@nexus/cover/runs/run'
import { isReturnedWhole, readLines, readStates } from '@nexus/cover/runs/states'
import type { RunsView } from '@nexus/cover/runs/view'
import type { Hex } from 'viem'
import { receiptCodeOf } from '../formats/orders/receipt-code.ts'
import type { Vault } from '../people/vault/types.ts'
import type { DraftOrder } from '../store/batches.ts'
import { type KnownOrder, knownOrders, type SenderNetwork } from '../store/onchain/known-orders.ts'
import { toDraftOrder } from './runs/lines.ts'
import { readRuns } from './runs/view.ts'

export type CurrentPayment = Pick<KnownOrder, 'orderId' | 'code' | 'order' | 'state' | 'isLate'> &
  Pick<DraftOrder, 'line'> & {
    /** The provider has given it back, and the committee has not found it unpaid. */
    isClaimed?: true
  }

/** Of somebody else's run, it reads one chunk. */
async function paysVault(view: RunsView, { run }: RunRecord, vault: Vault): Promise<boolean> {
  for await (const lines of readList(view.lists, LINES, linesRootOf(run)))
    return lines.some(({ payee }) => vault.get(payee))
  return false
}

async function selectRuns(view: RunsView, vault: Vault | undefined) {
  const unread = new Set<Hex>()
  const note = (record: RunRecord, error: unknown) => {
    if (listFault(error) === 'unread' && !isReturnedWhole(record)) unread.add(record.runId)
  }
  const own: RunRecord[] = []
  const isOwn = ({ run }: RunRecord) => !vault || own.some(one => isSameOfficers(one.run, run))
  for (const record of view.runs.values())
    if (vault && !isOwn(record) && (await paysVault(view, record, vault).catch(error => note(record, error))))
      own.push(record)
  const runs: RunRecord[] = []
  const replaced = new Set<Hex>()
  for (const record of view.runs.values().filter(isOwn))
    try {
      for await (const lines of readLines(view, record.runId)) for (const { replaces } of lines) replaced.add(replaces)
      if ((await readStates(view, record.runId)).unread.length > 0) unread.add(record.runId)
      runs.push(record)
    } catch (error) {
      note(record, error)
    }
  const [first] = unread
  if (first)
    console.error(
      `warning: payments may be missing or out of date: the lists of ${unread.size} of the network's runs cannot be read, such as ${first}. Check the operators' stores`,
    )
  return { runs, replaced }
}

/**
 * Each single order and line that no other has replaced. It warns of runs whose lists cannot be read.
 * @param vault with it, the runs of officers who pay nobody of it are left out
 */
export async function* eachCurrentPayment(network: SenderNetwork, vault?: Vault): AsyncGenerator<CurrentPayment> {
  const orders = await knownOrders(network)
  const replacedOrders = new Set(orders.map(({ order }) => order.replaces))
  yield* orders.filter(({ orderId }) => !replacedOrders.has(orderId))
  const view = await readRuns(network)
  if (!view?.runs.size) return
  const { timestamp } = await withChainErrors(() => network.client.getBlock())
  const { runs, replaced } = await selectRuns(view, vault)
  for (const record of runs) {
    const draft = { ...record, chainId: view.chainId, contract: view.payoutRuns }
    const { isClaimed } = await readClaims(view, record.runId)
    for await (const lines of readLines(view, record.runId))
      for (const one of lines) {
        const { orderId, order, line } = toDraftOrder(draft, one)
        if (one.state === 'returned' && replaced.has(orderId)) continue
        const state = one.state === 'open' && record.taken ? 'sent' : one.state
        const code = receiptCodeOf(record.opened.blockNumber, orderId, one.number)
        yield {
          orderId,
          order,
          line,
          code,
          state,
          isLate: state === 'sent' && timestamp >= record.run.answerBy,
          ...(isClaimed(one.number) && { isClaimed: true }),
        }
      }
  }
}
