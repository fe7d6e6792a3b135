/** No two lines share an order ID, or a book would take the second for a copy of the first. */
import { Cursor, lower, sha256Of } from './bytes.ts'
import { LINES, type Line } from './formats.ts'
import { listRuns } from './history.ts'
import { listFault, readList } from './list.ts'
import { deadlinesOf, linesRootOf, type RunTerms } from './run.ts'
import { isReturnedWhole } from './states.ts'
import type { RunsView } from './view.ts'

const MAX_REPEAT = 255
const fields = new Cursor(new Uint8Array(3 * 32 + 2 * 16 + 2 * 5))

/** 128 bits over the fields in which the orders can differ. The order ID itself takes five rounds of Keccak in JavaScript. */
function fingerprint(run: RunTerms, line: Line): bigint {
  const { sendBy, answerBy } = deadlinesOf(run, line)
  fields.seek(0).putHex(line.member).putHex(line.payee).putHex(line.replaces)
  fields.putUint128(line.assets).putUint128(line.amount).putNumber(sendBy, 5).putNumber(answerBy, 5)
  return BigInt(sha256Of(fields.bytes).slice(0, 34))
}

const canRepeat = (a: RunTerms, b: RunTerms): boolean =>
  Math.abs(a.sendBy - b.sendBy) <= MAX_REPEAT &&
  (['provider', 'currency', 'rail'] as const).every(field => lower(a[field]) === lower(b[field]))

/** @returns a function that claims a line's order ID, and says whether it was free @throws NexusError `list-unread` */
export async function openOrderIds(view: RunsView, terms: RunTerms): Promise<(line: Line) => boolean> {
  const taken = new Set<bigint>()
  for (const record of listRuns(view, terms).filter(({ run }) => canRepeat(run, terms))) {
    try {
      for await (const lines of readList(view.lists, LINES, linesRootOf(record.run)))
        for (const line of lines) taken.add(fingerprint(record.run, line))
    } catch (error) {
      if (listFault(error) === 'unread' && !isReturnedWhole(record)) throw error
    }
  }
  return line => {
    const before = taken.size
    return taken.add(fingerprint(terms, line)).size > before
  }
}
