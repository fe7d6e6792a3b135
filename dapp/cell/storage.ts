import type { Part } from '@nexus/payments/formats/cash/qr-parts'
import { newPhone, type Phone } from '@nexus/payments/transfers/cash/phone'
import { openDB } from 'idb'

export interface Stored extends Phone {
  /** How many entries of each list the office has confirmed. */
  delivered: Record<string, number>
  /** QR codes of other phones. */
  carried: Part[]
}

const KEY = 'this'
const open = () =>
  openDB<{ phone: { key: string; value: Stored } }>('nexus-cash', 1, {
    upgrade: made => void made.createObjectStore('phone'),
  })

/**
 * INV-CASH-2: reads, changes and writes in one transaction, and resolves once that is on the disk. Windows take turns, so none acts on an
 * old log. If the storage was cleared meanwhile, it fails.
 */
export async function transact<T>(work: (phone: Stored) => T, initial?: Stored): Promise<{ phone: Stored; result: T }> {
  const database = await open()
  try {
    const { store, done } = database.transaction('phone', 'readwrite', { durability: 'strict' })
    const phone = (await store.get(KEY)) ?? initial
    if (!phone) throw new Error('the storage was cleared')
    const result = work(phone)
    await Promise.all([store.put(phone, KEY), done])
    return { phone, result }
  } finally {
    database.close()
  }
}

/** The first start makes the phone's keys. */
export async function loadPhone(): Promise<Stored> {
  const database = await open()
  const known = await database.get('phone', KEY).finally(() => database.close())
  return known ?? (await transact(() => undefined, { ...(await newPhone()), delivered: {}, carried: [] })).phone
}
