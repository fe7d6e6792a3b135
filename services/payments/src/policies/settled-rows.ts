/** The rows of lists that an officer has dismissed, or has overruled by correcting their policy. Such a row is not held again. */
import { bookNowMs } from '../store/calendar.ts'
import type { SellerDeps } from './premiums/deps.ts'

type Deps = Pick<SellerDeps, 'store' | 'buyers'>

export interface ListedRow {
  /** As the vault spells it. */
  person: string
  /** In E.164. */
  phone: string
  sumAmount: bigint
  cover: string
}

/** The hash is keyed, so the book keeps nothing readable of a person who was dismissed. */
const digestOf = ({ buyers }: Deps, { person, phone, sumAmount, cover }: ListedRow): string =>
  buyers.recipientKey(`\0settled ${JSON.stringify([person, phone, `${sumAmount}`, cover])}`)

export function settleRow(deps: Deps & Pick<SellerDeps, 'clock'>, row: ListedRow): void {
  deps.store.run(
    'INSERT INTO settled_rows (digest, atMs) VALUES (?, ?) ON CONFLICT (digest) DO UPDATE SET atMs = excluded.atMs',
    digestOf(deps, row),
    bookNowMs(deps.store, deps.clock.nowMs()),
  )
}

export const isSettled = (deps: Deps, row: ListedRow): boolean =>
  deps.store.get('SELECT digest FROM settled_rows WHERE digest = ?', digestOf(deps, row)) !== undefined
