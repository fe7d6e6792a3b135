import type { Store } from '@nexus/runtime/database/sqlite'
import { applicationsOf, removeApplication } from './applications.ts'
import { policyEvents } from './events.ts'
import { changePolicy, policiesOf } from './policies.ts'
import { policySales } from './premiums/sales.ts'

/** It stays in the accounts, and no longer says whose it is. A receipt would lead to her phone. */
export function erasePolicy(store: Store, number: string): void {
  changePolicy(store, number, { person: '', nationalId: '' })
  store.run("UPDATE sales SET receipt = '', refundReceipt = '' WHERE policy = ?", number)
}

export function erasePolicies(store: Store, person: string): void {
  for (const { number } of policiesOf(store, person)) erasePolicy(store, number)
  for (const { id } of applicationsOf(store, { person })) removeApplication(store, id)
}

export const exportPolicies = (store: Store, person: string) => ({
  policies: policiesOf(store, person).map(policy => ({
    ...policy,
    sales: policySales(store, policy.number),
    events: policyEvents(store, policy.number),
  })),
  applications: applicationsOf(store, { person }),
})
