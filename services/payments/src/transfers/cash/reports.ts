/** Takes the cells' reports into the ledger, and closes cells that will send none. */

import { canonicalJson } from '@nexus/kit/canonical'
import { inputError, NexusError, verificationError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import { shortId } from '../../formats/cash/codes.ts'
import { type CashDocument, documentId, type Report, readDocument } from '../../formats/cash/documents.ts'
import { findParts, joinParts, type Part } from '../../formats/cash/qr-parts.ts'
import { personal } from '../../store/encryption/personal.ts'
import { recordOutcome } from './answers.ts'
import { noteMissingList } from './missing-lists.ts'
import { type Act, findCell, findLists, type Issued, listPayments, requireReason } from './office.ts'
import { latestReports, type Outcome, reconcileList } from './reconcile.ts'

const MAX_FORKS = 16

export const storedReports = (store: Store, list: string): Report[] =>
  store
    .all<{ body: string }>('SELECT body FROM cash_reports WHERE list = ? AND body IS NOT NULL', list)
    .map(({ body }) => JSON.parse(body))

export interface Taken {
  report: string
  cell: string
  import: number
  /** Payments whose state it changed. */
  changed: number
  problems: string[]
}

/** Safe to repeat, in any order. @throws NexusError `bad-document`, `unknown-list`, `forged`, `too-many-forks` */
export function takeReport(store: Store, report: CashDocument, at: string): Taken {
  if (report.format !== 'nexus-cash-report/1')
    throw inputError('bad-document', 'this is no report: give the file that the app saves under "Report"')
  noteMissingList(store, report) // outside the transaction, which the refusal undoes
  return store.atomically(() => {
    const [issued] = findLists(store, 'id', report.list)
    if (!issued)
      throw inputError(
        'unknown-list',
        `this ledger has no list ${shortId(report.list)}. If it was restored, pay nobody until you have issued that list again and have left its unpaid vouchers to the escrow again, if you had: see docs/how-to/cash.md`,
      )
    const { cell, phone } = issued.list
    if (report.key !== phone)
      throw verificationError('forged', `the phone of ${cell} did not sign this report: ask the cashier for it`)
    const id = documentId(report)
    const about = { report: id, cell, import: issued.import }
    if (store.get('SELECT 1 FROM cash_reports WHERE id = ?', id)) return { ...about, changed: 0, problems: [] }
    const all = [...storedReports(store, issued.id), report]
    const latest = latestReports(all)
    if (latest.length > MAX_FORKS)
      throw inputError(
        'too-many-forks',
        `${cell} sent more than ${MAX_FORKS} different logs: close it, and decide its payments`,
      )
    store.run(
      'INSERT INTO cash_reports (id, import, list, body, readAt) VALUES (?, ?, ?, ?, ?)',
      id,
      issued.import,
      issued.id,
      canonicalJson(report),
      at,
    )
    for (const old of all.filter(one => !latest.includes(one)))
      store.run('UPDATE cash_reports SET body = NULL WHERE id = ?', documentId(old))
    return { ...about, ...updatePayments(store, issued) }
  })
}

function updatePayments(store: Store, { id, list, closedAt }: Issued): Pick<Taken, 'changed' | 'problems'> {
  const { outcomes } = reconcileList(list, storedReports(store, id))
  const problems: string[] = []
  let changed = 0
  for (const [index, payment] of listPayments(store, id).entries()) {
    const outcome = outcomes[index] ?? { kind: 'open' }
    const isOpenAtClosedCell = closedAt !== null && payment.state !== 'refused'
    const change = recordOutcome(store, payment.id, isOpenAtClosedCell ? afterClosing(outcome) : outcome)
    if (change && change.state !== payment.state) changed++
    if (change?.problem) problems.push(change.problem)
  }
  return { changed, problems }
}

/** INV-CASH-4: whoever has a lost phone can prove payments, and can free nobody. */
function afterClosing(outcome: Outcome): Outcome {
  if (outcome.kind === 'open') return { kind: 'unknown', reason: 'the cell was closed without a final report' }
  if (outcome.kind === 'unpaid')
    return { kind: 'unknown', reason: 'unpaid by a report that came after the cell was closed' }
  return outcome
}

/** Ends the trust in a cell's phone, and frees its name for a new one. @throws NexusError `no-such-cell` */
export function closeCell(store: Store, name: string, { by, at, reason }: Act & { reason: string }) {
  return store.atomically(() => {
    const cell = findCell(store, name)
    if (!cell) throw inputError('no-such-cell', `there is no open cell "${name}": see \`nexus pay cash show\``)
    store.run(
      'UPDATE cash_cells SET closedBy = ?, closedAt = ?, reason = ? WHERE phone = ?',
      by,
      at,
      personal(store, requireReason(reason)),
      cell.phone,
    )
    const unknown = findLists(store, 'phone', cell.phone).reduce(
      (sum, one) => sum + updatePayments(store, one).changed,
      0,
    )
    return { cell: cell.name, unknown }
  })
}

export interface Delivered {
  taken: Taken[]
  /** Reports of which QR codes are missing. The ledger keeps the others. */
  incomplete: { report: string; missing: number[] }[]
  refused: { source: string; problem: string }[]
}

/** Takes files with a report, or with the texts of QR codes. One that is refused stops no other. */
export function takeFiles(store: Store, files: readonly { name: string; text: string }[], at: string): Delivered {
  const done: Delivered = { taken: [], incomplete: [], refused: [] }
  const trying = (source: string, work: () => void) => {
    try {
      work()
    } catch (error) {
      if (!(error instanceof NexusError)) throw error
      done.refused.push({ source, problem: error.message })
    }
  }
  const scanned = files.flatMap(({ name, text }) => {
    const parts = findParts(text)
    if (parts.length === 0) trying(name, () => done.taken.push(takeReport(store, readDocument(text), at)))
    return parts
  })
  for (const [report, parts] of Map.groupBy(scanned, ({ document }) => document))
    trying(`QR codes ${report}`, () => {
      const joined = joinParts([...store.all<Part>('SELECT * FROM cash_parts WHERE document = ?', report), ...parts])
      if ('whole' in joined) {
        done.taken.push(takeReport(store, joined.whole, at))
        store.run('DELETE FROM cash_parts WHERE document = ?', report)
      } else if (!store.get('SELECT 1 FROM cash_reports WHERE id LIKE ?', `${report}%`)) {
        for (const part of parts) keepPart(store, part)
        done.incomplete.push({ report, missing: joined.missing })
      }
    })
  return done
}

const keepPart = (store: Store, { document, part, parts, data }: Part) =>
  store.run(
    `INSERT INTO cash_parts (document, part, parts, data) VALUES (?, ?, ?, ?)
     ON CONFLICT (document, part) DO UPDATE SET data = excluded.data`,
    document,
    part,
    parts,
    data,
  )
