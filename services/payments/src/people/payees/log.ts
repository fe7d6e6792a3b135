/** The book's log of whom each account pays. Anybody who can write the book can forge it, so the bridge keeps its own: see guard.ts. */
import type { Store } from '@nexus/runtime/database/sqlite'
import { type Hex, zeroHash } from 'viem'

/** These need the approver's signature. `alive` undoes a death. */
export type SignedKind = 'number' | 'heir' | 'alive'
/** These pay nobody, and so need none. `doubt`: her cover was bought with another number than the bridge knew. */
export type StopKind = 'death' | 'doubt'

export interface PayeeVersion {
  recipientId: Hex
  /** 0 for the first payee, whom the bridge notes. Each number counts once, so no change can be replayed. */
  sequence: number
  personKey: Hex
  /** Zero for nobody. */
  payee: Hex
  kind: 'first' | SignedKind | StopKind
}

const COLUMNS = 'recipientId, sequence, personKey, payee, kind'

/** The newest version of each account. @param where SQL */
export const findCurrent = (store: Store, where: string, ...values: string[]): PayeeVersion[] =>
  store.all<PayeeVersion>(
    `SELECT ${COLUMNS} FROM payee_changes AS one WHERE (${where})
     AND NOT EXISTS (SELECT 1 FROM payee_changes WHERE recipientId = one.recipientId AND sequence > one.sequence)`,
    ...values,
  )

/** Adds a version for the bridge to check. @param approval the digest of its signature */
export function appendVersion(store: Store, version: PayeeVersion, approval = ''): void {
  const { recipientId, sequence, personKey, payee, kind } = version
  store.run(
    `INSERT INTO payee_changes (${COLUMNS}, approval, isChecked) VALUES (?, ?, ?, ?, ?, ?, 0)`,
    recipientId,
    sequence,
    personKey,
    payee,
    kind,
    approval,
  )
}

/** Writes the version that the bridge trusts. Later ones are checked again. */
export function mirrorVersion(store: Store, { recipientId, sequence, personKey, payee, kind }: PayeeVersion): void {
  store.run(
    `INSERT INTO payee_changes (${COLUMNS}, approval, isChecked) VALUES (?, ?, ?, ?, ?, '', 1) ON CONFLICT (recipientId, sequence)
     DO UPDATE SET personKey = excluded.personKey, payee = excluded.payee, kind = excluded.kind, isChecked = 1`,
    recipientId,
    sequence,
    personKey,
    payee,
    kind,
  )
  store.run('UPDATE payee_changes SET isChecked = 0 WHERE recipientId = ? AND sequence > ?', recipientId, sequence)
}

export const stopAfter = (version: PayeeVersion, kind: StopKind): PayeeVersion => ({
  ...version,
  sequence: version.sequence + 1,
  payee: zeroHash,
  kind,
})

export const followsDeath = (version: PayeeVersion | undefined): boolean =>
  version?.kind === 'death' || version?.kind === 'heir'
