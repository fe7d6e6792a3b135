/** Screens people, whether a list pays them or they have an account on chain. */
import type { Store } from '@nexus/runtime/database/sqlite'
import { inTurns } from '../../formats/name-check.ts'
import { isCurrent } from './decision.ts'
import { type DatedCheck, findDecision, type Screenable } from './records.ts'
import type { Screening } from './screening.ts'

/** `hit`: a person has yet to decide. `unknown`: the service gave no clear answer. */
export type Standing = 'clear' | 'hit' | 'cleared' | 'confirmed' | 'unknown' | 'unchecked'

export function standingOf(store: Store, payee: Screenable, purpose: string, check: DatedCheck | undefined): Standing {
  if (check?.result !== 'hit') return check?.result ?? 'unchecked'
  return findDecision(store, payee, purpose, check)?.decision ?? 'hit'
}

interface Run<T> {
  purpose: string
  at: string
  /** Without it, only known checks count. */
  screening: Screening | undefined
  findKnown(payee: T): DatedCheck | undefined
  /** Gets the new answers, some at a time, so that a stop loses few. */
  keep(asked: ReadonlyMap<T, DatedCheck>): unknown
}

const AT_ONCE = 64

function* inBatches<T>(all: Iterable<T>): Generator<T[]> {
  const batch: T[] = []
  for (const one of all) if (batch.push(one) === AT_ONCE) yield batch.splice(0)
  yield batch
}

/** Asks about everybody who lacks a fresh answer. A hit is not asked again until a person has cleared it. */
export async function* screenEach<T extends Screenable>(
  store: Store,
  payees: Iterable<T>,
  { purpose, at, screening, findKnown, keep }: Run<T>,
) {
  const isDue = (payee: T, check: DatedCheck | undefined) => {
    if (!check || check.result === 'unknown') return true
    if (['hit', 'confirmed'].includes(standingOf(store, payee, purpose, check))) return false
    return !isCurrent(check, screening?.service, Date.parse(at))
  }
  for (const batch of inBatches(payees)) {
    const known = new Map(batch.map(payee => [payee, findKnown(payee)]))
    const asked = new Map<T, DatedCheck>()
    if (screening)
      await inTurns(
        batch.filter(payee => isDue(payee, known.get(payee))),
        async payee => void asked.set(payee, { ...(await screening.ask({ ...payee, to: payee.destination })), at }),
      )
    await keep(asked)
    for (const payee of batch) {
      const check = asked.get(payee) ?? known.get(payee)
      yield { payee, check, standing: standingOf(store, payee, purpose, check) }
    }
  }
}
