/** A voucher, and a number that was refused, belong to the person, whichever group or account pays her. */
import { isSameOfficers, type Officers } from '@nexus/cover/runs/groups'
import { listFault } from '@nexus/cover/runs/list'
import { recipientIdOf } from '@nexus/cover/runs/order'
import { isReturnedWhole, readLines } from '@nexus/cover/runs/states'
import type { RunsView } from '@nexus/cover/runs/view'
import type { Hex } from 'viem'
import { readOrders } from '../../store/onchain/chain.ts'
import type { Network } from '../../store/onchain/known-orders.ts'
import type { OtherPayments } from '../price.ts'

export function openOtherPayments(network: Network, view: RunsView, officers: Officers): OtherPayments {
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

  async function readRefused(): Promise<Map<Hex, Hex>> {
    const refused = new Map<Hex, Hex>()
    for (const { runId, returnedAssets } of runs) {
      if (returnedAssets === 0n && refused.size === 0) continue
      try {
        for await (const lines of readLines(view, runId))
          for (const { member, payee, state } of lines)
            if (state === 'returned') refused.set(member, payee)
            else refused.delete(member)
      } catch (error) {
        listFault(error) // at worst, a number is tried once more
      }
    }
    return refused
  }

  let live: Set<string> | undefined
  let refused: Map<Hex, Hex> | undefined
  return {
    async hasLive(id, payee) {
      live ??= await readLive()
      return live.has(payee) || live.has(recipientIdOf({ ...officers, id }) + payee)
    },
    async wasRefused(id, payee) {
      refused ??= await readRefused()
      return refused.get(id) === payee
    },
  }
}
