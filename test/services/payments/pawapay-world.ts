import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { readTemplate } from '@nexus/payments/formats/template'
import { readPeople } from '@nexus/payments/people/lists/people'
import { markApproved } from '@nexus/payments/transfers/approval'
import { readConnection } from '@nexus/payments/transfers/connections/connection'
import { importPeople } from '@nexus/payments/transfers/import'
import { type PawaPayOptions, servePawaPay } from '@nexus/practice/sandbox/pawapay'
import type { Store } from '@nexus/runtime/database/sqlite'

export const MINUTE = 60_000

/** The sandbox of pawaPay with a clock of its own, and a folder with a connection to it. */
export async function openPawaPay(options: PawaPayOptions = {}) {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-pawapay-'))
  const at = (...names: string[]) => path.join(folder, ...names)
  let now = Date.parse('2026-05-04T08:00:00Z')
  const clock = () => now
  const server = await servePawaPay('key', 0, undefined, { clock, ...options })
  writeFileSync(at('token'), 'key', { mode: 0o600 })
  const connect = (more = {}) => {
    writeFileSync(at('pawapay.json'), JSON.stringify({ url: server.url, tokenFile: 'token', pawapay: {}, ...more }))
    return readConnection(at('pawapay.json'))
  }
  /** Rows are `id,phone,amount,network`. @returns null if nobody is owed anything */
  const add = (
    store: Store,
    rows: readonly string[],
    { retry = false, provider = 'pawapay', purpose = 'Flood' } = {},
  ) => {
    const template = readTemplate(provider)
    const read = readPeople(
      Buffer.from(['id,phone,amount,network,name', ...rows.map(row => `${row},Household`)].join('\n')),
      template,
    )
    const about = { template, purpose, isPurposeGiven: true, file: 'f.csv', by: 'officer', retry }
    return store.atomically(() => importPeople(store, { ...read, ...about, at: new Date(now).toISOString() }).number)
  }
  return {
    server,
    at,
    clock,
    connect,
    connection: connect(),
    add,
    approved(...args: Parameters<typeof add>) {
      const number = add(...args)
      if (number !== null) markApproved(args[0], number, 'manager', new Date(now).toISOString())
      return number
    },
    pass(minutes: number) {
      now += minutes * MINUTE
    },
    topUp: (shillings: number) => server.wallet.book({ id: 'top-up', phone: '', cents: shillings * 100 }),
    /** What each phone has got, by the wallet's own records. */
    received() {
      const payouts = server.wallet.entries.filter(({ cents }) => cents < 0)
      const byPhone = Map.groupBy(payouts, ({ phone }) => phone)
      return new Map([...byPhone].map(([phone, all]) => [phone, all.map(({ cents }) => -cents / 100)]))
    },
    async close() {
      await server.close()
      rmSync(folder, { recursive: true })
    },
  }
}
export type PawaPayWorld = Awaited<ReturnType<typeof openPawaPay>>
