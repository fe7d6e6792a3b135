/** A voucher, and a number that was refused, belong to the person, whichever group or account pays her. */

import { readClaims } from '@nexus/cover/runs/claims'
import { isSameOfficers, type Officers } from '@nexus/cover/runs/groups'
import { requireRun } from '@nexus/cover/runs/history'
import { listFault } from '@nexus/cover/runs/list'
import { orderIdOf, recipientIdOf } from '@nexus/cover/runs/order'
import { toOrder } from '@nexus/cover/runs/run'
import { isReturnedWhole, type LineStates, readLines, readStates, type StatedLine } from '@nexus/cover/runs/states'
import type { RunsView } from '@nexus/cover/runs/view'
import type { Hex } from 'viem'
import type { PastOrder } from '../../policies/local-currency/claims.ts'
import { readOrders } from '../../store/onchain/chain.ts'
import type { SenderNetwork } from '../../store/onchain/known-orders.ts'
import type { OtherPayments } from '../price.ts'

/** @param states of its run */
export function toPastOrder(view: RunsView, runId: Hex, line: StatedLine, states: LineStates): PastOrder {
  const { run, state } = requireRun(view, runId)
  const order = toOrder(run, line)
  return {
    order,
    state: line.state,
    orderId: orderIdOf(view.chainId, view.payoutRuns, order),
    isAbandoned: states.stepOf(line.number)?.kind === 'abandon',
    isCancelled: state === 'cancelled',
  }
}

export function openOtherPayments(network: SenderNetwork, view: RunsView, officers: Officers): OtherPayments {
  const runs = [...view.runs.values()].filter(({ run }) => isSameOfficers(run, officers))

  /** It throws for an unread run, which may have paid any voucher. */
  async function readLive(): Promise<Set<string>> {
    const live = new Set<string>()
    for (const { order, state } of (await readOrders(network)).values())
      if (state !== 'returned') live.add(order.recipientId + order.payee)
    for (const { runId } of runs.filter(record => !isReturnedWhole(record)))
      for await (const lines of readLines(view, runId))
        for (const { payee, state } of lines) if (state !== 'returned') live.add(payee)
    return live
  }

  async function readRefused(): Promise<Map<Hex, PastOrder>> {
    const refused = new Map<Hex, PastOrder>()
    for (const { runId, returnedAssets } of runs) {
      if (returnedAssets === 0n && refused.size === 0) continue
      try {
        const states = await readStates(view, runId)
        const { isClaimed } = await readClaims(view, runId)
        for await (const lines of readLines(view, runId))
          for (const line of lines)
            if (line.state === 'returned' || (line.state === 'open' && isClaimed(line.number)))
              refused.set(line.member, toPastOrder(view, runId, line, states))
            else refused.delete(line.member)
      } catch (error) {
        listFault(error) // at worst, a number is tried once more
      }
    }
    return refused
  }

  let live: Set<string> | undefined
  let refused: Map<Hex, PastOrder> | undefined
  return {
    async hasLive(id, payee) {
      live ??= await readLive()
      return live.has(payee) || live.has(recipientIdOf({ ...officers, id }) + payee)
    },
    async findReturned(id) {
      refused ??= await readRefused()
      return refused.get(id)
    },
  }
}
