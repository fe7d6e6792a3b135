import type { Store } from '@nexus/runtime/database/sqlite'
import { listHeld } from '../store/owed/held.ts'
import { countRest, findParts } from '../store/owed/parts.ts'
import type { PaymentState } from '../store/verdict.ts'

/** Each payment is in one of the first five. `owed` has those that are not sent yet, refused ones that nothing has replaced, held rows, and the rests of parts. */
export const FIGURES = ['paid', 'refused', 'unknown', 'sent', 'approved', 'owed'] as const
export type FigureName = (typeof FIGURES)[number]

export type Tally = Record<FigureName, { payments: number; units: bigint }>

/** Paid payments of an import whose earlier attempt was paid too. */
export const paidTwiceIn = (store: Store, number: number): { payment: string; earlier: string }[] => [
  ...overpaidRests(store, number),
  ...store.all<{ payment: string; earlier: string }>(
    `WITH RECURSIVE attempts (newest, earlier) AS (
       SELECT id, replaces FROM payments WHERE import = ? AND state = 'paid' AND replaces IS NOT NULL
       UNION ALL SELECT newest, replaces FROM attempts JOIN payments ON id = earlier WHERE replaces IS NOT NULL
     )
     SELECT newest AS payment, earlier FROM attempts JOIN payments ON id = earlier WHERE state = 'paid' ORDER BY newest, earlier`,
    number,
  ),
]

const overpaidRests = (store: Store, number: number) =>
  findParts(store)
    .values()
    .filter(part => countRest(part, ['paid']) < 0n)
    .flatMap(({ id, completions }) =>
      completions
        .filter(one => one.import === number && one.state === 'paid')
        .map(one => ({ payment: one.id, earlier: id })),
    )

/** Counts an approved import in the database: it may have more payments than fit into memory. */
export function tallyImport(store: Store, number: number): Tally {
  const tally = Object.fromEntries(FIGURES.map(name => [name, { payments: 0, units: 0n }])) as Tally // it has each name
  const addTo = (name: FigureName, { amount, count }: { amount: string; count: number }) => {
    tally[name].payments += count
    tally[name].units += BigInt(amount) * BigInt(count)
  }
  for (const group of store.all<{ state: Exclude<PaymentState, 'imported'>; amount: string; count: number }>(
    'SELECT state, amount, count(*) AS count FROM payments WHERE import = ? GROUP BY state, amount',
    number,
  )) {
    addTo(group.state, group)
    if (group.state === 'approved') addTo('owed', group)
  }
  // Nothing is owed for a refusal that an approved payment replaces, or if an earlier attempt was paid after all.
  for (const group of store.all<{ amount: string; count: number }>(
    `WITH RECURSIVE attempts (newest, earlier) AS (
       SELECT id, replaces FROM payments WHERE import = ? AND state = 'refused' AND replaces IS NOT NULL
       UNION ALL SELECT newest, replaces FROM attempts JOIN payments ON id = earlier WHERE replaces IS NOT NULL
     )
     SELECT amount, count(*) AS count FROM payments WHERE import = ? AND state = 'refused' AND completes IS NULL
       AND id NOT IN (SELECT replaces FROM payments WHERE replaces IS NOT NULL AND state <> 'imported')
       AND id NOT IN (SELECT newest FROM attempts JOIN payments ON id = earlier WHERE state <> 'refused')
     GROUP BY amount`,
    number,
    number,
  ))
    addTo('owed', group)
  for (const held of listHeld(store)) if (held.import === number) addTo('owed', { amount: held.amount, count: 1 })
  for (const part of findParts(store).values()) {
    if (part.import !== number || part.state === 'imported') continue
    const whole = { amount: `${part.amount}`, count: -1 }
    const isReplaced = store.get("SELECT id FROM payments WHERE replaces = ? AND state <> 'imported'", part.id)
    const isRest = store.get('SELECT id FROM payments WHERE id = ? AND completes IS NOT NULL', part.id)
    if (part.state === 'refused' && !isReplaced && !isRest) addTo('owed', whole)
    if (part.received > 0n) {
      addTo(part.state, whole)
      addTo('paid', { amount: `${part.received}`, count: 1 })
    }
    if (countRest(part) > 0n) addTo('owed', { amount: `${countRest(part)}`, count: 1 })
  }
  return tally
}
