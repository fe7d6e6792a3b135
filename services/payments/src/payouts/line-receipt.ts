/** Finds the line of a receipt. It also runs in browsers. */
import { listFault } from '@nexus/cover/runs/list'
import { type RunLine, readLine } from '@nexus/cover/runs/one-line'
import type { RunsView } from '@nexus/cover/runs/view'
import { type ReceiptCode, receiptCodeOf } from '../formats/orders/receipt-code.ts'

export const lineCodeOf = ({ record, orderId, line }: RunLine): string =>
  receiptCodeOf(record.opened.blockNumber, orderId, line.number)

/** @returns undefined if no line has this code @throws NexusError `list-unread` if it may be in a list that no store gives */
export async function findLine(view: RunsView, { code, blockNumber, line }: ReceiptCode): Promise<RunLine | undefined> {
  let unread: unknown
  for (const record of view.runs.values()) {
    if (record.opened.blockNumber !== blockNumber || line === undefined || line >= record.run.count) continue
    try {
      const found = await readLine(view, record, line)
      if (lineCodeOf(found) === code) return found
    } catch (error) {
      // A stranger's run can be in the same block.
      if (listFault(error) === 'unread') unread = error
    }
  }
  if (unread) throw unread
  return undefined
}
