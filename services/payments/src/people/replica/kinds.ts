/** What the replica has of the book. A record is all rows with one key, and is copied whole, with whatever columns its tables have. */

export interface ReplicatedTable {
  name: string
  /** An indexed column of text that is not personal. */
  key: string
  /** SQL that begins with a column. Other rows are not copied. */
  only?: string
  /** Numbers that mean something only in one copy of the book. */
  omitted?: readonly string[]
  /** A change of these alone is not worth a copy. */
  volatile?: readonly string[]
}

export const recordKinds: Record<string, readonly ReplicatedTable[]> = {
  payee: [{ name: 'payees', key: 'payee', only: "vault = 'book'" }],
  policy: [
    { name: 'policies', key: 'number' },
    { name: 'sales', key: 'policy', volatile: ['dueMs', 'sinceMs', 'heard', 'reason', 'lack'] },
    { name: 'policy_events', key: 'policy', omitted: ['number'] },
  ],
  group: [{ name: 'sale_groups', key: 'groupId' }],
  rate: [
    { name: 'offer_rates', key: 'cover' },
    { name: 'day_rate_policies', key: 'cover' },
  ],
  application: [{ name: 'applications', key: 'id' }],
  account: [{ name: 'payee_changes', key: 'recipientId', volatile: ['isChecked'] }],
  approval: [{ name: 'payee_approvals', key: 'digest' }],
  death: [{ name: 'deaths', key: 'personKey' }],
  exclusion: [{ name: 'exclusions', key: 'excludedAt', only: "purpose = ''", omitted: ['number', 'list'] }],
  screening: [
    { name: 'screenings', key: 'payment', only: "purpose = ''" },
    { name: 'screening_decisions', key: 'payment', only: "purpose = ''" },
  ],
}
