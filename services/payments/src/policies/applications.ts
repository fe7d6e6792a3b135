import type { Store, Value } from '@nexus/runtime/database/sqlite'
import type { Hex } from 'viem'
import { isOtherName } from '../people/register/identity.ts'
import { addToSearch, removeFromSearch } from '../people/register/search-index.ts'
import { personal } from '../store/encryption/personal.ts'
import type { Reason } from './reasons.ts'
import { insertRow } from './rows.ts'

/** A row that was held or refused, as it was listed. It is kept so that a clerk can tell her why. Nothing is paid to it. */
export interface Application {
  id: string
  person: string
  name: string
  /** In E.164, if it is valid. */
  phone: string
  nationalId: string
  network: string
  language: string
  cooperative: string
  place: string
  cover: Hex | ''
  /** Zero if it could not be read. */
  sumAmount: bigint
  currency: string
  /** An officer can confirm a held one. */
  status: 'held' | 'refused'
  reason: Reason
  problem: string
  payer: string
  consent: string
  officer: string
  atMs: number
}

/** @param where SQL, which may end with an order and a limit */
export const findApplications = (store: Store, where: string, ...values: Value[]): Application[] =>
  store
    .all<Omit<Application, 'sumAmount'> & { sumAmount: string }>(`SELECT * FROM applications WHERE ${where}`, ...values)
    .map(row => ({ ...row, sumAmount: BigInt(row.sumAmount) }))

const KEYS = ['person', 'phone', 'nationalId'] as const

/** Those with any of these, oldest first. */
export function applicationsOf(store: Store, keys: Partial<Pick<Application, (typeof KEYS)[number]>>): Application[] {
  const given = KEYS.filter(key => keys[key])
  if (given.length === 0) return []
  const where = `${given.map(key => `${key} = ?`).join(' OR ')} ORDER BY atMs, id`
  return findApplications(store, where, ...given.map(key => personal(store, keys[key] ?? '')))
}

/** The rows with her ID, unless their name is somebody else's. */
export const applicationsNaming = (store: Store, person: string, name: string): Application[] =>
  applicationsOf(store, { person }).filter(row => !isOtherName(row.name, name))

export function removeApplication(store: Store, id: string): void {
  removeFromSearch(store, id)
  store.run('DELETE FROM applications WHERE id = ?', id)
}

export function saveApplication(store: Store, application: Application): void {
  store.atomically(() => {
    removeApplication(store, application.id)
    insertRow(store, 'applications', application)
    addToSearch(store, application.id, application)
  })
}
