/** A run's lines as orders. They come from its list, so whoever writes the book cannot forge one. */
import { setImmediate } from 'node:timers/promises'
import { type Claims, readClaims } from '@nexus/cover/runs/claims'
import { LINES, type Line } from '@nexus/cover/runs/formats'
import type { RunRecord } from '@nexus/cover/runs/history'
import { readLineIndex } from '@nexus/cover/runs/line-index'
import { CHUNK_RECORDS, type Numbered, readRange } from '@nexus/cover/runs/list'
import { toOrder } from '@nexus/cover/runs/run'
import { type LineStates, readStates } from '@nexus/cover/runs/states'
import type { RunsView } from '@nexus/cover/runs/view'
import { tryAgainError } from '@nexus/kit/errors'
import type { Hex } from 'viem'
import { linePaymentId, orderIdOf } from '../../formats/orders/order.ts'
import type { KnownOrder } from '../../store/orders.ts'

export type LineOrder = Required<Pick<KnownOrder, 'orderId' | 'paymentId' | 'order' | 'line'>>

/** A chunk at a time, and the service's other work goes on in between. @param numbers left out, all lines */
export async function* pageLines(
  view: RunsView,
  { run }: RunRecord,
  numbers: Iterable<number> = Array(run.count).keys(),
): AsyncGenerator<Numbered<Line>[]> {
  const { head } = await readLineIndex(view, run)
  for (const [chunk, wanted] of Map.groupBy(numbers, number => Math.floor(number / CHUNK_RECORDS))) {
    const first = chunk * CHUNK_RECORDS
    for await (const lines of readRange(view.lists, LINES, head, [first, Math.min(run.count, first + CHUNK_RECORDS)]))
      yield wanted.flatMap(number => lines[number - first] ?? [])
    await setImmediate()
  }
}

export function toLineOrder(
  { chainId, payoutRuns }: RunsView,
  { runId, run }: RunRecord,
  line: Numbered<Line>,
): LineOrder {
  const { number, origin } = line
  const order = toOrder(run, line)
  return {
    orderId: orderIdOf(chainId, payoutRuns, order),
    paymentId: linePaymentId(runId, number),
    order,
    line: { runId, number, origin },
  }
}

/** An unread list may have returned or given back any line. @throws NexusError `list-unread` */
export async function requireStates(view: RunsView, runId: Hex): Promise<LineStates & Claims> {
  const [states, claims] = [await readStates(view, runId), await readClaims(view, runId)]
  const [hash] = [...states.unread, ...claims.unread]
  if (hash === undefined) return { ...states, ...claims }
  throw tryAgainError('list-unread', `cannot read the list ${hash}, which says what became of its lines`, { hash })
}
