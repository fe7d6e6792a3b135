/**
 * Sends a file to the platform: whole if it can, else in parts. The platform refuses a whole file for one row, and our file is never rewritten.
 *
 * Such a file is withheld for good, by a note and by the names of its parts on the platform, either of which is enough. Each part is a
 * disbursement of rows that the platform shows in no other part. So no stop, lost answer or lost folder puts a payment into two.
 */

import { type Ask, fileIdOf, type Memory, unclear } from '@nexus/payments/provider'
import { z } from 'zod'
import { type Disbursement, type Disbursements, partName } from './disbursements.ts'
import { describeFaults, FAULTS, type Fault, type Row, readRows, writeRows } from './instructions.ts'
import { readPayments, readStatuses, searchPayments } from './payments.ts'

export interface Sending {
  ask: Ask
  platform: Disbursements
  memory: Memory
  onHeld(payment: string, fault: Fault): void
}

interface File {
  name: string
  rows: readonly Row[]
  currency: string | undefined
}

const noteSchema = z.record(z.string(), z.enum(Object.keys(FAULTS) as Fault[])) // the keys of a literal
const noteKey = (name: string) => `withheld-files/${name}`

/** The held payments of a withheld file. @returns undefined if there is no note that it is withheld */
export function readFaults({ notes }: Memory, name: string): Map<string, Fault> | undefined {
  const note = notes.get(noteKey(name))
  return note === undefined ? undefined : new Map(Object.entries(noteSchema.parse(JSON.parse(note))))
}

async function withhold({ memory }: Sending, name: string, faults: ReadonlyMap<Row, Fault>): Promise<void> {
  const all = [...(readFaults(memory, name) ?? []), ...[...faults].map(([row, fault]) => [row.payment, fault])]
  await memory.notes.set(noteKey(name), JSON.stringify(Object.fromEntries(all)))
}

/** Whether a payment must never leave, because it was paid or decided, or its order was returned. */
export const isSettled = ({ history, isPaid }: Memory, id: string): boolean =>
  history.isClosed(id) || history.isReturned?.(id) === true || isPaid?.(id) === true

/** Only its own IDs tell which payments of a file the platform has. */
const isDivisible = (rows: readonly Row[]): boolean =>
  new Set(rows.map(({ payment }) => payment).filter(Boolean)).size === rows.length

/**
 * Whether a file with settled payments has others that can still go in parts. A file that people have decided on before it was divided has
 * none: they may have paid it in another way.
 */
export function hasRest(memory: Memory, bytes: Uint8Array): boolean {
  const rows = readRows(bytes)
  if (!isDivisible(rows) || rows.every(({ payment }) => isSettled(memory, payment))) return false
  const isDivided = readFaults(memory, fileIdOf(bytes)) !== undefined
  return isDivided || !rows.some(({ payment }) => memory.history.isClosed(payment))
}

const mustNotStart = (name: string, { payment }: Row): string =>
  `do not start ${name}: its payment ${payment} is paid, decided or returned. Delete that disbursement on the platform, and the others are sent again`

const ENDED = new Set(['SUCCESS', 'FAILED', 'CANCELED'])

/**
 * Finds the rows whose phone has an open payment of another person, with another verification value. Until somebody has registered, the
 * platform would replace that value without a word, and pay both amounts to whoever knows the new one.
 */
async function findTaken({ ask, memory }: Sending, file: File, rows: readonly Row[]): Promise<Map<Row, Fault>> {
  const byPhone = Map.groupBy(rows, ({ phone }) => phone)
  const taken = new Map<Row, Fault>()
  const asked = new Map<string, boolean>()
  async function compare(others: readonly Row[]): Promise<void> {
    for (const other of others)
      for (const row of byPhone.get(other.phone) ?? []) {
        if (taken.has(row) || row.person === other.person || row.verification === other.verification) continue
        const isOpen = asked.get(other.payment) ?? (await readStatuses(ask, other.payment)).some(one => !ENDED.has(one))
        asked.set(other.payment, isOpen)
        if (isOpen) taken.set(row, 'taken')
      }
  }
  await compare(file.rows)
  for (const bytes of memory.openFiles?.() ?? []) if (fileIdOf(bytes) !== file.name) await compare(readRows(bytes))
  return taken
}

const firstOfEachPhone = (rows: readonly Row[]): Row[] =>
  [...Map.groupBy(rows, ({ phone }) => phone).values()].flatMap(same => same.slice(0, 1))

/** @returns why the platform does not have all that it can take, or null */
export async function sendFile(sending: Sending, bytes: Uint8Array, currency?: string): Promise<string | null> {
  const { platform, memory } = sending
  const file = { name: fileIdOf(bytes), rows: readRows(bytes), currency }
  const { name, rows } = file
  let { whole, parts } = await platform.list(name)
  if (parts.length > 0 || readFaults(memory, name)) return sendParts(sending, file)
  const settled = rows.find(({ payment }) => isSettled(memory, payment))
  if (settled && whole?.status === 'READY') return mustNotStart(name, settled)
  if (!whole || whole.status === 'DRAFT') {
    const paid = rows.find(({ payment }) => memory.isPaid?.(payment))
    if (paid)
      return `nothing is sent: payment ${paid.payment} is paid, so this file has left in another way. Record each other payment as paid or unpaid`
    if (settled) return divide(sending, file, new Map())
    const taken = await findTaken(sending, file, rows)
    const hasRepeats = isDivisible(rows) && firstOfEachPhone(rows).length < rows.length
    const refused =
      taken.size > 0 || hasRepeats
        ? { problem: `nothing is sent: ${describeFaults(taken)}`, faults: taken }
        : await platform.upload({ ...file, bytes }, whole)
    if (refused) {
      const { problem, faults = new Map<Row, Fault>() } = refused
      if (isDivisible(rows) && (hasRepeats || faults.size > 0) && faults.size < rows.length)
        return divide(sending, file, faults)
      // With a fault in every row, the connection may be wrong. So the file stays whole, and is offered again.
      for (const [{ payment }, fault] of faults) sending.onHeld(payment, fault)
      return problem
    }
    whole = (await platform.list(name)).whole
    if (!whole || whole.status === 'DRAFT') throw unclear('a list that it has just taken', 200)
  }
  // Any other has been started, and is perhaps paused or done.
  return whole.status === 'READY' ? ((await platform.start(whole, currency))?.problem ?? null) : null
}

/** Withholds a file, once the platform shows that it has none of its payments. */
async function divide(sending: Sending, file: File, faults: ReadonlyMap<Row, Fault>): Promise<string | null> {
  const { ask, platform } = sending
  const { name, rows } = file
  const { whole } = await platform.list(name)
  if (whole && (whole.status !== 'DRAFT' || (await searchPayments(ask, name)).total > 0))
    throw unclear('a draft without payments', 200)
  // Somebody may have corrected the file by hand, and uploaded it under another name.
  const sound = rows.filter(row => !faults.has(row))
  for (const { payment } of new Set([...sound.slice(0, 1), ...sound.slice(-1)]))
    if ((await readStatuses(ask, payment)).length > 0)
      return `nothing is sent: another disbursement has payment ${payment} of this file. Look there who is paid, and record each payment as paid or unpaid`
  await withhold(sending, name, faults)
  return sendParts(sending, file)
}

/** The part of each payment that is in one which is no draft. One that was overlooked would be paid twice, so each part is counted. */
async function readPlaced(
  { ask }: Sending,
  { name, rows }: File,
  filled: readonly Disbursement[],
): Promise<Map<string, string>> {
  if (filled.length === 0) return new Map()
  const found = await readPayments(
    ask,
    name,
    filled,
    rows.map(({ payment }) => payment),
  )
  const byPart = Map.groupBy(found.values(), ({ disbursement }) => disbursement)
  for (const { name, total_payments: total } of filled) {
    const count = byPart.get(name)?.length ?? 0
    if (count === 0 || count !== (total ?? count)) throw unclear(`all payments of ${name}`, 200)
  }
  return new Map([...found].map(([payment, { disbursement }]) => [payment, disbursement]))
}

async function sendParts(sending: Sending, file: File): Promise<string | null> {
  const { platform, memory } = sending
  const { name, rows, currency } = file
  const offered = new Set<string>()
  let problem: string | null = null
  for (let left = Number.POSITIVE_INFINITY; ;) {
    const { whole, parts } = await platform.list(name)
    const filled = parts.filter(({ status }) => status !== 'DRAFT')
    if (whole && whole.status !== 'DRAFT')
      return whole.status !== 'READY' && filled.length === 0
        ? null
        : `this file goes in parts, but its own disbursement ${name} has payments too. Delete or pause that one, or people may be paid twice`
    const placed = await readPlaced(sending, file, filled)
    for (const part of filled.filter(one => one.status === 'READY' && !offered.has(one.name))) {
      offered.add(part.name)
      const settled = rows.find(({ payment }) => placed.get(payment) === part.name && isSettled(memory, payment))
      if (settled) problem = mustNotStart(part.name, settled)
      else problem = (await platform.start(part, currency))?.problem ?? problem
    }
    const held = readFaults(memory, name)
    const rest = rows.filter(
      ({ payment }) => !placed.has(payment) && !held?.has(payment) && !isSettled(memory, payment),
    )
    if (rest.length === 0) return problem
    if (rest.length >= left) throw unclear('a part that it has just taken', 200)
    left = rest.length

    const next = firstOfEachPhone(rest)
    let faults = await findTaken(sending, file, next)
    if (faults.size === 0) {
      let number = 1
      while (filled.some(part => part.name === partName(name, number))) number++
      const part = { name: partName(name, number), bytes: writeRows(next), rows: next, currency }
      const draft = parts.find(one => one.name === part.name)
      const refused = await platform.upload(part, draft)
      if (!refused) continue
      if (!refused.faults?.size) return refused.problem
      faults = refused.faults
    }
    await withhold(sending, name, faults)
  }
}
