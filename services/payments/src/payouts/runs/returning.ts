import { readClaims } from '@nexus/cover/runs/claims'
import type { Payer } from '@nexus/cover/runs/groups'
import { listRuns } from '@nexus/cover/runs/history'
import { listFault } from '@nexus/cover/runs/list'
import { isMarked } from '@nexus/cover/runs/rule'
import { isReturnedWhole, readLines, type StatedLine } from '@nexus/cover/runs/states'
import type { RunsView } from '@nexus/cover/runs/view'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Store } from '@nexus/runtime/database/sqlite'
import { currencyCode } from '../../formats/orders/order.ts'
import { AWAITS_RETURN } from '../../store/orders.ts'

const FAILED = 'the provider says that this payment failed'
const AWAITS_VERDICT = "It can be ordered again after the committee's verdict"
const AWAITS_TOKENS = 'this payment came back, and the provider has yet to repay its tokens'

type ReturningLine = StatedLine & { currency: string; why: string }

/** The lines that have not paid their person, and that cannot be ordered again yet. */
export async function listReturning(store: Store, view: RunsView, payer: Payer): Promise<ReturningLine[]> {
  const returning: ReturningLine[] = []
  const refused = Map.groupBy(
    store.all<{ run_id: string; line: number }>(`SELECT run_id, line FROM fiat_orders WHERE ${AWAITS_RETURN}`),
    row => row.run_id,
  )
  for (const record of listRuns(view, payer)) {
    const { runId, run, returnedAssets } = record
    if (isReturnedWhole(record) || (returnedAssets === 0n && !refused.has(runId))) continue
    const inBook = new Set(refused.get(runId)?.map(({ line }) => line))
    const currency = currencyCode(run.currency)
    const unsent = `. If it was rejected at once or never sent, the committee can check that only from ${formatUtcSeconds(run.sendBy)}`
    try {
      const { isClaimed } = await readClaims(view, runId)
      for await (const lines of readLines(view, runId))
        for (const line of lines.filter(({ isFunded }) => !isFunded))
          if (line.state === 'returned') returning.push({ ...line, currency, why: AWAITS_TOKENS })
          else if ((line.state === 'open' && isClaimed(line.number)) || inBook.has(line.number))
            returning.push({
              ...line,
              currency,
              why: `${FAILED}${line.state === 'open' && isMarked(run) ? unsent : ''}. ${AWAITS_VERDICT}`,
            })
    } catch (error) {
      listFault(error) // `readShares` names the list
    }
  }
  return returning
}
