import path from 'node:path'
import { canonicalJson } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import type { Advice } from '@nexus/kit/remedies'
import type { Row, Store } from '@nexus/runtime/database/sqlite'
import { carryHits, findEarlierHits } from '../../people/sanctions/earlier-hits.ts'
import { keepCheck, lastCheck, unclearedHits } from '../../people/sanctions/records.ts'
import { type Standing, screenEach, standingOf } from '../../people/sanctions/screen.ts'
import { notScreened, openScreening } from '../../people/sanctions/screening.ts'
import { noteImportClock } from '../../store/calendar.ts'
import { eachPayment, importOf, type Payment } from '../../store/ledger.ts'
import { holdBack } from '../send.ts'
import { listHits } from './hits.ts'

/** The people of an import by their standing, and why answers were unclear. */
export type Screenings = Record<Standing, number> & { problems: string[] }

/** What the ledger knows, without asking the service. */
export function countScreened(store: Store, number: number): Screenings {
  const { purpose } = importOf(store, number)
  const counts = { clear: 0, hit: 0, cleared: 0, confirmed: 0, unknown: 0, unchecked: 0 }
  const problems = new Set<string>()
  for (const payment of eachPayment(store, number)) {
    const check = lastCheck(store, payment)
    counts[standingOf(store, payment, purpose, check)]++
    if (check?.problem) problems.add(check.problem)
  }
  return { ...counts, problems: [...problems] }
}

/**
 * Screens the unsent payments of an import.
 * @param file of the service; without one, only hits that the ledger has count
 * @returns those who may not be paid now
 */
async function screenUnsent(store: Store, number: number, file: string | undefined, at: string, isTrial: boolean) {
  const { purpose } = importOf(store, number)
  if (!isTrial) carryHits(store, number)
  const earlier = isTrial ? findEarlierHits(store, number) : undefined
  const screening = file === undefined ? undefined : openScreening(file)
  const stopped: { payment: Payment; standing: Standing; problem: string }[] = []
  const unsent = eachPayment(store, number).filter(({ state }) => state === 'imported' || state === 'approved')
  const screened = screenEach(store, unsent, {
    purpose,
    at,
    screening,
    findKnown: payment => earlier?.get(payment.id) ?? lastCheck(store, payment),
    keep(asked) {
      if (isTrial) return
      store.atomically(() => {
        for (const [payment, check] of asked) keepCheck(store, payment, purpose, check)
      })
    },
  })
  let people = 0
  try {
    for await (const { payee: payment, check, standing } of screened) {
      people++
      const isStopped = screening
        ? standing !== 'clear' && standing !== 'cleared'
        : standing === 'hit' || standing === 'confirmed'
      if (isStopped) stopped.push({ payment, standing, problem: check?.problem ?? '' })
    }
  } finally {
    screening?.close()
  }
  return { people, stopped, showsMatches: screening?.showsMatches ?? true }
}

/**
 * Screens an import at any time before it is sent, and records each check.
 * @param serviceFile turns screening on for this import, if its template names no service
 * @throws NexusError `no-screening`
 */
export async function screenImport(
  store: Store,
  number: number,
  at: string,
  serviceFile?: string,
): Promise<Screenings> {
  const { layout, sentAt } = importOf(store, number)
  const file = layout.screening ?? (serviceFile && path.resolve(serviceFile))
  if (!file) {
    carryHits(store, number)
    if (listHits(store, number).length > 0) return countScreened(store, number)
    throw inputError('no-screening', `import ${number} names no service for sanctions: name the file of one`, {
      number,
    })
  }
  if (sentAt !== null) return countScreened(store, number)
  if (layout.screening === undefined) {
    openScreening(file).close() // a file that cannot be read must not stick to the import
    store.run('UPDATE imports SET template = ? WHERE number = ?', canonicalJson({ ...layout, screening: file }), number)
  }
  await screenUnsent(store, number, file, at, false)
  return countScreened(store, number)
}

export interface Cleared {
  /** False if everybody waits: then nothing may be sent. */
  isReady: boolean
  /** People who are on a list, and are not paid. */
  refused: number
  /** People whose hit a person has yet to decide. */
  waiting: number
  /** People about whom the service gave no clear answer. */
  unclear: number
  /** The import that has those who wait and the unclear ones now; null if there are none, and in a trial. */
  heldIn: number | null
  problems: string[]
}

/**
 * INV-PAY-51: call it right before `send`. Those without a fresh "clear" or a person's clearance leave the import, so that they hold back nobody else.
 * @throws NexusError `not-screened` if a service of the `POST /screenings` kind does not answer for all
 */
export async function screenBeforeSend(store: Store, number: number, at: string, isTrial = false): Promise<Cleared> {
  const { layout, approvedAt, sentAt } = importOf(store, number)
  const needsNoCheck = layout.screening === undefined && unclearedHits(store).length === 0
  if (needsNoCheck || approvedAt === null || sentAt !== null)
    return { isReady: true, refused: 0, waiting: 0, unclear: 0, heldIn: null, problems: [] }
  const { people, stopped, showsMatches } = await screenUnsent(store, number, layout.screening, at, isTrial)
  const having = (standing: Standing) => stopped.filter(one => one.standing === standing).map(one => one.payment)
  const unclear = having('unknown')
  if (!showsMatches && unclear.length > 0) throw notScreened(unclear.length, people)
  // A service that shows no entries has decided by itself.
  const refused = showsMatches ? having('confirmed') : [...having('confirmed'), ...having('hit')]
  const waiting = showsMatches ? having('hit') : []
  const held = [...waiting, ...unclear]
  const isReady = held.length === 0 || stopped.length < people
  let heldIn = held.length > 0 && !isReady ? number : null
  if (!isTrial)
    store.atomically(() => {
      holdBack(store, refused)
      if (isReady) heldIn = moveOut(store, number, held)
    })
  return {
    isReady,
    refused: refused.length,
    waiting: waiting.length,
    unclear: unclear.length,
    heldIn: isTrial ? null : heldIn,
    problems: [...new Set(stopped.map(({ problem }) => problem).filter(Boolean))],
  }
}

/** Moves approved payments into a copy of their import, with its approval. They keep their IDs. @returns its number */
function moveOut(store: Store, number: number, payments: readonly Payment[]): number | null {
  // Another process may have moved or sent them.
  const left = payments.filter(({ id }) =>
    store.get("SELECT id FROM payments WHERE id = ? AND import = ? AND state = 'approved'", id, number),
  )
  if (left.length === 0) return null
  const columns = Object.keys(store.get<Row>('SELECT * FROM imports WHERE number = ?', number) ?? {})
    .filter(column => column !== 'number' && column !== 'rowid')
    .join(', ')
  store.run(`INSERT INTO imports (${columns}) SELECT ${columns} FROM imports WHERE number = ?`, number)
  const copy = Number(store.get<{ last: number }>('SELECT max(number) AS last FROM imports')?.last)
  noteImportClock(store, copy)
  for (const { id } of left) store.run('UPDATE payments SET import = ? WHERE id = ?', copy, id)
  return copy
}

/** Who stays behind, and what to do about it. */
export function heldTexts(number: number, { refused, waiting, unclear, heldIn, problems }: Cleared): Advice[] {
  const people = (n: number) => `${n.toLocaleString('en')} ${n === 1 ? 'person' : 'people'}`
  const held = heldIn ?? number
  return [
    refused > 0 && {
      reason: `${people(refused)} on a list of sanctions: not paid`,
      remedies: [{ name: 'showHits', value: number, when: 'you need their names' } as const],
    },
    waiting > 0 && {
      reason: `${people(waiting)} held back by the sanctions check`,
      remedies: [{ name: 'decideHits', value: held } as const],
    },
    unclear > 0 && `${people(unclear)} held back without a clear answer of the sanctions check: ${problems.join('; ')}`,
    heldIn !== null &&
      heldIn !== number &&
      `Those held back are in import ${heldIn} now, which is approved: send it later`,
  ].filter(text => text !== false)
}
